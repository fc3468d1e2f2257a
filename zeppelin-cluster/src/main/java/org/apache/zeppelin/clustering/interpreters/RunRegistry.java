// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers runs of paragraphs with the manager of their process, which sends their events to the
 * server that runs the paragraph. Thread-safe.
 */
public final class RunRegistry {

  private static final Logger LOGGER = LoggerFactory.getLogger(RunRegistry.class);
  private static final int REMEMBERED_RUNS = 100_000;

  private final Metadata metadata;
  private final String serverId;
  private final Peers peers;
  private final Supervisor supervisor;
  private final ProcessUse use;
  private final WarmProcesses warm;
  private final long callTimeoutMillis;
  private final RunDirectory directory = new RunDirectory(REMEMBERED_RUNS);
  private final ProcessRuns ofProcesses;

  /** The paragraphs that this server runs. A run begins and ends on the same thread. */
  private final Map<Thread, RunParam> local = new ConcurrentHashMap<>();

  /**
   * @param serverId id of this server
   */
  RunRegistry(
      Metadata metadata,
      String serverId,
      Peers peers,
      Supervisor supervisor,
      ProcessUse use,
      ProcessRuns ofProcesses,
      long callTimeoutMillis) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.peers = peers;
    this.supervisor = supervisor;
    this.use = use;
    this.ofProcesses = ofProcesses;
    this.warm = new WarmProcesses(metadata);
    this.callTimeoutMillis = callTimeoutMillis;
  }

  /**
   * Directs the output of the paragraph to this server. If this succeeds, call {@link #ended} when
   * the run ends. Blocks.
   *
   * @param userName user for whom the paragraph runs
   */
  public void started(RunningProcess process, String noteId, String paragraphId, String userName)
      throws IOException {
    RunParam run = new RunParam(process.ref(), noteId, paragraphId, serverId);
    run.setUserName(userName);
    local.put(Thread.currentThread(), run);
    boolean started = false;
    try {
      // Also stored here, because a server that takes over the process asks this server.
      ofProcesses.started(run);
      use.atManager(
          process,
          () -> startedHere(run),
          callTimeoutMillis,
          RpcCall.of(client -> client.runStarted(run)));
      started = true;
    } finally {
      if (!started) {
        ended();
      }
    }
  }

  /** Ends a run that was {@linkplain #started started}. Call it on the same thread. */
  public void ended() {
    local.remove(Thread.currentThread());
  }

  /** The runs of a removed note keep no process, also if they ignore their cancellation. */
  void forgetNote(String noteId) {
    local.values().removeIf(run -> run.getNoteId().equals(noteId));
  }

  /** Registers a run in a process that this server manages. */
  void startedHere(RunParam run) throws TException {
    if (!existingElsewhere(run.getProcess())) {
      ManagedProcess process = supervisor.use(run.getProcess());
      requireUsable(run);
      if (process.process().existing()) {
        sendToOthers(run);
      }
    }
    directory.started(run.getNoteId(), run.getParagraphId(), run.getServer());
    ofProcesses.started(run);
  }

  private void requireUsable(RunParam run) throws TException {
    ProcessRef process = run.getProcess();
    String user = run.isSetUserName() ? run.getUserName() : "";
    try {
      if (!warm.use(process, user, run.getNoteId(), first -> {})) {
        throw new StaleException(process.getInterpreterGroupId() + " is being stopped", 0);
      }
    } catch (MetadataException e) {
      throw new UnavailableException(e.getMessage());
    }
  }

  /** The processes in which nothing has run since they were started ahead of need. */
  WarmProcesses warm() {
    return warm;
  }

  /** True for a process of that epoch that an administrator started and another server manages. */
  private boolean existingElsewhere(ProcessRef ref) {
    return ProcessCommands.entry(metadata.local(), ref)
        .map(Row::value)
        .filter(ProcessEntry::isExisting)
        .filter(process -> !process.getManager().equals(serverId))
        .isPresent();
  }

  /** Notifies all servers: the process may send its events to the event server of any of them. */
  private void sendToOthers(RunParam run) {
    peers.callOthers(
        serverId,
        callTimeoutMillis,
        RpcCall.of(client -> client.runStarted(run)),
        (server, e) ->
            LOGGER.warn(
                "Run not reported server={} runner={} paragraph={}",
                server,
                run.getServer(),
                run.getParagraphId(),
                e));
  }

  /**
   * Returns the server that handles the events of the paragraph, if it is another server. It is the
   * server that runs the paragraph. If this server took over the process and has no record of the
   * run, it is the owner of the note.
   */
  public Optional<String> otherServerOf(String noteId, String paragraphId) {
    return directory
        .serverOf(noteId, paragraphId)
        .or(() -> ownerOf(noteId))
        .filter(s -> !s.equals(serverId));
  }

  private Optional<String> ownerOf(String noteId) {
    return metadata.local().row(Schema.NOTE_CLAIMS, noteId).map(entry -> entry.value().getOwner());
  }

  /** Current and recent runs in interpreter processes, as reported to this server. */
  public ProcessRuns ofProcesses() {
    return ofProcesses;
  }

  /** Number of paragraphs that this server runs, by note. Only notes with runs. */
  public Map<String, Integer> byNote() {
    return count(RunParam::getNoteId);
  }

  /** Number of paragraphs that this server runs, by interpreter group. Only groups with runs. */
  public Map<String, Integer> counts() {
    return count(run -> run.getProcess().getInterpreterGroupId());
  }

  private Map<String, Integer> count(Function<RunParam, String> key) {
    Map<String, Integer> counts = new TreeMap<>();
    local.values().forEach(run -> counts.merge(key.apply(run), 1, Integer::sum));
    return counts;
  }
}
