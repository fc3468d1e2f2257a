// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Bytes;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.Note;

/**
 * Serializes a note for a save, with only one array of its size. {@code Note.toJson().getBytes()}
 * allocates a doubling buffer, a string and the bytes. Each needs contiguous heap, and twice as
 * much or more if the note has one character beyond Latin-1. Any thread may call.
 *
 * <p>Most of a large note is results, which seldom change. The bytes of a long string are reused if
 * a later save or {@linkplain NoteAnswers answer} meets the same object. Strings are immutable, so
 * no change can be missed, and nobody gets a text that the serialized object lacks.
 */
@TouchesZeppelin("be the storage of notes")
public final class NoteBytes {

  /** Up to 0.11. Without these fields, a save needs more memory and has no personal copies. */
  private static final Optional<Field> GSON = field(Note.class, "GSON");

  /** Since 0.12. */
  private static final Optional<Field> PARSER = field(Note.class, "noteParser");

  /** For a shorter string, the entry would cost more than it saves. */
  private static final int LONG_CHARS = 1024;

  /** Long strings as HTML-safe JSON in UTF-8. Weak keys are compared by identity. */
  private static final Cache<String, List<byte[]>> WRITTEN =
      CacheBuilder.newBuilder()
          .weakKeys()
          .softValues()
          .concurrencyLevel(1)
          .maximumWeight(Runtime.getRuntime().maxMemory() / 32)
          .<String, List<byte[]>>weigher(
              (text, pieces) -> pieces.stream().mapToInt(piece -> piece.length).sum())
          .build();

  private NoteBytes() {}

  /**
   * Returns {@code note.toJson().getBytes(charset)}, with the {@link PersonalCopies} and {@link
   * StoredJobs}.
   */
  public static byte[] of(Note note, Charset charset) throws IOException {
    return of(note, charset, () -> null);
  }

  /**
   * As {@link #of(Note, Charset)}, for a note that requests can change meanwhile.
   *
   * @param marks what the text must agree with; the conversion is repeated if this changes
   */
  public static byte[] of(Note note, Charset charset, Supplier<?> marks) throws IOException {
    return of(note, charset, marks, ClusterHooks.cluster());
  }

  /**
   * @param cluster null if there is none
   */
  static byte[] of(Note note, Charset charset, Supplier<?> marks, Cluster cluster)
      throws IOException {
    List<byte[]> pieces;
    // As the hook in Note.toJson: no page may be halfway through a change.
    Runnable end = cluster == null ? () -> {} : cluster.notes().serializes(note);
    try {
      // This ends: pages are excluded, and a request that has changed the note waits for its save.
      Object before;
      do {
        before = marks.get();
        pieces = pieces(note, charset);
      } while (!Objects.equals(before, marks.get()));
    } finally {
      end.run();
    }
    return Bytes.concat(pieces.toArray(new byte[0][]));
  }

  private static List<byte[]> pieces(Note note, Charset charset) throws IOException {
    Optional<Gson> gson = gson(note);
    if (gson.isEmpty()) {
      return List.of(note.toJson().getBytes(charset));
    }
    Optional<JsonElement> extended = StoredJobs.stored(note, gson.get());
    return pieces(gson.get(), extended.isPresent() ? extended.get() : note, charset);
  }

  /** Returns {@code gson.toJson(value).getBytes(charset)} in pieces of whole characters. */
  static List<byte[]> pieces(Gson gson, Object value, Charset charset) throws IOException {
    Pieces pieces = new Pieces();
    try (JsonWriter writer = new ReusingWriter(pieces, charset)) {
      // Gson configures a given writer, except for its indent.
      writer.setIndent(gson.toJson(new int[1]).contains("\n") ? "  " : "");
      gson.toJson(value, value.getClass(), writer);
    }
    return pieces.all;
  }

  /** Empty for a subclass, which can have another {@code toJson}. */
  static Optional<Gson> gson(Note note) {
    return read(PARSER, note)
        .flatMap(parser -> read(field(parser.getClass(), "gson"), parser))
        .or(() -> read(GSON, note))
        .filter(found -> found instanceof Gson && note.getClass() == Note.class)
        .map(Gson.class::cast);
  }

  private static Optional<Field> field(Class<?> type, String name) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> field.getName().equals(name) && field.trySetAccessible())
        .findAny();
  }

  private static Optional<Object> read(Optional<Field> field, Object target) {
    try {
      return field.isEmpty() ? Optional.empty() : Optional.ofNullable(field.get().get(target));
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Cannot read " + field.get(), e);
    }
  }

  private static final class ReusingWriter extends JsonWriter {
    private final List<byte[]> written;

    /** In other charsets, the bytes of a character can depend on those before it. */
    private final boolean utf8;

    ReusingWriter(Pieces pieces, Charset charset) {
      super(new BufferedWriter(new OutputStreamWriter(pieces, charset)));
      this.written = pieces.all;
      this.utf8 = charset.equals(StandardCharsets.UTF_8);
    }

    @Override
    public JsonWriter value(String text) throws IOException {
      if (text == null || text.length() < LONG_CHARS || !utf8 || !isHtmlSafe()) {
        return super.value(text);
      }
      List<byte[]> bytes = WRITTEN.getIfPresent(text);
      if (bytes == null) {
        bytes = encode(text);
        WRITTEN.put(text, bytes);
      }
      // Writes all that precedes the value: comma, indent and name.
      jsonValue("").flush();
      written.addAll(bytes);
      return this;
    }

    private List<byte[]> encode(String text) throws IOException {
      Pieces pieces = new Pieces();
      try (JsonWriter alone =
          new JsonWriter(
              new BufferedWriter(new OutputStreamWriter(pieces, StandardCharsets.UTF_8)))) {
        alone.setHtmlSafe(true);
        alone.value(text);
      }
      return pieces.all;
    }
  }

  /** Small arrays, which the garbage collector can move. */
  private static final class Pieces extends OutputStream {
    private final List<byte[]> all = new ArrayList<>();

    @Override
    public void write(int one) {
      all.add(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      all.add(Arrays.copyOfRange(bytes, offset, offset + length));
    }
  }
}
