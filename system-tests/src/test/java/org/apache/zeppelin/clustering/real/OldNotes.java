// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.RevisionLists;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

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

  /** Writes the file of permissions of a Zeppelin in which the notes are public. */
  static void writePublic(Path conf, String... noteIds) throws IOException {
    Files.writeString(
        Files.createDirectories(conf).resolve("notebook-authorization.json"),
        "{\"authInfo\":{\"" + String.join("\":{},\"", noteIds) + "\":{}}}");
  }

  /** Returns the id of a revision of the copy that contains the id of the original. */
  static String writeCopy(Path notebook) throws IOException, GitAPIException {
    write(notebook, "Original_" + ORIGINAL + ".zpln", ORIGINAL, "original");
    write(notebook, "Copy_" + COPY + ".zpln", ORIGINAL, "old copy");
    String revision = commit(notebook);
    write(notebook, "Copy_" + COPY + ".zpln", ORIGINAL, "new copy");
    return revision;
  }

  /** Commits all files, and returns the id of the revision. */
  static String commit(Path notebook) throws GitAPIException {
    try (Git git = Git.init().setDirectory(notebook.toFile()).call()) {
      git.add().addFilepattern(".").call();
      return git.commit().setMessage("copied").call().name();
    }
  }

  /**
   * Commits texts of a note, and damages the second commit and the fourth text.
   *
   * @return the id of the damaged commit
   */
  static String writeDamagedHistory(Path notebook, String noteId, int revisions)
      throws IOException, GitAPIException {
    String file = "Damaged_" + noteId + ".zpln";
    try (Git git = Git.init().setDirectory(notebook.toFile()).call()) {
      List<RevCommit> commits = new ArrayList<>();
      for (int i = 0; i < revisions; i++) {
        write(notebook, file, noteId, "text " + i);
        git.add().addFilepattern(file).call();
        commits.add(git.commit().setMessage("revision " + i).call());
      }
      ObjectId text = git.getRepository().resolve(commits.get(3).name() + ":" + file);
      for (String id : List.of(commits.get(1).name(), text.name())) {
        Path object =
            notebook.resolve(".git/objects/" + id.substring(0, 2) + "/" + id.substring(2));
        Files.delete(object);
        Files.createFile(object);
      }
      return commits.get(1).name();
    }
  }

  static String text(RealCluster user, String noteId) throws IOException, InterruptedException {
    return user.paragraphOf(1, noteId, "p").get("text").getAsString();
  }

  static int revisions(RealCluster user, String noteId) throws Exception {
    try (Browser browser = Browser.open(user, 1, noteId)) {
      Map<String, String> request = Map.of("noteId", noteId);
      return RevisionLists.named(
              ask(user, browser, "LIST_REVISION_HISTORY", request).getAsJsonArray("revisionList"))
          .size();
    }
  }

  /** Views and restores the revision of the copy, and checks both notes. */
  static void assertRestoresOnlyTheCopy(RealCluster user, String revision) throws Exception {
    try (Browser browser = Browser.open(user, 1, COPY)) {
      Map<String, String> request = Map.of("noteId", COPY, "revisionId", revision);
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

  private static JsonObject ask(RealCluster user, Browser browser, String op, Object request)
      throws Exception {
    browser.say(op, request);
    return user.await(op, () -> browser.heard(op), all -> !all.isEmpty()).get(0);
  }
}
