// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.VersionKind;
import org.apache.zeppelin.clustering.outside.Moment;

/**
 * The text of a note that its owner could not save before a stop, and the rules by which it becomes
 * a version. Its file is the JSON of the note, with one more field in the first line.
 *
 * <p>The text never replaces the note, because users can have changed that since. It is deleted
 * after a removal or a purge. After a change of the permissions, it is only for those who could
 * read the note at the stop, and still can. After a restore or a rollback of the cluster, it stays
 * in its file.
 */
public final class UnsavedText {
  private static final Gson GSON = new Gson();
  private static final String BEGIN = "{\"clusterUnsaved\":";
  private static final String END = ",\n";

  /** Zeppelin and the cluster change these without a user. */
  private static final List<String> FILLED_IN = List.of("name", "path", "version", "info");

  private final Stop stop;
  private final byte[] text;

  /** What the server had at its stop. The names of the fields are stored. */
  private static final class Stop {
    private String id;
    private String server;
    private String moment;
    private List<String> readers;
    private Set<String> owners;
  }

  private UnsavedText(Stop stop, byte[] text) {
    this.stop = stop;
    this.text = text;
  }

  /**
   * @param view a state in which the server owns the note
   */
  static UnsavedText of(MetadataView view, String server, String noteId, byte[] text) {
    Stop stop = new Stop();
    stop.id = NoteRevisions.newId();
    stop.server = server;
    stop.moment = Moment.of(view).toString();
    stop.readers = VersionReaders.of(permission(view, noteId));
    stop.owners = new TreeSet<>(permission(view, noteId).getOwners());
    return new UnsavedText(stop, text);
  }

  private static PermissionEntry permission(MetadataView view, String noteId) {
    return view.value(Schema.PERMISSIONS, noteId)
        .orElseGet(() -> new PermissionEntry(List.of(), List.of(), List.of(), List.of()));
  }

  /** Reads a result of {@link #toFile}. */
  public static UnsavedText parse(byte[] file) throws IOException {
    int end = Bytes.indexOf(file, END.getBytes(UTF_8));
    String line = new String(file, 0, Math.max(0, end), UTF_8);
    try {
      Stop stop =
          line.startsWith(BEGIN) ? GSON.fromJson(line.substring(BEGIN.length()), Stop.class) : null;
      if (stop == null || Moment.parse(String.valueOf(stop.moment)).isEmpty()) {
        throw new IOException("the first line of the file is damaged");
      }
      byte[] text = Arrays.copyOfRange(file, end + END.length() - 1, file.length);
      text[0] = '{';
      return new UnsavedText(stop, text);
    } catch (JsonParseException e) {
      throw new IOException("the first line of the file is damaged", e);
    }
  }

  byte[] toFile() {
    byte[] line = (BEGIN + GSON.toJson(stop) + END).getBytes(UTF_8);
    byte[] file = Arrays.copyOf(line, line.length + text.length - 1);
    System.arraycopy(text, 1, file, line.length, text.length - 1);
    return file;
  }

  /** That of its version. */
  String id() {
    return stop.id;
  }

  /** The caller must not change the bytes. */
  byte[] text() {
    return text;
  }

  /** False after a restore or a rollback: the state then says nothing about this text. */
  boolean isOfLineage(MetadataView latest) {
    return moment().seenFrom(latest).isOurs();
  }

  /** Whether the note was removed, or its history purged, after the stop. */
  boolean isDeleted(MetadataView latest, String noteId) {
    long index = moment().index();
    return latest.row(Schema.CONTENTS, noteId).filter(row -> row.epoch() <= index).isEmpty()
        || latest.version(Schema.PURGED_NOTES, noteId) > index;
  }

  private Moment moment() {
    return Moment.parse(stop.moment).orElseThrow();
  }

  /** Returns its version, without the time and the text. */
  StoredRevision describe(MetadataView latest, String noteId) {
    StoredRevision version =
        new StoredRevision()
            .setId(stop.id)
            .setKind(VersionKind.LOSS)
            .setMessage("Unsaved changes from the stop of " + stop.server)
            .setReaders(stop.readers);
    // The note can have had no owners meanwhile.
    return stop.owners.equals(Set.copyOf(permission(latest, noteId).getOwners()))
        ? version
        : version.setSealed(true);
  }

  /** True if it is certain that the saved text lacks nothing of this one. */
  boolean isIn(HeapRoom.Load<byte[]> saved) {
    HeapRoom.Load<Boolean> same =
        () -> {
          byte[] other = saved.run();
          return Arrays.equals(text, other) || content(text).equals(content(other));
        };
    try {
      return HeapRoom.OWN.withoutWaiting(() -> HeapRoom.OWN.load(2L * text.length, same));
    } catch (IOException | JsonParseException | IllegalStateException | OutOfMemoryError e) {
      return false;
    }
  }

  private static JsonObject content(byte[] json) {
    JsonObject note =
        JsonParser.parseReader(new InputStreamReader(new ByteArrayInputStream(json), UTF_8))
            .getAsJsonObject();
    FILLED_IN.forEach(note::remove);
    if (note.get("config") instanceof JsonObject) {
      note.getAsJsonObject("config").remove("isZeppelinNotebookCronEnable");
    }
    return note;
  }
}
