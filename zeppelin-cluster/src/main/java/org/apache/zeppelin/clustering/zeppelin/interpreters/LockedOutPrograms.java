// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.login.UserMarks;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the programs of locked-out users on this machine, such as those of nohup. The server that
 * has launched a process does that, whichever server manages it. After an absence, it catches up.
 *
 * <p>Only a lock-out does this. As on a plain server, such programs survive a restart of their
 * interpreter.
 */
public final class LockedOutPrograms implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(LockedOutPrograms.class);

  private final Metadata metadata;
  private final Task task;

  public LockedOutPrograms(Metadata metadata, Reconciler reconciler) {
    this.metadata = metadata;
    this.task = reconciler.task("locked-out-programs", this::end);
  }

  public void start() {
    task.onRows(Schema.LOCK_OUTS);
  }

  /** Done when a search finds nothing, because a program can start another while it ends. */
  private boolean end(String user) {
    Set<String> marks = marks(metadata.local(), user);
    List<ProcessHandle> marked = ProcessIdentity.marked(metadata.serverId(), marks);
    if (marked.isEmpty()) {
      return true;
    }
    // After the search, so that it has no program from after a lift.
    MetadataView view = metadata.latest();
    if (!marks(view, user).containsAll(marks)) {
      return false;
    }
    Set<ProcessHandle> programs = withDescendants(marked.stream());
    // The request stops these, and tells their paragraphs the reason.
    Set<Long> managed =
        view.rows(Schema.PROCESSES).stream()
            .map(row -> row.value())
            .flatMap(it -> ProcessIdentity.of(it.getPid(), it.getInterpreterGroupId()).stream())
            .map(ProcessHandle::pid)
            .collect(Collectors.toSet());
    programs.removeAll(withDescendants(marked.stream().filter(it -> managed.contains(it.pid()))));
    for (ProcessHandle program : programs) {
      LOGGER.info(
          "End a program of a locked-out user pid={} user={}",
          program.pid(),
          Words.printable(user));
    }
    ProcessTermination.terminateAll(programs);
    return false;
  }

  private static Set<String> marks(MetadataView view, String user) {
    return view.value(Schema.LOCK_OUTS, user)
        .map(entry -> UserMarks.ofLockOut(user, entry))
        .orElse(Set.of());
  }

  private static Set<ProcessHandle> withDescendants(Stream<ProcessHandle> parents) {
    return parents
        .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  @Override
  public void close() {
    task.close();
  }
}
