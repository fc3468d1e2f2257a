// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.outside.Moment;
import org.apache.zeppelin.clustering.storage.transfer.FieldFilter;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;

/**
 * The first field of each file that the cluster writes: the {@link Moment} of the text, and a hash
 * of that moment, the cluster, the file's name and the text. Zeppelin drops the field when it saves
 * the note, and any other edit, move or copy of the file breaks the hash.
 *
 * <p>If the moment has a life, two words for other clusters follow: the renewal of the owner's
 * mark, which orders the files of successive clusters, and a hash of the text without cluster and
 * path. Pure functions.
 */
public final class Stamp {

  public static final String FIELD = "clusterCopy";
  private static final int HASH_CHARS = 32;

  /** The name of the file overrides the first three. MongoDB's plugin adds the next three. */
  private static final Set<String> IGNORED =
      Set.of("id", "name", "path", "_id", "pId", "isDir", "clusterJobs", FIELD);

  private static final String RECEIPTS = "clusterReceipts";

  /** Empty if the text is no JSON object. */
  private final Optional<String> digest;

  private final String value;

  private final String id;

  private Stamp(Optional<String> digest, String value, String id) {
    this.id = id;
    this.digest = digest;
    this.value = value;
  }

  /** Is equal for two texts of a note that differ only in their layout, name or stamp. */
  public static String digest(String text) {
    return of(text).digest.orElseGet(() -> hash(text));
  }

  /** The same for a stored text. */
  public static String digest(byte[] text) throws IOException {
    return of(new InputStreamReader(new ByteArrayInputStream(text), UTF_8))
        .digest
        .orElseThrow(() -> new IOException("the text of the note is damaged"));
  }

  /** Returns the content of the file for a stored text. It is ASCII, so any encoding fits. */
  static String stamped(
      String cluster, Moment moment, long renewal, String noteId, String place, byte[] text)
      throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream(text.length);
    FieldFilter.without(
            List.of(FieldFilter.JOBS, FieldFilter.RECEIPTS),
            out -> out.write(NoteFiles.ascii(text)))
        .writeTo(file);
    String digest = digest(file.toByteArray());
    String value = value(cluster, moment, noteId, place, digest);
    if (moment.hasLife()) {
      value += " " + renewal + " " + textHash(noteId, digest);
    }
    return file.toString(UTF_8).replaceFirst("\\{", "{\n  \"" + FIELD + "\": \"" + value + "\",");
  }

  /**
   * The id of the note that any cluster has written to this file, also if the file was changed or
   * renamed since. That note has had permissions. Empty without a stamp.
   */
  public static Optional<String> noteOf(String text) {
    Stamp stamp = of(text);
    return stamp.value.isEmpty() ? Optional.empty() : Optional.of(stamp.id);
  }

  /** Whether this value of {@link #FIELD} names a moment that the cluster has passed. */
  public static boolean isOfLineage(String value, MetadataView view) {
    return Moment.parse(value.split(" ", 2)[0])
        .filter(moment -> moment.hasLife() && moment.seenFrom(view).isOurs())
        .isPresent();
  }

  /** Whether a file of any size has a stamp. Inside a text, the quotes would be escaped. */
  public static boolean isIn(Streamed file) throws IOException {
    return file.contains(('"' + FIELD + '"').getBytes(UTF_8));
  }

  /** The renewal in a file, without a check of the hash; 0 if it has none. */
  static long renewal(String text) {
    return Objects.requireNonNullElse(Longs.tryParse(of(text).word(2)), 0L);
  }

  private String word(int position) {
    return Iterables.get(Splitter.on(' ').split(value), position, "");
  }

  static boolean isJson(String text) {
    return of(text).digest.isPresent();
  }

  /** The moment in a file, without a check of the hash. */
  static Optional<Moment> moment(String text) {
    return of(text).moment();
  }

  private Optional<Moment> moment() {
    return Moment.parse(word(0));
  }

  /** Says who has written a file, as seen from a state of the cluster. */
  static CopyRule.File examine(
      String cluster, MetadataView view, String noteId, String place, String text) {
    Stamp stamp = of(text);
    if (stamp.digest.isEmpty()) {
      CopyRule.Origin origin = text.isBlank() ? CopyRule.Origin.EMPTY : CopyRule.Origin.OUTSIDE;
      return new CopyRule.File(place, hash(text), origin);
    }
    String digest = stamp.digest.get();
    CopyRule.Origin origin =
        stamp
            .moment()
            .map(
                moment ->
                    stamp.origin(
                        value(cluster, moment, noteId, place, digest),
                        noteId,
                        moment.seenFrom(view)))
            .orElse(CopyRule.Origin.OUTSIDE);
    return new CopyRule.File(place, digest, origin);
  }

  private CopyRule.Origin origin(String ownValue, String noteId, Moment.Relation relation) {
    if (!value.startsWith(ownValue)) {
      boolean unedited = word(3).equals(textHash(noteId, digest.orElseThrow()));
      return unedited && !relation.isOurs()
          ? CopyRule.Origin.OTHER_LINEAGE
          : CopyRule.Origin.OUTSIDE;
    }
    if (relation.isOurs()) {
      return CopyRule.Origin.OURS;
    }
    return relation == Moment.Relation.LATER
        ? CopyRule.Origin.NEWER
        : CopyRule.Origin.OTHER_LINEAGE;
  }

  private static String value(
      String cluster, Moment moment, String noteId, String place, String digest) {
    return moment + " " + hash(String.join("\n", cluster, "" + moment, noteId, digest, place));
  }

  private static String textHash(String noteId, String digest) {
    return hash(noteId + "\n" + digest);
  }

  static String hash(String text) {
    return Hashing.sha256().hashUnencodedChars(text).toString().substring(0, HASH_CHARS);
  }

  private static Stamp of(String text) {
    return of(new StringReader(text));
  }

  private static Stamp of(Reader text) {
    Hasher hash = Hashing.sha256().newHasher();
    String value = "";
    String id = "";
    try (JsonReader json = new JsonReader(text)) {
      // As in Zeppelin.
      json.setLenient(true);
      json.beginObject();
      while (json.hasNext()) {
        String name = json.nextName();
        if (name.equals(FIELD) && value.isEmpty() && json.peek() == JsonToken.STRING) {
          value = json.nextString();
        } else if (name.equals("id") && json.peek() == JsonToken.STRING) {
          id = json.nextString();
        } else if (IGNORED.contains(name)) {
          json.skipValue();
        } else {
          add(hash, name);
          addValue(hash, json, name.equals("info"));
        }
      }
      json.endObject();
      if (json.peek() == JsonToken.END_DOCUMENT) {
        return new Stamp(Optional.of(hash.hash().toString().substring(0, HASH_CHARS)), value, id);
      }
    } catch (IOException | IllegalStateException | NumberFormatException e) {
      // Each of them means that the text is damaged.
    }
    return new Stamp(Optional.empty(), "", "");
  }

  /** Without recursion, because a file can nest to any depth. */
  private static void addValue(Hasher hash, JsonReader json, boolean info) throws IOException {
    int depth = 0;
    do {
      JsonToken token = json.peek();
      String text = next(json, token);
      if (info && token == JsonToken.NAME && text.equals(RECEIPTS)) {
        json.skipValue();
        continue;
      }
      add(hash.putUnencodedChars(token.name()), text);
      depth += token == JsonToken.BEGIN_ARRAY || token == JsonToken.BEGIN_OBJECT ? 1 : 0;
      depth -= token == JsonToken.END_ARRAY || token == JsonToken.END_OBJECT ? 1 : 0;
    } while (depth > 0);
  }

  private static String next(JsonReader json, JsonToken token) throws IOException {
    switch (token) {
      case BEGIN_ARRAY:
        json.beginArray();
        return "";
      case END_ARRAY:
        json.endArray();
        return "";
      case BEGIN_OBJECT:
        json.beginObject();
        return "";
      case END_OBJECT:
        json.endObject();
        return "";
      case NULL:
        json.nextNull();
        return "";
      case NAME:
        return json.nextName();
      case BOOLEAN:
        return String.valueOf(json.nextBoolean());
      default:
        return json.nextString();
    }
  }

  private static void add(Hasher hash, String text) {
    hash.putInt(text.length()).putUnencodedChars(text);
  }
}
