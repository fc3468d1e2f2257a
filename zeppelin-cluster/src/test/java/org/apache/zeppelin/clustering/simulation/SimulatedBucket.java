// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeBasedTable;
import com.google.common.collect.TreeMultimap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.storage.remote.RemoteFiles;

/**
 * A remote storage whose calls are slow, fail, arrive late or stop halfway, and in which another
 * program writes. Each text has a word that must not get lost.
 */
final class SimulatedBucket implements RemoteFiles {

  private static final Pattern WORD = Pattern.compile("(outside|n)\\d+;");
  private static final int CALL_NANOS = 100_000_000;
  private static final int LATE_SECONDS = 20;

  /** For the machine of each server, the words that its history of the cluster has stored. */
  final Map<Machine, Set<String>> taken = new HashMap<>();

  /** The notes whose last write has arrived again after their removal. */
  final Set<String> repeated = new TreeSet<>();

  boolean faulty;

  private final Scheduler scheduler = Scheduler.current();

  /** The texts by note id and place. */
  private final TreeBasedTable<String, String, String> files = TreeBasedTable.create();

  /** The last write for each note, which a proxy or a paused server can deliver again. */
  private final Map<String, Runnable> lastWrites = new TreeMap<>();

  /** When a file was written, and when a thread has last read one. */
  private final Map<String, Long> written = new HashMap<>();

  private final Map<List<?>, Long> read = new HashMap<>();
  private long time;
  private int pending;

  static String note(String text) {
    return "{\"text\":\"" + text + "\"}";
  }

  static Set<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
  }

  boolean hasLateCalls() {
    return pending > 0;
  }

  /** As a plain Zeppelin lists them: the last place of each id hides the others. */
  Map<String, String> places() {
    Map<String, String> places = new TreeMap<>();
    files.cellSet().forEach(file -> places.put(file.getRowKey(), file.getColumnKey()));
    return places;
  }

  String text(String noteId, String place) {
    return files.get(noteId, place);
  }

  /** Edits, replaces, moves, adds or deletes a file. */
  void changeOutside() {
    List<String> ids = new ArrayList<>(places().keySet());
    ids.remove(CopyMark.NOTE_ID);
    String word = "outside" + ++time + ";";
    int kind = scheduler.random(5);
    if (kind == 0 || ids.isEmpty()) {
      putOutside("O" + time, "/new" + time, note(word));
      return;
    }
    String noteId = ids.get(scheduler.random(ids.size()));
    String place = places().get(noteId);
    String text = files.remove(noteId, place);
    Trace.say("outside change " + kind + " of " + noteId + place + " " + word);
    if (kind == 1) {
      putOutside(noteId, place, text.replace("\"}", word + "\"}"));
    } else if (kind == 2) {
      putOutside(noteId, place, note(word));
    } else if (kind == 3) {
      putOutside(noteId, "/moved" + time, text);
    }
  }

  /** Lets the last write of each note that has no file any more arrive again. */
  void deliverLateFiles() {
    lastWrites.forEach(
        (noteId, write) -> {
          if (!files.containsRow(noteId) && !noteId.equals(CopyMark.NOTE_ID)) {
            scheduler.count("late file");
            repeated.add(noteId);
            write.run();
          }
        });
  }

  private void putOutside(String noteId, String place, String text) {
    files.put(noteId, place, text);
    written.put(noteId + place, ++time);
  }

  private void call() throws IOException {
    scheduler.await(() -> false, scheduler.random(CALL_NANOS));
    if (faulty && scheduler.random(10) == 0) {
      throw new IOException("The storage has failed");
    }
  }

  @Override
  public SetMultimap<String, String> list() throws IOException {
    call();
    return all();
  }

  SetMultimap<String, String> all() {
    SetMultimap<String, String> places = TreeMultimap.create();
    files.cellSet().forEach(file -> places.put(file.getRowKey(), file.getColumnKey()));
    return places;
  }

  @Override
  public Optional<String> read(String noteId, String place) throws IOException {
    call();
    read.put(List.of(Thread.currentThread(), noteId, place), ++time);
    return Optional.ofNullable(files.get(noteId, place));
  }

  @Override
  public void write(String noteId, String place, String text) throws IOException {
    change(noteId, place, Optional.of(text));
  }

  @Override
  public void remove(String noteId, String place) throws IOException {
    change(noteId, place, Optional.empty());
  }

  private void change(String noteId, String place, Optional<String> text) throws IOException {
    String former = Objects.toString(files.get(noteId, place), "");
    // No plugin has a conditional write, so nothing protects a change after the last read.
    long lastRead =
        read.getOrDefault(List.of(Thread.currentThread(), noteId, place), Long.MAX_VALUE);
    Set<String> lost = new TreeSet<>(words(former));
    lost.removeAll(taken.get(Scheduler.here()));
    if (written.getOrDefault(noteId + place, 0L) < lastRead && !lost.isEmpty()) {
      String author = lost.toString().contains("outside") ? "program" : "history";
      scheduler.broken(
          "The file " + noteId + place + " of another " + author + " is destroyed: " + former);
    }
    call();
    Runnable effect =
        () -> {
          Trace.say("file " + noteId + place + ": " + text);
          written.put(noteId + place, ++time);
          text.ifPresentOrElse(
              it -> files.put(noteId, place, it), () -> files.remove(noteId, place));
        };
    text.ifPresent(any -> lastWrites.put(noteId, effect));
    int fault = faulty ? scheduler.random(8) : -1;
    if (fault == 0) {
      scheduler.count("late write");
      pending++;
      scheduler.after(
          TimeUnit.SECONDS.toNanos(scheduler.random(LATE_SECONDS)),
          () -> {
            pending--;
            effect.run();
          });
      throw new IOException("The call has timed out");
    } else if (fault == 1) {
      // HDFS has refused the rename of a save, and the plugin ignores that.
      scheduler.count("failed move");
      files.remove(noteId, place);
    } else {
      effect.run();
    }
  }

  @Override
  public String place(String path) {
    return path;
  }

  @Override
  public String location() {
    return "bucket";
  }
}
