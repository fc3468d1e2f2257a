// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Suppliers;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the application of a registered process until it runs. A driver in client mode submits it
 * only when its interpreter opens, so the first run waits inside the process. Thread-safe.
 *
 * <p>The process accepts no cancel and no {@code close} meanwhile, so a cancelled run goes on
 * waiting while another run needs the application. Flink's mode {@code yarn} has an application for
 * each session, and only the first shows its wait.
 */
public final class LateApplications {

  private static final Logger LOGGER = LoggerFactory.getLogger(LateApplications.class);
  private static final long CALL_MILLIS = 3_000;

  private final Metadata metadata;
  private final String serverId;
  private final Peers peers;
  private final Supervisor supervisor;
  private final ProcessControl control;
  private final Applications applications;
  private final Set<Wait> waits = ConcurrentHashMap.newKeySet();

  LateApplications(
      Metadata metadata,
      String serverId,
      Peers peers,
      Supervisor supervisor,
      ProcessControl control,
      Applications applications) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.peers = peers;
    this.supervisor = supervisor;
    this.control = control;
    this.applications = applications;
  }

  /** A run of this server. Close it when it has ended. */
  public final class Wait implements AutoCloseable {
    private final ProcessRef process;
    private final WaitListener listener;
    private String told = "";

    private Wait(ProcessRef process, WaitListener listener) {
      this.process = process;
      this.listener = listener;
    }

    private synchronized void tell(String reason) {
      if (waits.contains(this) && !reason.equals(told)) {
        told = reason;
        listener.waiting(reason);
      }
    }

    @Override
    public synchronized void close() {
      waits.remove(this);
    }
  }

  /**
   * Registers a run. Does not block.
   *
   * @param listener called from another thread; gets an empty reason when the wait is over
   */
  public Wait begin(ProcessRef process, WaitListener listener) {
    Wait wait = new Wait(process, listener);
    waits.add(wait);
    return wait;
  }

  /** True if this server has a run in the process that is not cancelled. Does not block. */
  boolean isAwaited(ProcessRef process) {
    return waits.stream().anyMatch(it -> it.process.equals(process) && !it.listener.isCancelled());
  }

  /** Call this at intervals. Asks the resource manager only while an application does not run. */
  void follow() {
    MetadataView view = metadata.local();
    if (!view.has(Schema.APPLICATIONS_USED)) {
      return;
    }
    Set<ProcessRef> refs = new HashSet<>();
    supervisor.managed().forEach(entry -> refs.add(ProcessCommands.ref(entry)));
    waits.forEach(wait -> refs.add(wait.process));
    Supplier<List<Application>> live = Suppliers.memoize(applications::live);
    for (ProcessRef ref : refs) {
      Optional<Row<ProcessEntry>> entry =
          ProcessCommands.entry(view, ref).filter(it -> isPending(view, it));
      Optional<Application> own =
          entry.flatMap(it -> ApplicationRecords.mark(view, it)).flatMap(it -> it.own(live.get()));
      // A process without a pid is inside its application, so that has left the queue.
      Optional<Application> queued =
          own.filter(it -> it.state() == State.QUEUED)
              .filter(any -> entry.orElseThrow().value().getPid() != 0);
      waits.stream()
          .filter(wait -> wait.process.equals(ref))
          .forEach(wait -> wait.tell(queued.map(Application::describe).orElse("")));
      own.ifPresent(it -> record(view, entry.orElseThrow(), it));
      queued.ifPresent(it -> endIfNeedless(entry.orElseThrow(), it));
    }
  }

  private static boolean isPending(MetadataView view, Row<ProcessEntry> entry) {
    return entry.value().isSetHost()
        && ApplicationRecords.isRecorded(view, entry)
        && ApplicationRecords.of(view, entry).filter(it -> it.state() == State.RUNNING).isEmpty();
  }

  private void record(MetadataView view, Row<ProcessEntry> entry, Application application) {
    // Only while it serves: a write makes the application one of this lineage.
    if (supervisor.uses(ProcessCommands.ref(entry)) >= 0
        && ApplicationRecords.of(view, entry).filter(application::looksLike).isEmpty()) {
      LaunchMark mark = ApplicationRecords.mark(view, entry).orElseThrow();
      Blocking.await(
          metadata.commit(List.of(ApplicationRecords.record(mark, Optional.of(application)))));
    }
  }

  /**
   * The process cannot be cancelled or closed while its interpreter opens. It has no variables yet,
   * and would submit another application if only this one ended.
   */
  private void endIfNeedless(Row<ProcessEntry> entry, Application queued) {
    ProcessRef ref = ProcessCommands.ref(entry);
    if (entry.value().getState() == ProcessState.STOPPING) {
      applications.kill(queued, "its interpreter is being stopped");
    } else if (waits.stream().anyMatch(wait -> wait.process.equals(ref))
        && !isAwaited(ref)
        && !isAwaitedElsewhere(ref)) {
      // The process first: the kill ends the cancelled runs, and a next run must not get it. The
      // stop can wait for that kill, which the next call must therefore be free to make.
      String reason = "its paragraphs were cancelled while application " + queued.id() + " waited";
      DaemonThreads.start(
          "cluster-process-stop",
          () -> {
            control.lost(RunningProcess.of(entry), reason);
            applications.kill(queued, "no paragraph waits for it");
          });
    }
  }

  /** A server that does not answer may have such a run. */
  private boolean isAwaitedElsewhere(ProcessRef ref) {
    Map<String, Boolean> answers =
        peers.callOthers(
            serverId,
            CALL_MILLIS,
            client -> client.awaitsApplication(ref),
            (server, e) -> LOGGER.debug("Waiting runs unknown server={}", server, e));
    return peers.others(serverId).stream().anyMatch(server -> answers.getOrDefault(server, true));
  }
}
