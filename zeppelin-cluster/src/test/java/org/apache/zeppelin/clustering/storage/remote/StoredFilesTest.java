// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.outside.Moment;
import org.junit.Test;

/** Which of the files with one id a new cluster takes. */
public class StoredFilesTest {

  private static final String LIFE = "0123456789ab-";
  private static final String OTHER_LIFE = "ba9876543210-";

  private final RemoteFiles storage = mock(RemoteFiles.class);
  private final SetMultimap<String, String> listed = LinkedHashMultimap.create();

  private void put(String noteId, String place, String text) throws IOException {
    listed.put(noteId, place);
    when(storage.read(noteId, place)).thenReturn(Optional.of(text.replace('\'', '"')));
  }

  private static String file(String moment, long renewal) throws IOException {
    byte[] text = "{\"paragraphs\":[]}".getBytes(UTF_8);
    return Stamp.stamped("c", Moment.parse(moment).orElseThrow(), renewal, "A", "/a", text);
  }

  private void assertTakes(String newer, String older) throws IOException {
    for (List<String> places : List.of(List.of("/a", "/z"), List.of("/z", "/a"))) {
      listed.clear();
      for (String place : places) {
        put("A", place, place.equals("/a") ? newer : older);
      }
      assertEquals(Map.of("A", "/a"), new StoredFiles(storage, listed).toImport());
    }
  }

  @Test
  public void theNewerTextCountsInAnyOrderOfTheListing() throws IOException {
    assertTakes(file(LIFE + 20, 1), file(LIFE + 9, 1));
    assertTakes(file(OTHER_LIFE + 20, 1), file(LIFE + 9, 1));
    // The log of a new cluster begins again.
    assertTakes(file(OTHER_LIFE + 9, 2), file(LIFE + 20, 1));
    // Release 0.4.0 has written the older one, or both.
    assertTakes(file(LIFE + 9, 1), file("20", 0));
    assertTakes(file("20", 0), file("9", 0));
    assertTakes(file(LIFE + 9, 1), "{'dateUpdated':'2099-01-01 10:00:00.000'}");
    assertTakes("{}", file(LIFE + 9, 1).substring(0, 80));
  }

  @Test
  public void aFileInTheTrashCountsOnlyIfItIsKnownToBeNewer() throws IOException {
    put("A", "/~Trash/a", file(LIFE + 20, 1));
    put("A", "/a", file(LIFE + 9, 1));
    assertEquals(Map.of("A", "/~Trash/a"), new StoredFiles(storage, listed).toImport());
    // A plain Zeppelin has restored and saved the note.
    put("A", "/a", "{}");
    assertEquals(Map.of("A", "/a"), new StoredFiles(storage, listed).toImport());
  }

  @Test
  public void eachFileThatIsLeftOutIsNamed() throws IOException {
    put("A", "/plan", "{}");
    put("A", "/~Trash/plan", "{}");
    put("A", "s/plan", "{}");
    put(CopyMark.NOTE_ID, "/~Trash/zeppelin-cluster", "{}");
    StoredFiles files = new StoredFiles(storage, listed);
    assertEquals(Map.of("A", "/plan"), files.toImport());
    assertEquals(
        List.of(
            "notebooks/plan_A.zpln cannot be imported: it is not in the folder of the notes.",
            "~Trash/plan_A.zpln cannot be imported: the cluster takes plan_A.zpln for this note."
                + " Compare the two files."),
        files.leftOut(files.toImport()));
  }

  @Test
  public void aFailedReadDoesNotChooseTheOtherFile() throws IOException {
    put("A", "/a", "{}");
    put("A", "/z", "{}");
    when(storage.read("A", "/a")).thenThrow(new IOException("Slow down"));
    assertEquals(Map.of("A", "/a"), new StoredFiles(storage, listed).toImport());
  }
}
