// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.storage.transfer.FakeNotes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.clustering.zeppelin.release.NoteSize;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.junit.Before;
import org.junit.Test;

/** Which results fit into a note. */
public class NoteLimitTest {

  private final Metadata metadata = new FakeNotes().metadata;
  private final MetadataStatus status = mock(MetadataStatus.class);
  private final NoteLimit limit = new NoteLimit(metadata, 0, 100_000);
  private Note note;
  private Paragraph first;
  private Paragraph second;

  @Before
  public void up() throws IOException {
    when(metadata.status()).thenReturn(status);
    note = Note.fromJson("n", "{\"paragraphs\":[{\"id\":\"1\"},{\"id\":\"2\"}]}");
    first = note.getParagraph(0);
    second = note.getParagraph(1);
  }

  private static InterpreterResult result(String text) {
    return new InterpreterResult(InterpreterResult.Code.SUCCESS, InterpreterResult.Type.HTML, text);
  }

  @Test
  public void theSizeIsThatOfTheStoredBytesOrOfTheirString() throws IOException {
    Random random = new Random(1);
    List<String> pieces = List.of("a", "<", "\n", "é", "😀", "語".repeat(30));
    for (int i = 0; i < 200; i++) {
      first.setResult(
          result(
              random
                  .ints(random.nextInt(2_000), 0, 1 + i % pieces.size())
                  .mapToObj(pieces::get)
                  .collect(Collectors.joining())));
      byte[] stored = NoteBytes.of(note, UTF_8);
      String json = new String(stored, UTF_8);
      int string = json.length() * (json.chars().anyMatch(c -> c > 0xff) ? 2 : 1);
      assertEquals(Math.max(stored.length, string), NoteSize.of(note).bytes());
    }
  }

  @Test
  public void resultsThatArriveTogetherShareTheRoom() {
    InterpreterResult one = result("<".repeat(10_000));
    InterpreterResult other = result("<".repeat(10_000));
    assertEquals(Optional.empty(), limit.reserve(first, one));
    assertTrue(limit.reserve(second, other).isPresent());
    first.setResult(one);
    limit.release(note, one);
    assertTrue(limit.reserve(second, other).orElseThrow().contains("The limit is 98"));
    assertEquals("a replaced result does not count", Optional.empty(), limit.reserve(first, other));
  }

  @Test
  public void aFullNoteTakesShortResultsAndAFileThatShrinksIt() {
    first.setText("x".repeat(200_000));
    assertEquals(Optional.empty(), limit.reserve(second, result("done")));
    assertTrue(limit.refusalOfImport(note, 0).isPresent());
    assertEquals(Optional.empty(), limit.refusalOfImport(note, 300_000));
  }

  @Test
  public void aFileThatShrinksANoteMayHaveWideCharacters() {
    first.setText("€" + "x".repeat(200_000));
    assertEquals(Optional.empty(), limit.refusalOfImport(note, 300_000));
  }

  @Test
  public void aboveTheLimitAResultMayBeAsLargeAsTheOneThatItsStartHasCleared() {
    first.setResult(result("x".repeat(150_000)));
    start(first);
    start(first);
    assertEquals(Optional.empty(), refusal(first, 150_000));
    assertTrue(refusal(first, 150_001).isPresent());
    assertTrue("the room is kept", refusal(second, 60_000).isPresent());

    first.setStatusWithoutNotification(Job.Status.ABORT);
    assertEquals(Optional.empty(), refusal(second, 60_000));
    start(first);
    assertTrue(refusal(first, 150_000).isPresent());
  }

  private void start(Paragraph paragraph) {
    limit.keepRoom(paragraph);
    paragraph.setResult(null);
    paragraph.setStatusWithoutNotification(Job.Status.PENDING);
  }

  private Optional<String> refusal(Paragraph paragraph, int chars) {
    InterpreterResult result = result("x".repeat(chars));
    Optional<String> refusal = limit.reserve(paragraph, result);
    limit.release(note, result);
    return refusal;
  }

  @Test
  public void outputDuringARunIsLimitedToo() {
    InterpreterResult output = result("x".repeat(60_000));
    first.setResult(output);
    assertFalse(limit.lacksRoom(first, output.message()));
    assertTrue(limit.lacksRoom(second, output.message()));
  }

  @Test
  public void theSmallestHeapOfAMemberDecides() {
    FakeNotes entries = new FakeNotes();
    when(entries.metadata.status()).thenReturn(status);
    entries.put("lock/note-limit/b:1", EntryValue.lock(new LockEntry("", "700")));
    entries.put("lock/note-limit/removed:1", EntryValue.lock(new LockEntry("", "1")));
    when(status.servers()).thenReturn(List.of("a:1", "b:1", "older:1"));
    assertEquals(700, new NoteLimit(entries.metadata, 0, 900).bytes());
    assertEquals(500, new NoteLimit(entries.metadata, 500, 900).bytes());
    NoteLimit tooHigh = new NoteLimit(entries.metadata, 2_000, 600);
    assertEquals(600, tooHigh.bytes());
    assertTrue(tooHigh.problem().isPresent());
  }
}
