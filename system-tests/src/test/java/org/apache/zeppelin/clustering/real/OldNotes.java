// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;

/** The directory of notes of a plain Zeppelin in which a note was copied by hand. */
final class OldNotes {

  static final String ORIGINAL = "2ORIG0001";
  static final String COPY = "2COPY0001";

  private OldNotes() {}

  static void write(Path notebook, String file, String innerId, String text) throws IOException {
    Files.createDirectories(notebook.resolve(file).getParent());
    Files.writeString(
        notebook.resolve(file),
        String.format(
            "{\"id\":\"%s\",\"name\":\"any\",\"paragraphs\":"
                + "[{\"id\":\"p\",\"status\":\"READY\",\"text\":\"%s\"}]}",
            innerId, text));
  }

  /** Writes the file of permissions of a Zeppelin in which the note is public. */
  static void writePublic(Path conf, String noteId) throws IOException {
    Files.writeString(
        Files.createDirectories(conf).resolve("notebook-authorization.json"),
        "{\"authInfo\":{\"" + noteId + "\":{}}}");
  }

  /** Returns the id of a revision of the copy that contains the id of the original. */
  static String writeCopy(Path notebook) throws IOException, GitAPIException {
    write(notebook, "Original_" + ORIGINAL + ".zpln", ORIGINAL, "original");
    write(notebook, "Copy_" + COPY + ".zpln", ORIGINAL, "old copy");
    try (Git git = Git.init().setDirectory(notebook.toFile()).call()) {
      git.add().addFilepattern(".").call();
      String revision = git.commit().setMessage("copied").call().name();
      write(notebook, "Copy_" + COPY + ".zpln", ORIGINAL, "new copy");
      return revision;
    }
  }

  static String text(RealCluster user, String noteId) throws IOException, InterruptedException {
    return user.paragraphOf(1, noteId, "p").get("text").getAsString();
  }

  static int revisions(RealCluster user, String noteId) throws Exception {
    try (Browser browser = Browser.open(user, 1, noteId)) {
      JsonObject request = new JsonObject();
      request.addProperty("noteId", noteId);
      return ask(user, browser, "LIST_REVISION_HISTORY", request)
          .getAsJsonArray("revisionList")
          .size();
    }
  }

  /** Views and restores the revision of the copy, and checks both notes. */
  static void assertRestoresOnlyTheCopy(RealCluster user, String revision) throws Exception {
    try (Browser browser = Browser.open(user, 1, COPY)) {
      JsonObject request = new JsonObject();
      request.addProperty("noteId", COPY);
      request.addProperty("revisionId", revision);
      assertEquals(
          COPY,
          ask(user, browser, "NOTE_REVISION", request)
              .getAsJsonObject("note")
              .get("id")
              .getAsString());
      ask(user, browser, "SET_NOTE_REVISION", request);
    }
    assertEquals("original", text(user, ORIGINAL));
    assertEquals("old copy", text(user, COPY));
  }

  private static JsonObject ask(RealCluster user, Browser browser, String op, JsonObject request)
      throws Exception {
    browser.say(op, request);
    return user.await(op, () -> browser.heard(op), all -> !all.isEmpty()).get(0);
  }
}
