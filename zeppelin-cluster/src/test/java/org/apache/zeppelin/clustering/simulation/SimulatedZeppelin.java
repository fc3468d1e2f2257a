// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.OpenNotes;
import org.apache.zeppelin.clustering.notes.tree.ClusterTree;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.runs.RunCoordinator;

/**
 * Simulates the parts of Zeppelin that notes need. Notes are in memory and are saved after each
 * edit. The text of a note consists of the number of each user's last edit.
 */
final class SimulatedZeppelin implements LocalNotes {

  static final String EDIT = "PUT";
  static final String MOVE = "POST";
  static final String REMOVE = "DELETE";
  static final int OK = 200;
  private static final int FAILED = 500;

  private final SimulatedTree list;
  private final PathLocks paths;
  private final long waitMillis;
  private final Map<String, Text> memory = new TreeMap<>();
  private ClusterTree tree;
  private OpenNotes openNotes;
  private TreeSteps steps;
  private RunCoordinator runs;

  /** A note in memory. Each reload creates a new object. */
  static final class Text {
    final Map<String, Long> edits;
    boolean removed;

    private Text(Map<String, Long> edits) {
      this.edits = edits;
    }
  }

  SimulatedZeppelin(SimulatedTree list, PathLocks paths, long waitMillis) {
    this.list = list;
    this.paths = paths;
    this.waitMillis = waitMillis;
  }

  void use(ClusterTree clusterTree, OpenNotes notes, RunCoordinator coordinator) {
    runs = coordinator;
    tree = clusterTree;
    openNotes = notes;
    steps = new TreeSteps(tree, list, openNotes);
  }

  /** Executes a user's call on the server that owns the note. */
  RestAnswer handle(RestCall call) {
    try {
      openNotes.owners().requireOwned(call.getNoteId());
      handle(call.getNoteId(), call);
      return answer(OK, "");
    } catch (IOException e) {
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
      case MOVE:
        String[] target = call.getPath().split("/");
        steps.moveNote(noteId, target[0], target[1]);
        break;
      default:
        text(noteId).removed = true;
        steps.removeNote(noteId);
    }
  }

  private static RestAnswer answer(int status, String text) {
    return new RestAnswer(status, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  Text text(String noteId) throws IOException {
    synchronized (memory) {
      Text text = memory.get(noteId);
      if (text == null) {
        throw new IOException("No such note " + noteId);
      }
      return text;
    }
  }

  void save(String noteId, Text text) throws IOException {
    if (tree.changing()) {
      paths.enter(noteId);
    } else if (!paths.enter(noteId, waitMillis)) {
      throw new IOException("The folder of the note is being moved");
    }
    try {
      write(noteId, text);
    } finally {
      paths.exit(noteId);
    }
  }

  /** Writes one note at a time, like Zeppelin's storage. */
  private synchronized void write(String noteId, Text text) throws IOException {
    Path file = SimulatedTree.file(noteId, list.path(noteId));
    openNotes
        .writer()
        .write(
            noteId,
            SimulatedTree.ROOT,
            file,
            () -> {
              if (text.removed) {
                throw new IOException("The note was reloaded or removed");
              }
              return encode(text.edits);
            });
  }

  static byte[] encode(Map<String, Long> edits) {
    StringBuilder text = new StringBuilder();
    edits.forEach((user, number) -> text.append(user).append('=').append(number).append('\n'));
    return text.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  static Map<String, Long> decode(byte[] content) {
    Map<String, Long> edits = new TreeMap<>();
    for (String line : new String(content, StandardCharsets.ISO_8859_1).split("\n")) {
      int equals = line.indexOf('=');
      if (equals > 0) {
        edits.put(line.substring(0, equals), Long.parseLong(line.substring(equals + 1)));
      }
    }
    return edits;
  }

  TreeSteps steps() {
    return steps;
  }

  @Override
  public boolean exists(String noteId) {
    return listed(noteId);
  }

  @Override
  public boolean listed(String noteId) {
    return list.has(noteId);
  }

  @Override
  public void followed(long index) {
    tree.follower().followed(index);
  }

  @Override
  public void reload(String noteId, long index) throws IOException {
    tree.follower().claimed(noteId, index);
    try {
      reload(noteId);
    } catch (IOException e) {
      if (!paths.enter(noteId, waitMillis)) {
        throw e;
      }
      paths.exit(noteId);
      reload(noteId);
    }
  }

  private void reload(String noteId) throws IOException {
    synchronized (memory) {
      Text old = memory.remove(noteId);
      if (old != null) {
        old.removed = true;
      }
    }
    Text text = new Text(decode(Files.readAllBytes(SimulatedTree.file(noteId, list.path(noteId)))));
    synchronized (memory) {
      memory.put(noteId, text);
    }
  }

@Override
public boolean readUnowned(String noteId) { return false; }

@Override
public void forget(String noteId) {}

@Override
public long bytes(String noteId) { return 1; }

  @Override
  public void place(String noteId) {}

  @Override
  public void recover(String noteId) {
    runs.resume(noteId);
  }

  @Override
  public boolean leftRunning(String noteId) {
    return false;
  }

  @Override
  public void save(String noteId) throws IOException {
    save(noteId, text(noteId));
  }

  @Override
  public boolean idle(String noteId) {
    return !runs.drives(noteId);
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
