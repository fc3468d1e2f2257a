// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.charset.Charset;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.NoRoomException;
import org.apache.zeppelin.clustering.heap.TooLargeException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;

/**
 * Guards each step from the stored bytes of a note to its object. Any thread may call.
 *
 * <p>A load waits until twice the stored length is free. Without room, the claim fails, so that
 * another server can take the note. A note that is damaged or too large gets an owner, but no
 * object in memory, and each request tries the load again. Zeppelin's plugin for a storage such as
 * S3 reads and parses in one step, so these loads do not wait for room.
 */
@TouchesZeppelin("be the storage of notes")
public final class NoteLoads {

  private static final int LARGE_BYTES = 1 << 20;

  /** With more bytes outside ASCII than this part, escapes save no memory. */
  private static final int ESCAPED_PART = 8;

  private NoteLoads() {}

  /**
   * Runs a load when the heap has room for it. Keep the bytes in no variable: they must be garbage
   * during the parsing.
   *
   * @param bytes the length of the stored note; 0 if it is unknown
   * @throws UnloadableNoteException if the note is damaged, or too large for the heap or the stack
   */
  public static <T> T load(String noteId, long bytes, HeapRoom.Load<T> load) throws IOException {
    try {
      return HeapRoom.OWN.load(bytes, load);
    } catch (UnloadableNoteException e) {
      throw e;
    } catch (CorruptedNoteException e) {
      // Its message quotes the whole note.
      throw unloadable(noteId, e.getCause());
    } catch (TooLargeException | NoRoomException e) {
      throw new UnloadableNoteException(noteId, e.getMessage(), e instanceof TooLargeException, e);
    } catch (IOException | OutOfMemoryError | StackOverflowError e) {
      Throwable root = Throwables.getRootCause(e);
      if (root instanceof OutOfMemoryError || root instanceof StackOverflowError) {
        throw unloadable(noteId, root);
      }
      throw e;
    }
  }

  /** For a failure of Zeppelin's parser. */
  static UnloadableNoteException unloadable(String noteId, Throwable failure) {
    return failure instanceof OutOfMemoryError
        ? new UnloadableNoteException(noteId, "the heap of this server ran out", false, failure)
        : new UnloadableNoteException(noteId, "its text is not the JSON of a note", true, failure);
  }

  /**
   * Returns the same JSON in a form whose string needs the least memory. A single character beyond
   * Latin-1 doubles the size of a string, and its decoding then needs five times the bytes.
   */
  public static byte[] compact(byte[] json, Charset charset) {
    if (json.length < LARGE_BYTES || !charset.equals(UTF_8)) {
      return json;
    }
    int other = 0;
    for (byte each : json) {
      other += each < 0 ? 1 : 0;
    }
    return other > 0 && other < json.length / ESCAPED_PART ? NoteFiles.ascii(json) : json;
  }
}
