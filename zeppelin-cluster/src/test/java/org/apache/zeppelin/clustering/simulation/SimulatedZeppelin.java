// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.apache.zeppelin.clustering.notes.tree.SharedFiles;
import org.apache.zeppelin.clustering.notes.tree.StorageListing;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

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
  private final StorageListing listing;
  private final Promises promises;
  private final Map<String, Text> memory = new TreeMap<>();
  private ClusterTree tree;
  private SharedFiles files;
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

  /** The JSON in the file of a note. An empty file is an empty note. */
  private static final class Stored {
    Map<String, Long> edits = Map.of();
    JobList.Saved jobs = new JobList.Saved();
    Set<String> running = Set.of();

    static Stored of(byte[] json) {
      return json.length == 0
          ? new Stored()
          : GSON.fromJson(new String(json, StandardCharsets.UTF_8), Stored.class);
    }
  }

  SimulatedZeppelin(
      SimulatedTree list, TreeFollower follower, StorageListing listing, Promises promises) {
    super(follower);
    this.list = list;
    this.listing = listing;
    this.promises = promises;
  }

  void use(
      ClusterTree clusterTree,
      SharedFiles sharedFiles,
      Permissions rights,
      OpenNotes notes,
      RunCoordinator coordinator) {
    tree = clusterTree;
    files = sharedFiles;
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
        moveFile(noteId);
        break;
      default:
        tree.removeNote(noteId);
        moveFile(noteId);
    }
  }

  private void moveFile(String noteId) {
    try {
      files.use(noteId, path -> path);
    } catch (IOException e) {
      Trace.say("the file follows later: " + e.getMessage());
    }
  }

  /** Adds a note with edit 0 of the user, and saves it. */
  void create(String noteId, String path, String user) throws IOException {
    Text text = new Text(new Stored());
    text.edits.put(user, 0L);
    tree.add(
        noteId,
        path,
        session -> permissions.ofNew(session, noteId, Permission.PUBLIC),
        () -> memory.put(noteId, text));
    save(noteId, text);
  }

  void moveFolder(String from, String to, Optional<Set<String>> actor) throws IOException {
    synchronized (locksAllServers() ? promises : new Object()) {
      tree.moveFolder(from, to, actor);
    }
    files.folderChanged();
  }

  /** A test disables this method, which then returns true. */
  private static boolean locksAllServers() {
    return false;
  }

  void removeFolder(String folder, Optional<Set<String>> actor) throws IOException {
    tree.removeFolder(folder, actor);
    files.folderChanged();
  }

  /** Compares the tree with the storage. */
  void reloadAll() throws IOException {
    listing.reload();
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
    files.use(
        noteId,
        path -> {
          write(noteId, file(noteId, path), text);
          return null;
        });
    files.written(noteId);
    jobsSaved.run();
  }

  private static Path file(String noteId, Optional<String> path) throws IOException {
    return SimulatedFiles.file(
        noteId, path.orElseThrow(() -> new IOException("The note was removed")));
  }

  private void write(String noteId, Path file, Text text) throws IOException {
    openNotes
        .writer()
        .write(
            noteId,
            SimulatedFiles.ROOT,
            file,
            () -> {
              if (text.removed) {
                throw new IOException("The note was reloaded or removed");
              }
              return text.bytes();
            });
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
    Text text = new Text(Stored.of(Files.readAllBytes(file(noteId, files.find(noteId)))));
    promises.taken(noteId);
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
