// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.content.Pointers;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;

/**
 * The newest whole state of a note whose last text has a segment that is on no disk. It comes from
 * the plain copy, from a revision, or from the segments of an earlier save. Immutable.
 */
public final class NoteSalvage {

  private static final Comparator<SegmentPointer> ORDER =
      Comparator.comparingLong(SegmentPointer::getClaim)
          .thenComparingLong(SegmentPointer::getNumber);

  private final Optional<byte[]> text;
  private final long millis;
  private final Row<ContentEntry> content;

  private NoteSalvage(Optional<byte[]> text, long millis, Row<ContentEntry> content) {
    this.text = text;
    this.millis = millis;
    this.content = content;
  }

  /**
   * Returns whether a read has failed for good. The servers also delete the segments of a text that
   * was replaced.
   *
   * @param content the pointer that was read
   */
  public static boolean isLost(NoteSource source, Row<ContentEntry> content, IOException failure)
      throws IOException {
    return source.isLost(failure)
        && source.latest().version(Schema.CONTENTS, content.id()) == content.version();
  }

  /**
   * @param content the pointer to the lost text
   * @throws IOException if a server that does not answer can have a newer state
   */
  public static NoteSalvage of(NoteSource source, String noteId, Row<ContentEntry> content)
      throws IOException {
    ContentEntry pointer = content.value();
    List<StoredRevision> revisions =
        pointer.isSetRevisions()
            ? whole(source, noteId, pointer.getRevisions())
                .map(Pointers::revisions)
                .orElse(List.of())
            : List.of();
    List<SegmentPointer> states = new ArrayList<>();
    revisions.forEach(revision -> states.add(revision.getNote()));
    source.segments(noteId).forEach(segment -> states.add(Pointers.to(segment)));
    // Later segments were never committed.
    states.removeIf(state -> ORDER.compare(state, pointer.getNote()) >= 0);
    states.sort(ORDER.reversed());
    Optional<NoteSalvage> copy = plainCopy(source, noteId, content);
    for (SegmentPointer state : states) {
      Optional<byte[]> text = whole(source, noteId, state).filter(NoteSalvage::isNote);
      if (text.isPresent()) {
        // Only revisions have a time. A later save has at least this one.
        long millis =
            revisions.stream()
                .filter(revision -> ORDER.compare(revision.getNote(), state) <= 0)
                .mapToLong(StoredRevision::getTimeMillis)
                .max()
                .orElse(0);
        long before = Math.min(millis, content.modifiedMillis() - 1);
        return copy.filter(file -> file.millis >= before)
            .orElse(new NoteSalvage(text, before, content));
      }
    }
    return copy.orElse(new NoteSalvage(Optional.empty(), 0, content));
  }

  private static Optional<byte[]> whole(NoteSource source, String noteId, SegmentPointer state)
      throws IOException {
    try {
      return Optional.of(source.read(noteId, state));
    } catch (IOException e) {
      if (source.isLost(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static Optional<NoteSalvage> plainCopy(
      NoteSource source, String noteId, Row<ContentEntry> content) throws IOException {
    Optional<Path> directory = source.plainCopy();
    String store = source.latest().value(Schema.NOTE_STORE).orElseThrow().getId();
    if (directory.isPresent() && ExportDirectory.isCopyOf(directory.get(), store)) {
      for (Map.Entry<String, Path> file : NoteFiles.notes(directory.get()).entrySet()) {
        if (NoteFiles.noteId(file.getKey()).equals(noteId)) {
          long millis = Files.getLastModifiedTime(file.getValue()).toMillis();
          return Optional.of(Files.readAllBytes(file.getValue()))
              .filter(NoteSalvage::isNote)
              .map(text -> new NoteSalvage(Optional.of(text), millis, content));
        }
      }
    }
    return Optional.empty();
  }

  /** The list of revisions is in the same kind of segment. */
  private static boolean isNote(byte[] text) {
    try {
      return parse(text) != null;
    } catch (JsonParseException e) {
      return false;
    }
  }

  private static JsonObject parse(byte[] text) {
    return new Gson().fromJson(new String(text, UTF_8), JsonObject.class);
  }

  /** Empty if no state is whole. */
  Optional<byte[]> text() {
    return text;
  }

  /** The state has all edits up to this time; 0 if that is unknown. */
  long millis() {
    return millis;
  }

  /** True if the plain copy has the last text. */
  boolean isLatest() {
    return millis >= content.modifiedMillis();
  }

  /** Says since when edits can be missing, as a clause. */
  static String loss(long millis) {
    return millis == 0
        ? "its last edits can be missing"
        : "edits after " + Instant.ofEpochMilli(millis) + " can be missing";
  }

  /**
   * Returns the JSON for users. Unless nothing is missing, the first paragraph explains the loss.
   */
  public byte[] withNotice(String noteId, String path) {
    if (isLatest()) {
      return text.orElseThrow();
    }
    JsonObject note = text.map(NoteSalvage::parse).orElseGet(JsonObject::new);
    note.addProperty("id", noteId);
    note.addProperty("name", path.substring(path.lastIndexOf('/') + 1));
    String notice =
        "%md A part of this note was lost on the disks of all servers. "
            + (text.isPresent()
                ? "This is its newest whole state: " + loss(millis)
                : "No earlier state is left")
            + ". Ask your administrator whether a backup has more. You can remove this paragraph.";
    JsonArray paragraphs = new JsonArray();
    paragraphs.add(
        new Gson()
            .toJsonTree(
                Map.of(
                    "id",
                    "paragraph_lost_" + content.version(),
                    "title",
                    "A part of this note was lost",
                    "text",
                    notice,
                    "status",
                    "READY",
                    "config",
                    Map.of("title", true, "enabled", false),
                    "settings",
                    Map.of("params", Map.of(), "forms", Map.of()))));
    if (note.has("paragraphs") && note.get("paragraphs").isJsonArray()) {
      paragraphs.addAll(note.getAsJsonArray("paragraphs"));
    }
    note.add("paragraphs", paragraphs);
    return note.toString().getBytes(UTF_8);
  }
}
