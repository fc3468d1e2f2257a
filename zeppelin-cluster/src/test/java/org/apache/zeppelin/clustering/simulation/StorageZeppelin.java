// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobLife;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.notes.saves.LoadedNote;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.notes.saves.Requester;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Simulates the notes in the memory of a Zeppelin with own storage, and the requests about them.
 */
final class StorageZeppelin extends FollowingNotes implements RequestContexts.Server {

  /** A small change that is saved before the answer. */
  static final String EDIT = "edit";

  /** As {@link #EDIT}. It keeps a version, and can make the patch long, or be too large for one. */
  static final String PASTE = "paste";

  /** A small change that only the end of the request saves. */
  static final String CONFIGURE = "configure";

  static final String RUN = "run";
  static final String CANCEL = "cancel";
  static final String REVISE = "revise";

  // The messages of pages.
  static final String OPEN = "GET_NOTE";
  static final String TYPE = "PATCH_PARAGRAPH";
  static final String COMMIT = "COMMIT_PARAGRAPH";

  private static final Map<String, Change> CHANGES =
      Map.of(
          OPEN,
          Change.NOTHING,
          TYPE,
          Change.TYPING,
          RUN,
          Change.RUN,
          CANCEL,
          Change.RUN,
          REVISE,
          Change.REVISION);

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, OpenNote> memory = new HashMap<>();
  private final JobQueues queues = new JobQueues(scheduler.random(2) == 0);
  private final StorageServer server;
  private final SimulatedTree list;
  private final StoragePromises promises;

  StorageZeppelin(
      StorageServer server, SimulatedTree list, TreeFollower follower, StoragePromises promises) {
    super(follower);
    this.list = list;
    this.server = server;
    this.promises = promises;
  }

  /**
   * Executes a call on the owner of the note, as {@code MessageRouter} and {@code RestGateway} do.
   * Its path is the id of the change. A page adds a slash and its mark.
   */
  RestAnswer handle(RestCall call) {
    RequestContext request = server.contexts.begin();
    String[] path = call.getPath().split("/", 2);
    try {
      if (path.length == 1
          || request
              .turn()
              .begin(
                  Mark.parse(path[1]).orElseThrow(),
                  call.getMethod(),
                  "",
                  promises.pages.get(call.getUser())::receive)) {
        handle(request, call, path[0]);
      }
      return SimulatedZeppelin.answer(SimulatedZeppelin.OK, "");
    } catch (IOException | MetadataException e) {
      request.turn().failed(e.toString());
      return SimulatedZeppelin.answer(SimulatedZeppelin.FAILED, e.toString());
    } catch (RuntimeException | LinkageError e) {
      // The forwarding would report it like a fault.
      scheduler.broken("A request has failed with " + Throwables.getStackTraceAsString(e));
      throw e;
    } finally {
      server.contexts.end();
    }
  }

  private void handle(RequestContext request, RestCall call, String change) throws IOException {
    String noteId = call.getNoteId();
    String action = call.getMethod();
    server.notes.owners().requireOwned(noteId);
    if (!request.turn().admit(noteId, call.getUser(), Optional.empty(), !action.equals(OPEN))) {
      return;
    }
    Change kind = CHANGES.getOrDefault(action, Change.NOTE);
    Optional<VersionCause> cause =
        action.equals(PASTE) ? Optional.of(VersionCause.CLEAR_OUTPUT) : kind.cause();
    request.admit(new Requester(noteId, kind, call.getUser(), Set::of, cause, false));
    if (action.equals(COMMIT)) {
      request.afterSave(RequestContext.AfterSave.NOTHING);
    }
    execute(note(noteId), call, change);
    request.complete(sentence -> {});
    if (request.turn().isActive()) {
      request.turn().done();
    } else if (!action.equals(REVISE)) {
      promises.note(noteId).acknowledged(change);
    }
  }

  /** The part of Zeppelin itself. */
  private void execute(OpenNote note, RestCall call, String change) throws IOException {
    switch (call.getMethod()) {
      case OPEN:
        break;
      case REVISE:
        NoteHistory history = promises.note(note.id);
        history.whileRevising(() -> note.revise(history::acknowledged));
        break;
      case TYPE:
      case CONFIGURE:
        note.text.apply(change);
        scheduler.step();
        break;
      case RUN:
        start(note, change, call.getUser());
        break;
      case CANCEL:
        note.text.apply(change);
        cancel(note);
        break;
      default:
        if (call.getMethod().equals(PASTE)) {
          note.text.paste(
              scheduler.random(4) == 0 ? Patch.MAX_BYTES : scheduler.random(Patch.MAX_BYTES / 2));
        }
        note.text.apply(change);
        note.save();
    }
  }

  private void start(OpenNote note, String id, String user) {
    JobRecord record =
        new JobRecord(id, NoteText.anyParagraph(), user, false, new Code(id, Map.of(), Map.of()));
    record.describe(JobRecord.Kind.CODE, QueuedParagraph.GROUP, note.id, true);
    JobRunner job = add(note, new JobLife(record));
    if (scheduler.random(2) == 0) {
      // This server knows the process already.
      record.bind(promises.jobs.process.epoch(), true);
    }
    promises.jobs.requested(id);
    note.jobs.add(job.life());
    note.text.apply(id);
    try {
      note.save();
      job.start();
    } catch (IOException e) {
      // Zeppelin makes the failure the result, and reports no error.
      note.text.ends.put(id, NoteText.End.NOT_RUN);
      job.release();
      note.saveLater();
    }
  }

  private JobRunner add(OpenNote note, JobLife life) {
    JobRunner job = new QueuedParagraph(queues, note, life, promises.jobs);
    queues.add(job);
    return job;
  }

  /** Cancels the first or the last job, at times during a silence, or restarts the interpreter. */
  private void cancel(OpenNote note) throws IOException {
    int choice = scheduler.random(8);
    List<JobLife> all = note.jobs.all();
    if (choice == 0) {
      promises.jobs.process.replace();
      for (JobRunner job : queues.close(QueuedParagraph.GROUP, Set.of(note.id))) {
        job.cancel(JobLife.Cause.INTERPRETER);
        job.abandon();
      }
    } else if (!all.isEmpty()) {
      if (choice < 4) {
        promises.jobs.process.fallSilent();
      }
      JobLife job = all.get(choice == 7 ? all.size() - 1 : 0);
      queues.cancel(note.jobs, List.of(job));
      note.save();
      promises.jobs.process.cancelConfirmed(job.record().code().text());
      return;
    }
    note.save();
  }

  void load(String noteId, NoteText text) {
    memory.put(noteId, new OpenNote(noteId, text, server, promises));
  }

  private OpenNote note(String noteId) throws IOException {
    return Optional.ofNullable(memory.get(noteId))
        .orElseThrow(() -> new IOException("Note " + noteId + " is not open"));
  }

  @Override
  public Optional<LoadedNote> loaded(String noteId) throws IOException {
    return Optional.of(note(noteId));
  }

  @Override
  public void admitStarts(String noteId, int count) {
    // Simulated users start only a few jobs.
  }

  @Override
  public boolean hasSession() {
    return server.servers.session().isPresent();
  }

  @Override
  public void wasRead(String noteId) {}

  @Override
  public void pagesOutdated(String noteId) {}

  @Override
  public boolean listed(String noteId) {
    return list.paths().containsKey(noteId);
  }

  @Override
  public void reload(String noteId) throws IOException {
    forget(noteId);
    load(noteId, server.read(noteId));
  }

  @Override
  public void forget(String noteId) {
    Optional.ofNullable(memory.remove(noteId)).ifPresent(OpenNote::drop);
  }

  @Override
  public void recover(String noteId) throws IOException {
    OpenNote note = note(noteId);
    for (JobLife job : note.jobs.takeInherited()) {
      Covered.JOB_OF_A_FORMER_OWNER.count();
      add(note, job).start();
    }
  }

  @Override
  public boolean leftRunning(String noteId) throws IOException {
    return !server.read(noteId).jobs.isEmpty();
  }

  @Override
  public void save(String noteId) throws IOException {
    note(noteId).save();
  }

  @Override
  public boolean idle(String noteId) {
    return !memory.containsKey(noteId) || memory.get(noteId).jobs.all().isEmpty();
  }

  @Override
  public Runnable edits(Requester editor) {
    return () -> {};
  }

  @Override
  public Runnable announce(String noteId, VersionCause cause, Author author) {
    return server.storage.history().announce(noteId, cause, author);
  }

  @Override
  public boolean endangersUnsaved(String noteId, Author author) {
    return server.storage.history().endangersUnsaved(noteId, author);
  }
}
