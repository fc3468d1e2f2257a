// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Test;

/** Changes the folder of a private note in a shared directory without Git, during edits. */
public class PlainFoldersCases {

  @ClassRule public static final GuardedServers SHARED = GuardedServers.THREE;

  private final RealCluster ann = SHARED.ann();
  private String note;
  private NoteEditors editors;

  @Test
  public void theNoteIsStoredOnceAndStaysPrivate() throws Exception {
    note = ann.note(1, "drafts/plan");
    List<String> only = List.of("ann");
    ann.permit(1, note, only);
    ann.get(2, "/notebook-repositories/reload");
    assertAt(List.of("/drafts/plan"));

    editors = new NoteEditors(ann, SHARED.servers(), 1);
    try (Browser page = Browser.connect(ann, 2)) {
      editors.add(note, ann.paragraph(1, note, NoteEditors.text(0)));
      assertEditableAt("/drafts/plan");
      Map<String, String> rename = Map.of("id", "/drafts", "name", "/final");
      page.say("FOLDER_RENAME", rename);
      assertEditableAt("/final/plan");
      page.say("MOVE_FOLDER_TO_TRASH", Map.of("id", "final"));
      assertAt(List.of("/~Trash/final/plan"));
      page.say("RESTORE_FOLDER", Map.of("id", "~Trash/final"));
      assertEditableAt("/final/plan");
      page.say("REMOVE_FOLDER", Map.of("id", "final"));
      assertAt(List.of());
    } finally {
      editors.stop();
    }
    assertAt(List.of());
  }

  /** A save must not bring the former file back. */
  private void assertEditableAt(String path) throws Exception {
    assertAt(List.of(path));
    ann.paragraph(3, note, "%sample echo moved");
    int before = editors.acknowledged().get(note);
    Map<String, Integer> edits =
        ann.await("a further edit", editors::acknowledged, all -> all.get(note) > before);
    // The directory also has the notes of other classes.
    ann.await(
        "the edit in the file",
        () -> new StoredNotes(ann.storedNotes(1)).differences(Map.of(note, path), edits),
        wrong -> !wrong.toString().contains(note));
    assertAt(List.of(path));
  }

  private void assertAt(List<String> paths) throws Exception {
    for (int server = 1; server <= SHARED.servers(); server++) {
      int asked = server;
      ann.await(paths + " on server " + server, () -> listed(ann, asked), paths::equals);
      assertEquals(List.of(), listed(SHARED.bob(), server));
    }
    StoredNotes files = new StoredNotes(ann.storedNotes(1));
    ann.await("files " + paths, () -> files.paths().getOrDefault(note, List.of()), paths::equals);
  }

  private List<String> listed(RealCluster user, int server)
      throws IOException, InterruptedException {
    return RealCluster.objects(user.get(server, "/notebook")).stream()
        .filter(each -> each.get("id").getAsString().equals(note))
        .map(each -> each.get("path").getAsString())
        .collect(Collectors.toList());
  }
}
