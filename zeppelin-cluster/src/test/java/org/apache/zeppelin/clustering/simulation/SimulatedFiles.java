// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.clustering.notes.tree.FileStore;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/** The directory that all servers share, used as {@code RepoFiles} uses it. */
final class SimulatedFiles implements FileStore {

  static final Path ROOT = Path.of("/notes");
  private static final String SUFFIX = ".zpln";

  private final StorageFence fence;

  SimulatedFiles(StorageFence fence) {
    this.fence = fence;
  }

  /** Returns the file of a note with this path. */
  static Path file(String noteId, String path) {
    return ROOT.resolve(path.substring(1) + "_" + noteId + SUFFIX);
  }

  static boolean isNote(Path file) {
    return file.toString().endsWith(SUFFIX);
  }

  static String noteId(Path file) {
    String name = file.getFileName().toString();
    return name.substring(name.lastIndexOf('_') + 1, name.length() - SUFFIX.length());
  }

  static String path(Path file) {
    String path = "/" + ROOT.relativize(file);
    return path.substring(0, path.lastIndexOf('_'));
  }

  @Override
  public Map<String, String> list() {
    Map<String, String> found = new TreeMap<>();
    list(ROOT, found);
    return found;
  }

  private static void list(Path directory, Map<String, String> found) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        if (isNote(entry)) {
          found.put(noteId(entry), path(entry));
        } else if (!entry.endsWith(StorageFence.DIRECTORY)) {
          list(entry, found);
        }
      }
    } catch (IOException e) {
      Trace.say("removed during the listing: " + directory);
    }
  }

  @Override
  public Set<String> ids() throws IOException {
    return list().keySet();
  }

  @Override
  public boolean exists(String noteId, String path) {
    return Files.exists(file(noteId, path));
  }

  @Override
  public void requireName(String noteId, String path) {}

  @Override
  public boolean areFenced() {
    return true;
  }

  @Override
  public boolean move(String session, Move move) throws IOException {
    fence.require(session);
    String noteId = move.noteId();
    for (String place : move.from()) {
      if (exists(noteId, place)) {
        fence.move(session, ROOT, file(noteId, place), move.to().map(to -> file(noteId, to)));
      }
    }
    return true;
  }

  @Override
  public void record(List<Move> moves) {}
}
