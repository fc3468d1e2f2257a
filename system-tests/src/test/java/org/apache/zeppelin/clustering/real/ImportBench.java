// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.figures.Samples;

/**
 * Measures how long three new servers, which keep the notes on their own disks, import the notes of
 * one of them, and how long the edit of an imported note takes meanwhile. Then checks that all
 * notes are on the list of each server, and that some have the right text on each.
 */
public final class ImportBench {

  private static final int SERVERS = 3;
  private static final int LARGE_NOTES = 3;
  private static final String LARGE_FOLDER = "/large/";
  private static final int CHARS = 2_000;
  private static final int NOTES_IN_FOLDER = 100;
  private static final int CHECKED = 100;
  private static final int LATER_EDITS = 100;
  private static final long PAUSE_MILLIS = 200;
  private static final long MAX_HOURS = 2;
  private static final String EDIT = "edit of an imported note during the import";
  private static final String AFTER = "after the import";

  private final Path dir;
  private final int notes;
  private final Report report;
  private int edits;

  /**
   * @param notes number of notes; the first three have 30 MB each
   */
  public ImportBench(Path dir, int notes, Report report) {
    this.dir = dir.resolve("cluster");
    this.notes = notes;
    this.report = report;
  }

  /** Writes the notes, starts the servers, measures, checks, and stops the servers. */
  public void run() throws Exception {
    for (int note = 0; note < notes; note++) {
      write(note);
    }
    System.err.println("Notes written: " + notes);
    Map<String, String> environment = new HashMap<>(RealCluster.USUAL_JVMS);
    environment.put("ZEPPELIN_MEM", "-Xmx1g");
    try (RealCluster cluster = Launcher.USUAL.plan(dir, SERVERS, environment).launch(SERVERS)) {
      long begin = System.nanoTime();
      String edited = cluster.await("an imported note", () -> small(cluster), id -> !id.isEmpty());
      for (int server = 1; server <= SERVERS; server++) {
        int asked = server;
        cluster.await(
            "the note on server " + server,
            () -> cluster.get(asked, "/notebook/" + edited),
            note -> true);
      }
      List<Long> during = new ArrayList<>();
      do {
        during.add(edit(cluster, edited));
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        if (System.nanoTime() - begin > TimeUnit.HOURS.toNanos(MAX_HOURS)) {
          throw new IOException(
              "Import not complete after " + MAX_HOURS + " h: see log of server 1");
        }
      } while (!isComplete(cluster));
      double seconds = ServedNote.millis(System.nanoTime() - begin) / 1_000;
      report.add("import of " + notes + " notes", "s", seconds);
      List<Long> after = new ArrayList<>();
      for (int i = 0; i < LATER_EDITS; i++) {
        after.add(edit(cluster, edited));
      }
      Samples times = samples(during);
      Samples later = samples(after);
      report.add(EDIT + ", median", "ms", times.median(), AFTER, later.median());
      report.add(EDIT + ", 99th", "ms", times.percentile(99), AFTER, later.percentile(99));
      check(cluster);
    }
  }

  private static String id(int note) {
    return String.format("2IMPORT%05d", note);
  }

  private static String text(int note) {
    return LargeNote.text(new Random(note), note < LARGE_NOTES ? LargeNote.CHARS : CHARS);
  }

  /** Writes a note with an empty paragraph, which can be edited, and one with its text. */
  private void write(int note) throws IOException {
    JsonArray paragraphs = new JsonArray();
    for (String text : new String[] {"", text(note)}) {
      JsonObject paragraph = new JsonObject();
      paragraph.addProperty("id", "paragraph_" + paragraphs.size());
      paragraph.addProperty("text", text);
      paragraphs.add(paragraph);
    }
    JsonObject content = new JsonObject();
    content.add("paragraphs", paragraphs);
    content.addProperty("name", "note-" + note);
    content.addProperty("id", id(note));
    String folder = note < LARGE_NOTES ? LARGE_FOLDER : "/folder-" + note / NOTES_IN_FOLDER + "/";
    Path file = dir.resolve("n1/notebook" + folder + "note-" + note + "_" + id(note) + ".zpln");
    Files.createDirectories(file.getParent());
    Files.writeString(file, content.toString());
  }

  /** The id of an imported note that is not large; empty if there is none yet. */
  private static String small(RealCluster cluster) throws IOException, InterruptedException {
    for (JsonElement note : cluster.get(1, "/notebook").getAsJsonArray()) {
      if (!note.getAsJsonObject().get("path").getAsString().startsWith(LARGE_FOLDER)) {
        return note.getAsJsonObject().get("id").getAsString();
      }
    }
    return "";
  }

  /** Edits the note, each time through another server. Returns the nanoseconds. */
  private long edit(RealCluster cluster, String noteId) throws IOException, InterruptedException {
    Map<String, String> body = Map.of("title", "", "text", "%md edit " + ++edits);
    long begin = System.nanoTime();
    cluster.put(edits % SERVERS + 1, "/notebook/" + noteId + "/paragraph/paragraph_0", body);
    return System.nanoTime() - begin;
  }

  private static boolean isComplete(RealCluster cluster) throws IOException, InterruptedException {
    for (int server = 1; server <= SERVERS; server++) {
      JsonObject state = cluster.server(1, server).getAsJsonObject("notes");
      if (state == null
          || !state.has("notesToImport")
          || state.get("notesToImport").getAsInt() > 0) {
        return false;
      }
    }
    return true;
  }

  private static Samples samples(List<Long> nanos) {
    return new Samples(nanos.stream().mapToLong(Long::longValue).toArray());
  }

  private void check(RealCluster cluster) throws IOException, InterruptedException {
    for (int server = 1; server <= SERVERS; server++) {
      int asked = server;
      cluster.await(
          "all notes on the list of server " + server, () -> missing(cluster, asked), Set::isEmpty);
    }
    for (int note = 0; note < notes; note++) {
      if (note < LARGE_NOTES || note % Math.max(1, notes / CHECKED) == 0) {
        checkText(cluster, note);
      }
    }
  }

  private Set<String> missing(RealCluster cluster, int server)
      throws IOException, InterruptedException {
    Set<String> missing = new TreeSet<>();
    for (int note = 0; note < notes; note++) {
      missing.add(id(note));
    }
    for (JsonElement note : cluster.get(server, "/notebook").getAsJsonArray()) {
      missing.remove(note.getAsJsonObject().get("id").getAsString());
    }
    return missing;
  }

  /** All servers return the text of the owner. So their disks are compared, too. */
  private void checkText(RealCluster cluster, int note) throws IOException, InterruptedException {
    String path = "/notebook/" + id(note) + "/paragraph/paragraph_1";
    for (int server = 1; server <= SERVERS; server++) {
      String found = cluster.get(server, path).getAsJsonObject().get("text").getAsString();
      if (!found.equals(text(note))) {
        throw new IOException("Note " + id(note) + " has a wrong text on server " + server);
      }
    }
    cluster.await(
        "note " + id(note) + " on all disks",
        () -> List.of(segments(1, note), segments(2, note), segments(3, note)),
        disks -> !disks.get(0).isEmpty() && disks.stream().distinct().count() == 1);
  }

  private Map<String, ByteBuffer> segments(int server, int note) throws IOException {
    Map<String, ByteBuffer> segments = new TreeMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(dir.resolve("n" + server + "/raft/notes/" + id(note)))) {
      for (Path file : files) {
        segments.put(file.getFileName().toString(), ByteBuffer.wrap(Files.readAllBytes(file)));
      }
    }
    return segments;
  }
}
