// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.common.collect.MapMaker;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;

/**
 * The size of JSON that is not written. Zeppelin needs the JSON of a note as bytes and as a string,
 * so the larger form counts. Immutable.
 */
@TouchesZeppelin("be the storage of notes")
public final class NoteSize {

  public static final NoteSize ZERO = new NoteSize(0, 0, 0);

  private static final Gson GSON = new Gson();
  private static final int LONG_CHARS = 1024;

  /** The sizes of long strings, by identity. Most results stay while one paragraph runs. */
  private static final Map<String, NoteSize> KNOWN = new MapMaker().weakKeys().makeMap();

  private final long utf8;
  private final long chars;

  /** Characters beyond Latin-1. With one of them, a string takes two bytes for each character. */
  private final long wide;

  private NoteSize(long utf8, long chars, long wide) {
    this.utf8 = utf8;
    this.chars = chars;
    this.wide = wide;
  }

  /** A note as it is stored, with its personal copies. */
  public static NoteSize of(Note note) {
    Optional<Gson> gson = NoteBytes.gson(note);
    try {
      if (gson.isEmpty()) {
        Counter counter = new Counter();
        note.toJson().chars().forEach(counter::write);
        return counter.size();
      }
      Optional<JsonElement> extended = PersonalCopies.stored(note, gson.get());
      return measure(gson.get(), extended.isPresent() ? extended.get() : note);
    } catch (ConcurrentModificationException e) {
      // Zeppelin changes the maps of a note without a lock.
      return of(note);
    }
  }

  /**
   * @param result null for none
   */
  public static NoteSize of(InterpreterResult result) {
    return result == null ? ZERO : measure(GSON, result);
  }

  private static NoteSize measure(Gson gson, Object value) {
    Counter counter = new Counter();
    JsonWriter writer =
        new JsonWriter(counter) {
          @Override
          public JsonWriter value(String text) throws IOException {
            if (text == null || text.length() < LONG_CHARS) {
              return super.value(text);
            }
            counter.known = counter.known.plus(KNOWN.computeIfAbsent(text, NoteSize::ofString));
            return jsonValue("");
          }
        };
    writer.setIndent("  ");
    gson.toJson(value, value.getClass(), writer);
    return counter.size();
  }

  private static NoteSize ofString(String text) {
    Counter counter = new Counter();
    GSON.toJson(text, counter);
    return counter.size();
  }

  public NoteSize plus(NoteSize other) {
    return new NoteSize(utf8 + other.utf8, chars + other.chars, wide + other.wide);
  }

  public NoteSize minus(NoteSize part) {
    return new NoteSize(utf8 - part.utf8, chars - part.chars, wide - part.wide);
  }

  /** The length in a storage. */
  public long storedBytes() {
    return utf8;
  }

  public long bytes() {
    return Math.max(utf8, wide > 0 ? Character.BYTES * chars : chars);
  }

  private static final class Counter extends Writer {
    private NoteSize known = ZERO;
    private long utf8;
    private long chars;
    private long wide;

    private NoteSize size() {
      return known.plus(new NoteSize(utf8, chars, wide));
    }

    @Override
    public void write(int c) {
      chars++;
      utf8++;
      if (c >= 0x80) {
        utf8 += c < 0x800 || Character.isSurrogate((char) c) ? 1 : 2;
        wide += c > 0xff ? 1 : 0;
      }
    }

    @Override
    public void write(String text, int offset, int length) {
      for (int i = offset; i < offset + length; i++) {
        write(text.charAt(i));
      }
    }

    @Override
    public void write(char[] text, int offset, int length) {
      write(new String(text, offset, length), 0, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
