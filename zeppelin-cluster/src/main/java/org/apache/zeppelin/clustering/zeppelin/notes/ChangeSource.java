// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.NotebookDirectory;
import org.apache.zeppelin.clustering.migration.SharedImport;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;

/** Gives a {@link SharedImport} the files of Zeppelin's storage. For one thread. */
@TouchesZeppelin("import notes from the former storage")
final class ChangeSource implements SharedImport.Source {

  private final OwnNotebookRepo storage;
  private final FormerNotes former;
  private final Map<String, NoteInfo> listed = new HashMap<>();

  ChangeSource(OwnNotebookRepo storage, FormerNotes former) {
    this.storage = storage;
    this.former = former;
  }

  @Override
  public String storedId(String noteId) {
    return NotebookDirectory.storedId(noteId);
  }

  @Override
  public Set<String> list() throws IOException {
    listed.clear();
    former.list().forEach(note -> listed.put(note.getId(), note));
    return Set.copyOf(listed.keySet());
  }

  @Override
  public void finishSave(String noteId, String path) throws IOException {
    SharedPlugin.finishSave(storage.former(), noteId, path);
  }

  @Override
  public void prefer(String storedId, String path) throws IOException {
    former.prefer(storedId, path);
  }

  @Override
  public Optional<String> read(String storedId, String path, LongConsumer length) {
    try {
      former.prefer(storedId, path);
      length.accept(former.read(listed.get(storedId)).bytes);
      return Optional.empty();
    } catch (UnloadableNoteException e) {
      return Optional.of(e.reason());
    } catch (CorruptedNoteException e) {
      // Its message quotes the note.
      return Optional.of("its file is damaged");
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      return Optional.of("its file cannot be read (" + Throwables.getRootCause(e) + ")");
    }
  }

  @Override
  public long freeBytes() {
    return storage.freeBytes();
  }
}
