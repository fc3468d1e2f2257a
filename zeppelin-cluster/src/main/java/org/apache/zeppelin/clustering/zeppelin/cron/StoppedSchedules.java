// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.cron;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.zeppelin.access.CodeAuthors;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.runs.RunRights;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows in the pages of a note that its schedule waits for the confirmation of a change. Only the
 * users who can confirm get this. The state depends on the code, the schedule, the permissions and
 * the roles, so a task compares it periodically. Thread-safe; only that task sends.
 */
@TouchesZeppelin("tell the users of a note that its schedule is stopped")
public final class StoppedSchedules implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(StoppedSchedules.class);
  private static final long CHECK_MILLIS = 2_000;

  private final QuartzJobs jobs;
  private final Notes notes;
  private final RunRights rights;
  private final Subscriptions subscriptions;
  private final Task task;

  /** The connections that have opened a note since the last round. */
  private final Set<NotebookSocket> newcomers = ConcurrentHashMap.newKeySet();

  /** The notices that pages have, by note id, and then by the name and roles of their user. */
  private final Map<String, Map<Set<String>, String>> told = new HashMap<>();

  /** The open notes of this server. */
  @FunctionalInterface
  public interface Notes {
    /** Returns the note if this server owns it, and a page shows it. */
    Optional<Note> viewed(String noteId) throws IOException;
  }

  public StoppedSchedules(
      Reconciler reconciler,
      QuartzJobs jobs,
      Notes notes,
      RunRights rights,
      Subscriptions subscriptions) {
    this.jobs = jobs;
    this.notes = notes;
    this.rights = rights;
    this.subscriptions = subscriptions;
    this.task = reconciler.action("stopped-schedules", this::compare);
  }

  public void start() {
    task.every(CHECK_MILLIS);
  }

  /** Called when a browser has opened a note. Its script has then removed the former notice. */
  public void opened(NotebookSocket socket) {
    newcomers.add(socket);
  }

  private void compare() {
    Set<NotebookSocket> opened = new HashSet<>(newcomers);
    newcomers.removeAll(opened);
    Set<String> noteIds = new HashSet<>(jobs.expressions().keySet());
    noteIds.addAll(told.keySet());
    for (String noteId : noteIds) {
      try {
        notes
            .viewed(noteId)
            .ifPresentOrElse(note -> compare(note, opened), () -> told.remove(noteId));
      } catch (IOException e) {
        LOGGER.debug("Schedule not checked for its pages note={}", noteId, e);
      }
    }
  }

  private void compare(Note note, Set<NotebookSocket> opened) {
    String noteId = note.getId();
    String user = ScheduleUser.of(note.getConfig());
    String notice = notice(note, user).orElse("");
    Map<Set<String>, String> former = told.getOrDefault(noteId, Map.of());
    if (notice.isEmpty() && former.isEmpty()) {
      return;
    }
    Map<Set<String>, String> present = new HashMap<>();
    subscriptions.tell(
        noteId,
        names -> {
          if (!notice.isEmpty() && (names.contains(user) || rights.isNamed(noteId, names))) {
            present.put(names, notice);
          }
          return Optional.of(present.getOrDefault(names, ""))
              .filter(own -> !own.equals(former.getOrDefault(names, "")))
              .map(own -> BrowserMessage.ofSchedule(noteId, own));
        });
    told.compute(noteId, (id, any) -> present.isEmpty() ? null : present);
    for (NotebookSocket socket : opened) {
      subscriptions.tell(
          socket,
          Set.of(noteId),
          names ->
              Optional.ofNullable(present.get(names))
                  .map(own -> BrowserMessage.ofSchedule(noteId, own)));
    }
  }

  private Optional<String> notice(Note note, String user) {
    if (!ScheduleUser.hasSchedule(note.getConfig()) || note.isTrash()) {
      return Optional.empty();
    }
    Predicate<String> named =
        author -> rights.isNamed(note.getId(), new AuthenticationInfo(author));
    return ZeppelinRuns.paragraphs(note).stream()
        .flatMap(
            each ->
                CodeAuthors.unconfirmed(each, Jobs.codeFor(each, user), user, true, named).stream())
        .findFirst()
        .map(
            change ->
                "The schedule of this note is stopped, because "
                    + change
                    + ". Check the note. Then confirm the change with \"Run all\", or by setting the"
                    + " schedule again.");
  }

  @Override
  public void close() {
    task.close();
  }
}
