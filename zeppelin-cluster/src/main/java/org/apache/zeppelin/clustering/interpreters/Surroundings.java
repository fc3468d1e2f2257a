// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a run out of a warm process that is older than its setup, such as an installed package.
 * Thread-safe.
 *
 * <p>Each server stores in memory at which log index each user and note has last run code. The
 * first use of a warm process compares its epoch with these indexes on all servers. So a run costs
 * no commit, and the runs of other users in other notes cost no warm process. The indexes end with
 * their server, so its stop counts as a setup for everybody.
 *
 * <p>A paragraph with {@code install}, {@code uninstall}, {@code kinit} or a command such as {@code
 * conda update} also counts for everybody. Any other setup by another user in another note is
 * missed.
 */
public final class Surroundings {

  private static final Logger LOGGER = LoggerFactory.getLogger(Surroundings.class);
  private static final String WHY = "its surroundings may have changed since its start";
  private static final String EVERYBODY = "everybody";
  private static final int REMEMBERED = 50_000;

  /** A longer wait for a server would take what the warm process gains. */
  private static final long ANSWER_MILLIS = 2_000;

  /** Code that probably changes the account of the server, which all users share. */
  private static final Pattern FOR_EVERYBODY =
      Pattern.compile("\\b((un)?install|kinit|(conda|mamba) +(update|upgrade|remove))\\b");

  /** Settings whose processes read nothing that a paragraph could prepare. */
  private static final Set<String> ONLY_DISPLAY = Set.of("md", "angular");

  private final Metadata metadata;
  private final Peers peers;
  private final WarmProcesses warm;
  private final Predicate<ProcessRef> hasOldLibraries;
  private final Executor executor;
  private final Map<String, Long> lastRuns =
      CacheBuilder.newBuilder().maximumSize(REMEMBERED).<String, Long>build().asMap();

  Surroundings(
      Metadata metadata,
      Peers peers,
      WarmProcesses warm,
      Predicate<ProcessRef> hasOldLibraries,
      Executor executor) {
    this.metadata = metadata;
    this.peers = peers;
    this.warm = warm;
    this.hasOldLibraries = hasOldLibraries;
    this.executor = executor;
  }

  /**
   * Call at the end of a run, and at its beginning, because it can run other paragraphs. The
   * processes that were warmed for this user or note end in the background. Does not block.
   */
  public void mayChange(String user, String noteId, String code) {
    MetadataView view = metadata.local();
    List<String> names =
        FOR_EVERYBODY.matcher(code).find() ? List.of(EVERYBODY) : names(user, noteId);
    names.forEach(name -> lastRuns.merge(name, view.index(), Math::max));
    for (Row<ProcessEntry> entry : WarmProcesses.unused(view)) {
      ProcessEntry process = entry.value();
      if (!ONLY_DISPLAY.contains(process.getSettingName())
          && hasRunSince(entry.epoch(), process.getUserName(), process.getNoteId())) {
        DaemonThreads.offer(executor, () -> end(ProcessCommands.ref(entry)));
      }
    }
  }

  /** Call if setups up to this log index may have been forgotten, as by the stop of a server. */
  void unknownUpTo(long index) {
    lastRuns.merge(EVERYBODY, index, Math::max);
  }

  private void end(ProcessRef process) {
    try {
      warm.endIfUnused(process, WHY);
    } catch (MetadataException e) {
      LOGGER.info("Outdated warm process not ended process={}: {}", process, e.getMessage());
    }
  }

  private static List<String> names(String user, String noteId) {
    return List.of("user " + user, "note " + noteId);
  }

  private boolean hasRunSince(long epoch, String user, String noteId) {
    return Stream.concat(Stream.of(EVERYBODY), names(user, noteId).stream())
        .anyMatch(name -> lastRuns.getOrDefault(name, -1L) >= epoch);
  }

  /** The answer of this server to {@link #rejects}. */
  boolean isOutdatedHere(ProcessRef process, String user, String noteId) {
    return hasRunSince(process.getEpoch(), user, noteId) || hasOldLibraries.test(process);
  }

  /**
   * Ends the process if it is warm, unused and too old for the request. Blocks only for a warm one.
   *
   * @return true if the caller must look for the process of the group again
   */
  boolean rejects(ProcessRef process, GroupRequest request) {
    MetadataView view = metadata.local();
    boolean outdated =
        !ONLY_DISPLAY.contains(request.settingName())
            && view.row(Schema.PROCESSES, process.getInterpreterGroupId())
                .filter(entry -> WarmProcesses.isUnused(view, entry))
                .isPresent()
            && (isOutdatedHere(process, request.runner(), request.noteId())
                || isOutdatedElsewhere(process, request));
    if (outdated) {
      warm.endIfUnused(process, WHY);
    }
    return outdated;
  }

  /** A server that does not answer may have run the setup. */
  private boolean isOutdatedElsewhere(ProcessRef process, GroupRequest request) {
    AtomicBoolean unknown = new AtomicBoolean();
    RpcCall<Boolean> call =
        client -> client.isOutdated(process, request.runner(), request.noteId());
    Map<String, Boolean> answers =
        peers.callOthers(
            metadata.serverId(), ANSWER_MILLIS, call, (server, e) -> unknown.set(true));
    return unknown.get() || answers.containsValue(true);
  }
}
