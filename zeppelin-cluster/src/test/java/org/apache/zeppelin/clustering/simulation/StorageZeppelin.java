// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Patch;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Simulates the notes in the memory of a Zeppelin with own storage, and the requests about them.
 */
final class StorageZeppelin implements LocalNotes {

  /** A small change that is saved before the answer. */
  static final String EDIT = "edit";

  /** As {@link #EDIT}. It can make the patch long, or be too large for one. */
  static final String PASTE = "paste";

  /** A small change that is saved after the answer, and then gets a receipt. */
  static final String TYPE = "type";

  static final String RUN = "run";
  static final String REVISE = "revise";

  private final Scheduler scheduler = Scheduler.current();
  private final Map<String, OpenNote> memory = new HashMap<>();
  private final StorageServer server;
  private final TreeFollower follower;
  private final StoragePromises promises;

  StorageZeppelin(StorageServer server, TreeFollower follower, StoragePromises promises) {
    this.server = server;
    this.follower = follower;
    this.promises = promises;
  }

  /** Executes a call on the owner of the note. Its path is the id of the change. */
  RestAnswer handle(RestCall call) {
    try {
      server.notes.owners().requireOwned(call.getNoteId());
      handle(note(call.getNoteId()), call);
      return SimulatedZeppelin.answer(SimulatedZeppelin.OK, "");
    } catch (IOException | MetadataException e) {
      return SimulatedZeppelin.answer(SimulatedZeppelin.FAILED, e.toString());
    } catch (RuntimeException | LinkageError e) {
      // The forwarding would report it like a fault.
      scheduler.broken("A request has failed with " + Throwables.getStackTraceAsString(e));
      throw e;
    }
  }

  private void handle(OpenNote note, RestCall call) throws IOException {
    NoteHistory history = promises.note(note.id);
    String change = call.getPath();
    switch (call.getMethod()) {
      case REVISE:
        history.whileRevising(() -> note.revise(history::acknowledged));
        return;
      case TYPE:
        note.text.changes.add(change);
        note.saveLater(
            () -> {
              history.acknowledged(change);
              Covered.SAVED_TYPING.count();
            });
        return;
      case RUN:
        note.queue.start(change, call.getUser());
        break;
      default:
        if (call.getMethod().equals(PASTE)) {
          note.text.paste(
              scheduler.random(4) == 0 ? Patch.MAX_BYTES : scheduler.random(Patch.MAX_BYTES / 2));
        }
        note.text.changes.add(change);
        note.save();
    }
    history.acknowledged(change);
  }

  void load(String noteId, NoteText text) {
    memory.put(noteId, new OpenNote(noteId, text, server, promises));
  }

  private OpenNote note(String noteId) throws IOException {
    return Optional.ofNullable(memory.get(noteId))
        .orElseThrow(() -> new IOException("Note " + noteId + " is not open"));
  }

  @Override
  public boolean exists(String noteId) {
    if (!listed(noteId)) {
      follower.catchUp();
    }
    return listed(noteId);
  }

  @Override
  public boolean listed(String noteId) {
    return follower.path(noteId).isPresent();
  }

  @Override
  public void followed(long index) {
    follower.follow(index);
  }

  @Override
  public void reload(String noteId) throws IOException {
    forget(noteId);
    load(noteId, server.read(noteId));
  }

  @Override
  public boolean readUnowned(String noteId) {
    return false;
  }

  @Override
  public void forget(String noteId) {
    Optional.ofNullable(memory.remove(noteId)).ifPresent(OpenNote::drop);
  }

  @Override
  public long bytes(String noteId) {
    return 1;
  }

  @Override
  public void place(String noteId) {}

  @Override
  public void recover(String noteId) throws IOException {
    note(noteId).queue.resume();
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
  public boolean quiet(String noteId) {
    return idle(noteId);
  }

  @Override
  public void warn(String sentence) {}

  @Override
  public void tell(String sentence) {}

  @Override
  public List<LocalBrowser> viewers(String noteId) {
    return List.of();
  }
}
