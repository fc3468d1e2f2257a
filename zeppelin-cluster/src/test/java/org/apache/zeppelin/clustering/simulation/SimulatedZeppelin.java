// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.storage.NewNote;
import org.apache.zeppelin.clustering.storage.OwnStorage;

/**
 * Simulates the parts of Zeppelin that notes need. Notes are in memory and are saved after each
 * edit. It changes the tree as {@code TreeActions} does. The text of a note consists of the number
 * of each user's last edit, and of its jobs.
 */
final class SimulatedZeppelin extends FollowingNotes {

  static final String READ = "GET";
  static final String SHARE = "PATCH";
  static final String EDIT = "PUT";
  static final String MOVE = "POST";
  static final String REMOVE = "DELETE";
  static final int OK = 200;
  static final int FAILED = 500;

  private static final Gson GSON = new Gson();

  private final SimulatedTree list;
  private final OwnStorage storage;
  private final Promises promises;
  private final Map<String, Text> memory = new TreeMap<>();
  private ClusterTree tree;
  private Permissions permissions;
  private OpenNotes openNotes;
  private RunCoordinator runs;

  /** A note in memory. Each reload creates a new object. */
  static final class Text {
    final Map<String, Long> edits;
    final JobList jobs;

    /** The paragraphs with the status RUNNING. */
    final Set<String> running;

    boolean removed;

    private Text(Stored stored) {
      edits = new TreeMap<>(stored.edits);
      jobs = new JobList(stored.jobs);
      running = new TreeSet<>(stored.running);
    }

    private byte[] bytes() {
      Stored stored = new Stored();
      stored.jobs = jobs.toSave();
      stored.edits = edits;
      stored.running = running;
      return GSON.toJson(stored).getBytes(StandardCharsets.UTF_8);
    }
  }

  /** The JSON of a note. */
  private static final class Stored {
    Map<String, Long> edits = Map.of();
    JobList.Saved jobs = new JobList.Saved();
    Set<String> running = Set.of();

    static Stored of(byte[] json) {
      return GSON.fromJson(new String(json, StandardCharsets.UTF_8), Stored.class);
    }
  }

  SimulatedZeppelin(
      SimulatedTree list, TreeFollower follower, OwnStorage storage, Promises promises) {
    super(follower);
    this.list = list;
    this.storage = storage;
    this.promises = promises;
  }

  void use(
      ClusterTree clusterTree, Permissions rights, OpenNotes notes, RunCoordinator coordinator) {

    tree = clusterTree;
    permissions = rights;
    openNotes = notes;
    runs = coordinator;
  }

  /** Executes a user's call on the server that owns the note. */
  RestAnswer handle(RestCall call) {
    try {
      openNotes.owners().requireOwned(call.getNoteId());
      handle(call.getNoteId(), call);
      return answer(OK, "");
    } catch (IOException | MetadataException e) {
      return answer(FAILED, e.getMessage());
    }
  }

  private void handle(String noteId, RestCall call) throws IOException {
    switch (call.getMethod()) {
      case EDIT:
        Text text = text(noteId);
        text.edits.merge(call.getUser(), Long.parseLong(call.getPath()), Math::max);
        save(noteId, text);
        break;
      case READ:
        // The argument is an index of the log. Until it has that, an owner shows a removed note.
        follower.follow(Long.parseLong(call.getPath()));
        text(noteId);
        break;
      case SHARE:
        Set<String> owners = call.getPath().isEmpty() ? Set.of() : Set.of(call.getPath());
        permissions.change(noteId, former -> former.with(Permission.Kind.OWNERS, owners));
        break;
      case MOVE:
        tree.moveNote(noteId, call.getPath());
        break;
      default:
        tree.removeNote(noteId);
    }
  }

  /** Adds a note with edit 0 of the user, and saves it. */
  void create(String noteId, String path, String user) throws IOException {
    Text text = new Text(new Stored());
    text.edits.put(user, 0L);
    tree.add(
        noteId,
        path,
        () -> {
          storage.addDraft(new NewNote(noteId, path, Permission.PUBLIC.entry()));
          memory.put(noteId, text);
        });
    save(noteId, text);
  }

  void moveFolder(String from, String to, Optional<Set<String>> actor) throws IOException {
    synchronized (locksAllServers() ? promises : new Object()) {
      tree.moveFolder(from, to, actor);
    }
  }

  /** A test disables this method, which then returns true. */
  private static boolean locksAllServers() {
    return false;
  }

  void removeFolder(String folder, Optional<Set<String>> actor) throws IOException {
    tree.removeFolder(folder, actor);
  }

  /** This server's list of notes. */
  Map<String, String> paths() {
    return list.paths();
  }

  static RestAnswer answer(int status, String text) {
    return new RestAnswer(status, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  Text text(String noteId) throws IOException {
    synchronized (memory) {
      Text text = memory.get(noteId);
      if (text == null || !listed(noteId)) {
        throw new IOException("No such note " + noteId);
      }
      return text;
    }
  }

  void save(String noteId, Text text) throws IOException {
    Runnable jobsSaved = text.jobs.saveBegins();
    OwnStorage.Text bytes =
        () -> {
          if (text.removed) {
            throw new IOException("The note was reloaded or removed");
          }
          return text.bytes();
        };
    openNotes.writer().write(noteId, claim -> storage.save(noteId, claim, bytes));
    jobsSaved.run();
  }

  static Map<String, Long> decode(byte[] content) {
    return Stored.of(content).edits;
  }

  @Override
  public boolean listed(String noteId) {
    return paths().containsKey(noteId);
  }

  @Override
  public void reload(String noteId) throws IOException {
    synchronized (memory) {
      Text old = memory.remove(noteId);
      if (old != null) {
        old.removed = true;
      }
    }
    Text text = new Text(Stored.of(promises.read(noteId, () -> storage.read(noteId))));
    synchronized (memory) {
      memory.put(noteId, text);
    }
  }

  @Override
  public void recover(String noteId) {
    runs.resume(noteId);
  }

  @Override
  public void save(String noteId) throws IOException {
    save(noteId, text(noteId));
  }

  @Override
  public boolean idle(String noteId) {
    return !runs.drives(noteId);
  }
}
