// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.release.NoteLoads;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what the interface of Zeppelin's storages does not tell about the files behind a
 * plugin, such as those for S3 and HDFS. Any thread may call.
 */
@TouchesZeppelin("import notes from the former storage")
final class SharedPlugin {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedPlugin.class);

  private SharedPlugin() {}

  /**
   * @throws IOException if the storage does not answer the question
   */
  static boolean exists(NotebookRepo storage, String noteId, String path) throws IOException {
    try {
      return read(storage, noteId, path);
    } catch (IOException | RuntimeException e) {
      // A listing fails if the storage does, but has only one of the files with the same id.
      NoteInfo listed = storage.list(AuthenticationInfo.ANONYMOUS).get(noteId);
      if (listed != null && !listed.getPath().equals(path) && PluginFiles.isExact(storage)) {
        throw e;
      }
      return listed != null && listed.getPath().equals(path);
    }
  }

  /** Returns false only if the storage has said that it lacks the file. */
  private static boolean read(NotebookRepo storage, String noteId, String path) throws IOException {
    try {
      return NoteLoads.load(
              noteId, 0, () -> storage.get(noteId, path, AuthenticationInfo.ANONYMOUS))
          != null;
    } catch (CorruptedNoteException e) {
      return true;
    } catch (IOException | RuntimeException e) {
      if (PluginFiles.saysMissing(e)) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Hadoop's plugin writes {@code NAME.tmp}, deletes the file, and renames. This does the last step
   * if the file is missing and the new text is whole. No save of the note may be in progress.
   */
  static void finishSave(NotebookRepo storage, String noteId, String path) throws IOException {
    if (!PluginFiles.isHadoop(storage)) {
      return;
    }
    String name = storage.buildNoteFileName(noteId, path);
    try {
      // The module is compiled without Hadoop's classes.
      Object files = field(storage, "fs");
      Object folder = field(storage, "notebookDir");
      var child = folder.getClass().getConstructor(folder.getClass(), String.class);
      Object file = child.newInstance(folder, name);
      Object unfinished = child.newInstance(folder, name + ".tmp");
      if (!(boolean) call(files, "exists", file)
          && (boolean) call(files, "exists", unfinished)
          && isWhole((String) call(files, "readFile", unfinished))) {
        call(files, "move", unfinished, file);
        LOGGER.warn("Missing file of a note put back from its .tmp note={}", noteId);
      }
    } catch (InvocationTargetException e) {
      // Otherwise Hadoop refuses the name, so there is no such file.
      if (!(e.getCause() instanceof IllegalArgumentException)) {
        throw new IOException(e.getCause().getMessage(), e.getCause());
      }
    } catch (ReflectiveOperationException e) {
      LOGGER.warn("Unfinished saves cannot be completed with this plugin reason={}", e.toString());
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static Object call(Object target, String method, Object... paths)
      throws ReflectiveOperationException {
    Class<?>[] types = Arrays.stream(paths).map(Object::getClass).toArray(Class<?>[]::new);
    return target.getClass().getMethod(method, types).invoke(target, paths);
  }

  private static boolean isWhole(String json) {
    try (JsonReader reader = new JsonReader(new StringReader(json))) {
      // As Zeppelin's parser.
      reader.setLenient(true);
      boolean object = reader.peek() == JsonToken.BEGIN_OBJECT;
      reader.skipValue();
      return object && reader.peek() == JsonToken.END_DOCUMENT;
    } catch (IOException e) {
      return false;
    }
  }
}
