// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.storage.remote.CopyMark;
import org.apache.zeppelin.clustering.zeppelin.release.UnloadableNoteException;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Which files the first import takes without parsing them. */
public class FormerNotesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final OwnNotebookRepo storage = mock(OwnNotebookRepo.class, RETURNS_DEEP_STUBS);
  private Path file;

  @Before
  public void up() throws IOException {
    file = folder.newFile("a_n.zpln").toPath();
    when(storage.former().list(any())).thenReturn(Map.of("n", new NoteInfo("n", "/a")));
    when(storage.formerPath("n")).thenReturn(Optional.empty());
  }

  private FormerNotes.Content read() throws IOException {
    FormerNotes former = new FormerNotes(storage, null, Optional.of(file.getParent()), ISO_8859_1);
    return former.read(former.list().get(0));
  }

  private String unparsed() throws IOException {
    return new String(read().text.orElseThrow().whole(), ISO_8859_1);
  }

  @Test
  public void aDownloadedCopyIsLockedByItsStampsOrItsMarkWhichIsNoNote() throws IOException {
    when(storage.parse(any(), any())).thenAnswer(call -> Note.fromJson("n", call.getArgument(1)));
    List<String> locked = new ArrayList<>();
    FormerNotes former = new FormerNotes(storage, null, Optional.of(file.getParent()), ISO_8859_1);
    former.locksWith(locked::add);
    Files.writeString(file, "{\"clusterCopy\":\"1 hash\",\"id\":\"n\",\"paragraphs\":[]}");
    former.read(former.list().get(0));
    Files.writeString(file, "{\"id\":\"n\",\"paragraphs\":[]}");
    former.read(former.list().get(0));
    assertEquals(List.of("n"), locked);

    NoteInfo mark = new NoteInfo(CopyMark.NOTE_ID, "/~Trash/zeppelin-cluster");
    when(storage.former().list(any()))
        .thenReturn(Map.of("n", new NoteInfo("n", "/a"), mark.getId(), mark));
    former.read(Iterables.getOnlyElement(former.list()));
    assertEquals(List.of("n", "n"), locked);
  }

  @Test
  public void aStampedFileIsLockedAlsoWithAnotherIdInItsName() throws IOException {
    when(storage.parse(any(), any())).thenAnswer(call -> Note.fromJson("n", call.getArgument(1)));
    List<String> locked = new ArrayList<>();
    FormerNotes former = new FormerNotes(storage, null, Optional.of(file.getParent()), ISO_8859_1);
    former.locksWith(locked::add);
    Files.writeString(file, "{\"clusterCopy\":\"1 hash\",\"id\":\"private\",\"paragraphs\":[]}");

    former.read(former.list().get(0));

    assertEquals(List.of("n"), locked);
  }

  @Test
  public void aDamagedFileArrivesOnlyFromABackup() throws IOException {
    Files.writeString(file, "{\"paragraphs\":[{\"te");
    when(storage.parse(any(), any())).thenAnswer(call -> Note.fromJson("n", call.getArgument(1)));
    assertThrows(UnloadableNoteException.class, this::read);
    when(storage.formerPath("n")).thenReturn(Optional.of("/real"));
    assertEquals(Files.readString(file), unparsed());
    assertEquals("/real", read().path());
  }

  @Test
  public void aNoteThatExhaustsTheHeapArrivesWithoutItsJobs() throws IOException {
    String kept = "{\n  \"name\": \"é\"";
    Files.writeString(file, kept + ",\n  \"clusterJobs\": {\n    \"jobs\": []\n  }\n}", ISO_8859_1);
    when(storage.parse(any(), any())).thenThrow(new OutOfMemoryError("of the test"));
    assertEquals(kept.replace("é", "\\u" + "00e9") + "\n}", unparsed());
  }

  @Test
  public void aDamagedFileStaysBehindAlsoIfTheHeapIsFull() throws IOException {
    when(storage.parse(any(), any())).thenThrow(new OutOfMemoryError("of the test"));
    String whole = "{\"paragraphs\":[{\"text\":\"a\",\"progress\":10}]}";
    for (int length = 0; length < whole.length(); length++) {
      Files.writeString(file, whole.substring(0, length));
      assertThrows(Files.readString(file), CorruptedNoteException.class, this::read);
    }
    Files.writeString(file, whole);
    assertEquals(whole, unparsed());
  }

  @Test
  @Category(Slow.class)
  public void aLargeFileIsNotParsed() throws IOException {
    Files.writeString(file, "{\"text\":\"");
    try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
      sparse.setLength(HeapRoom.OWN.maxCopiedBytes() + 1);
    }
    assertThrows("it is cut off", CorruptedNoteException.class, this::read);
    Files.writeString(file, "\"}", StandardOpenOption.APPEND);
    FormerNotes.Content content = read();
    verify(storage, never()).parse(any(), any());
    assertEquals(Files.size(file), content.text.orElseThrow().length());
  }
}
