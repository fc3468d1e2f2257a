// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks and watches the launches that this server submits to a resource manager. Zeppelin's
 * launchers only wait until their timeout, and leave the application behind. Thread-safe.
 */
final class ApplicationLaunches {

  private static final Logger LOGGER = LoggerFactory.getLogger(ApplicationLaunches.class);
  private static final long POLL_MILLIS = 1_000;

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Applications applications;
  private final RetryingWriter writer;
  private final Map<String, Launch> byGroup = new ConcurrentHashMap<>();

  ApplicationLaunches(
      Metadata metadata,
      LocalInterpreters local,
      Applications applications,
      RetryingWriter writer) {
    this.metadata = metadata;
    this.local = local;
    this.applications = applications;
    this.writer = writer;
  }

  /**
   * Like {@link LocalInterpreters#start}. For one thread at a time for each group.
   *
   * @throws StaleException if the claim or the setting has changed while the application waited
   * @throws ApplicationFailedException if the application has failed, or has not started in time
   */
  LocalProcess start(GroupRequest request, Row<ProcessEntry> claim)
      throws IOException, StaleException {
    Optional<LaunchMark> mark =
        local.isApplication(request)
            ? ApplicationRecords.mark(metadata.local(), claim)
            : Optional.empty();
    if (mark.isEmpty()) {
      return local.start(request, claim.epoch());
    }
    Launch launch = new Launch(request, claim, mark.get());
    byGroup.put(request.interpreterGroupId(), launch);
    try {
      return launch.run();
    } finally {
      byGroup.remove(request.interpreterGroupId());
    }
  }

  /** See {@link LaunchMark#refusal}. Blocks. */
  Optional<String> refusal(String interpreterGroupId) {
    return Optional.ofNullable(interpreterGroupId)
        .map(byGroup::get)
        .flatMap(launch -> launch.mark.refusal(launch.look()));
  }

  /** One launch. Zeppelin's launcher runs on a thread of its own, so that it can be interrupted. */
  private final class Launch {
    private final Row<ProcessEntry> claim;
    private final LaunchMark mark;
    private final FutureTask<LocalProcess> launcher;
    private volatile Optional<Application> own = Optional.empty();

    Launch(GroupRequest request, Row<ProcessEntry> claim, LaunchMark mark) {
      this.claim = claim;
      this.mark = mark;
      GroupRequest marked = request.marked(mark.tags(), mark.processName());
      this.launcher = new FutureTask<>(() -> local.start(marked, claim.epoch()));
    }

    LocalProcess run() throws IOException, StaleException {
      if (!metadata.local().has(Schema.APPLICATIONS_USED)) {
        write("first application", ApplicationRecords.firstUse());
      }
      write("application " + mark.tag(), ApplicationRecords.record(mark, own));
      if (local.resourceManager().isEmpty()) {
        LOGGER.warn(
            "Application not watched tag={}: this server has no client for YARN. Export"
                + " HADOOP_CONF_DIR in zeppelin-env.sh, and put hadoop on the PATH",
            mark.tag());
      }
      Thread thread = DaemonThreads.start("cluster-launch", launcher);
      try {
        while (true) {
          try {
            return launcher.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
          } catch (TimeoutException e) {
            look();
            if (obsolete().isPresent() || hasEnded()) {
              throw abort(thread, new IOException("its process did not register"));
            }
          }
        }
      } catch (ExecutionException e) {
        throw abort(thread, e.getCause());
      } catch (InterruptedException e) {
        try {
          // Another server can make the next attempt.
          end(thread);
          throw new IOException("the server is stopping", e);
        } finally {
          Thread.currentThread().interrupt();
        }
      }
    }

    /** Ends the rivals, records the application, and returns those of the cluster as they were. */
    List<Application> look() {
      List<Application> live = applications.live(mark.clusterTag());
      mark.rivals(live).forEach(rival -> applications.kill(rival, "a later start replaces it"));
      mark.own(live)
          .or(() -> mark.own(applications.all(mark.tag())))
          // No list has a pod that was deleted, or an application that YARN has forgotten.
          .or(() -> own.filter(any -> !hasEnded()).flatMap(applications::ended))
          .ifPresent(this::seen);
      return live;
    }

    private synchronized void seen(Application application) {
      if (own.filter(application::looksLike).isEmpty()) {
        own = Optional.of(application);
        write("application " + mark.tag(), ApplicationRecords.record(mark, own));
      }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A start does not depend on its record.
    private void write(String key, Command command) {
      writer.commit(key, List.of(command));
    }

    private boolean hasEnded() {
      return own.filter(it -> it.state() == Application.State.ENDED).isPresent();
    }

    private Optional<String> obsolete() {
      MetadataView view = metadata.local();
      ProcessEntry process = claim.value();
      if (view.version(Schema.SETTINGS, process.getSettingId()) > claim.epoch()) {
        return Optional.of("the setting of " + process.getSettingName() + " was changed");
      }
      return view.index() >= claim.epoch()
              && ProcessCommands.entry(view, ProcessCommands.ref(claim)).isEmpty()
          ? Optional.of("the interpreter was restarted, or no paragraph waits for it")
          : Optional.empty();
    }

    /** Ends the launch, and throws or returns the reason. */
    private IOException abort(Thread thread, Throwable failure) throws StaleException {
      end(thread);
      Optional<String> obsolete = obsolete();
      if (obsolete.isPresent()) {
        throw new StaleException(obsolete.get(), claim.epoch());
      }
      if (own.isEmpty()) {
        Throwables.throwIfUnchecked(failure);
        return new IOException(failure.getMessage(), failure);
      }
      // After the submission, the launcher's text is mostly the log of its client.
      String cause = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
      String remedy =
          own.get().state() == Application.State.QUEUED
              ? "\nTry again when there is room, or raise zeppelin.interpreter.connect.timeout."
              : "";
      return new ApplicationFailedException(
          own.get().describe() + "\nThe start was given up: " + cause + remedy, failure);
    }

    /** The launcher first, so that it submits nothing afterwards. */
    private void end(Thread thread) {
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread);
      try {
        Uninterruptibles.getUninterruptibly(launcher).stop();
      } catch (ExecutionException expected) {
        // Unless the process has just registered, the launcher has failed.
      }
      look();
      own.filter(any -> !hasEnded())
          .ifPresent(it -> applications.kill(it, obsolete().orElse("its start has failed")));
    }
  }
}
