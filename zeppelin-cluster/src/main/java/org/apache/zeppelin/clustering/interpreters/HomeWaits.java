// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a job that nobody watches wait until it can have a process at its home. On another machine,
 * it could succeed with the wrong files. The wait holds no claim, so a user's paragraph can start
 * the same process elsewhere meanwhile. Thread-safe.
 */
public final class HomeWaits {

  private static final Logger LOGGER = LoggerFactory.getLogger(HomeWaits.class);

  private static final String ELSEWHERE = "runs the process away from its home: restart it";

  private final Metadata metadata;
  private final Homes homes;
  private final ServerChoice choice;
  private final WaitingStarts waiting;
  private final Config settings;
  private final LongSupplier nanoTicker;

  HomeWaits(
      Metadata metadata,
      Homes homes,
      ServerChoice choice,
      WaitingStarts waiting,
      Config settings,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.homes = homes;
    this.choice = choice;
    this.waiting = waiting;
    this.settings = settings;
    this.nanoTicker = nanoTicker;
  }

  /** False on one machine, and with a shared folder: the files are then everywhere. */
  public boolean apply() {
    return settings.get(Settings.WORKING_DIR).isEmpty() && homes.hasSeveralMachines();
  }

  /** True if the process would wait while that server is drained or down. Does not block. */
  public boolean dependsOn(String server, GroupRequest request) {
    return apply() && homes.isLastAtHome(server, request.atHome().scopes());
  }

  /**
   * Starts the time limit of one job.
   *
   * @param request describes the process by its present setting; empty if it has no local files
   * @param usedEpoch of the process in which the job's run has its variables; 0 if there is none
   */
  public Wait begin(Supplier<Optional<GroupRequest>> request, long usedEpoch) {
    return new Wait(() -> apply() ? request.get() : Optional.empty(), usedEpoch);
  }

  /** The wait of one job, through all attempts to get its process. For one thread. */
  public final class Wait {
    private final Supplier<Optional<GroupRequest>> present;
    private final long usedEpoch;
    private final long beginNanos = nanoTicker.getAsLong();
    private Optional<GroupRequest> request = Optional.empty();
    private Optional<AwayFromHomeException> missed = Optional.empty();

    /** The start that administrators see as waiting. */
    private Optional<GroupRequest> listed = Optional.empty();

    private String told = "";

    private Wait(Supplier<Optional<GroupRequest>> present, long usedEpoch) {
      this.present = () -> present.get().map(GroupRequest::atHome);
      this.usedEpoch = usedEpoch;
    }

    /**
     * Blocks until the process runs at its home, or can be started there.
     *
     * @throws AwayFromHomeException at the time limit, or after a cancel
     */
    public void await(WaitListener listener) throws IOException {
      Optional<AwayFromHomeException> obstacle = missed.or(this::obstacle);
      missed = Optional.empty();
      told = "";
      try {
        while (obstacle.isPresent()) {
          if (restMillis() <= 0 || listener.isCancelled()) {
            throw obstacle.get();
          }
          tell(listener, obstacle.get().waiting());
          Pause.of(
              settings.get(Settings.PLACEMENT_RECHECK_MS), "Interrupted while waiting for a home");
          obstacle = obstacle();
        }
      } finally {
        unlist();
      }
    }

    private void tell(WaitListener listener, String reason) {
      if (told.isEmpty()) {
        LOGGER.info("Job waits for the home of its process: {}", reason);
      }
      if (!told.equals(reason)) {
        told = reason;
        listener.waiting(reason);
      }
    }

    private long restMillis() {
      return settings.get(Settings.PLACEMENT_WAIT_MS)
          - TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - beginNanos);
    }

    private Optional<AwayFromHomeException> obstacle() {
      request = present.get();
      if (request.isEmpty()) {
        return Optional.empty();
      }
      MetadataView view = metadata.local();
      Optional<Row<ProcessEntry>> process = running(view);
      Optional<AwayFromHomeException> away = process.flatMap(this::away);
      // The search for the process ends an unused warm one that is elsewhere.
      if (process.isPresent() && (away.isEmpty() || !WarmProcesses.isUnused(view, process.get()))) {
        away.ifPresentOrElse(
            any -> list(Map.of(process.get().value().getLauncher(), ELSEWHERE)), this::unlist);
        return away;
      }
      try {
        Map<String, String> obstacles = choice.prepareHome(request.get());
        if (obstacles.isEmpty()) {
          return Optional.empty();
        }
        list(obstacles);
        return Optional.of(ServerChoice.away(request.get(), obstacles));
      } catch (MetadataException e) {
        LOGGER.info("State of a home unknown, its start decides: {}", e.getMessage());
        return Optional.empty();
      }
    }

    private void list(Map<String, String> obstacles) {
      listed = request;
      waiting.waits(request.get(), restMillis(), obstacles);
    }

    private void unlist() {
      listed.ifPresent(waiting::ended);
      listed = Optional.empty();
    }

    private Optional<Row<ProcessEntry>> running(MetadataView view) {
      return request
          .flatMap(wanted -> view.row(Schema.PROCESSES, wanted.interpreterGroupId()))
          .filter(process -> process.value().getState() == ProcessState.RUNNING);
    }

    private Optional<AwayFromHomeException> away(Row<ProcessEntry> process) {
      return Optional.ofNullable(process.value().getLauncher())
          .filter(any -> process.epoch() != usedEpoch)
          .flatMap(launcher -> homes.otherThan(launcher, request.get().scopes()))
          .map(
              home ->
                  new AwayFromHomeException(
                      request.get(),
                      "its process is not on "
                          + home
                          + ". Restart the interpreter"
                          + (homes.isOnline(home) ? "" : " when that machine is online")));
    }

    /** True if a start for the job must use {@link GroupRequest#atHome}. */
    public boolean needsHome() {
      return request.isPresent();
    }

    /** Does not wait. For a job whose process another owner of its note has chosen. */
    public Optional<AwayFromHomeException> refusal() {
      request = present.get();
      return running(metadata.local()).flatMap(this::away);
    }

    /** Call this before the job is sent: somebody else may have started the process elsewhere. */
    public void require(RunningProcess process) throws AwayFromHomeException {
      if (request.isEmpty()) {
        return;
      }
      Optional<Row<ProcessEntry>> entry =
          running(metadata.local())
              .filter(known -> known.epoch() == process.epoch())
              .or(() -> running(metadata.latest()));
      missed = entry.flatMap(this::away);
      if (missed.isPresent()) {
        throw missed.get();
      }
    }

    /** Reports a start that has not taken place. */
    public void miss(AwayFromHomeException reason) {
      missed = Optional.of(reason);
    }

    /** True if the last attempt has failed for the home, so that {@link #await} must follow. */
    public boolean hasMissed() {
      return missed.isPresent();
    }
  }
}
