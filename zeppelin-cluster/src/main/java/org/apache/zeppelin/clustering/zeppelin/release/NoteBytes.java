// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.common.primitives.Bytes;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.Note;

/**
 * Serializes a note for a save, with only one array of its size. {@code Note.toJson().getBytes()}
 * allocates a doubling buffer, a string and the bytes. Each needs contiguous heap, and twice as
 * much or more if the note has one character beyond Latin-1. Any thread may call.
 */
@TouchesZeppelin("be the storage of notes")
public final class NoteBytes {

  /** Up to 0.11. Without these fields, a save needs more memory and has no personal copies. */
  private static final Optional<Field> GSON = field(Note.class, "GSON");

  /** Since 0.12. */
  private static final Optional<Field> PARSER = field(Note.class, "noteParser");

  private NoteBytes() {}

  /**
   * Returns {@code note.toJson().getBytes(charset)}, with the {@link PersonalCopies} and {@link
   * StoredJobs}.
   */
  public static byte[] of(Note note, Charset charset) throws IOException {
    return of(note, charset, ClusterHooks.cluster());
  }

  /**
   * @param cluster null if there is none
   */
  static byte[] of(Note note, Charset charset, Cluster cluster) throws IOException {
    Optional<Gson> gson = gson(note);
    if (gson.isEmpty()) {
      return note.toJson().getBytes(charset);
    }
    Pieces pieces = new Pieces();
    // As the hook in Note.toJson: no page may be halfway through a change.
    Runnable end = cluster == null ? () -> {} : cluster.notes().serializes(note);
    try (Writer writer = new BufferedWriter(new OutputStreamWriter(pieces, charset))) {
      Optional<JsonElement> extended = StoredJobs.stored(note, gson.get());
      if (extended.isPresent()) {
        gson.get().toJson(extended.get(), writer);
      } else {
        gson.get().toJson(note, writer);
      }
    } finally {
      end.run();
    }
    return Bytes.concat(pieces.all.toArray(new byte[0][]));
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
