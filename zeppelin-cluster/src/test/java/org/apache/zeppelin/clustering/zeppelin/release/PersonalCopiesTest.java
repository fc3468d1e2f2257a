// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.ParagraphJobListener;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Test;

/** Saves a note in personalised mode, and reads it as its next owner does. */
public class PersonalCopiesTest {

  private final Note note = new Note();
  private final Paragraph shared = new Paragraph("p", note, null);

  @Before
  public void up() {
    note.addParagraph(shared);
    note.setPersonalizedMode(true);
    for (String user : List.of("ann", "bob")) {
      Paragraph own = shared.getUserParagraph(user);
      own.setAuthenticationInfo(new AuthenticationInfo(user));
      own.setText("%sample echo secret of " + user);
      own.settings.textbox("city", "Rome");
      own.settings.getParams().put("city", "secret city of " + user);
      own.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, "secret for " + user));
      own.setStatusWithoutNotification(Job.Status.FINISHED);
    }
  }

  private String save() throws IOException {
    return new String(NoteBytes.of(note, UTF_8, () -> null, null), UTF_8);
  }

  private static Paragraph read(String file) throws IOException {
    Note next = Note.fromJson("n", file);
    PersonalCopies.restore(next, file);
    return next.getParagraph(0);
  }

  @Test
  public void eachUserGetsTheirOwnCopyBack() throws IOException {
    for (String file : List.of(save(), StoredJobs.storedText(note).orElseThrow())) {
      for (String user : List.of("ann", "bob")) {
        Paragraph own = read(file).getUserParagraph(user);
        assertEquals(shared.getUserParagraph(user).toJson(), own.toJson());
        assertEquals("sample", own.getIntpText());
      }
    }
  }

  @Test
  public void zeppelinShowsTheCopiesToNobodyElse() throws IOException {
    String file = save();
    Note next = read(file).getNote();

    assertTrue(next.getUserNote("ann").toJson().contains("secret"));
    for (Note shown : List.of(note, next, next.getUserNote("eve"), Note.fromJson("n", file))) {
      assertFalse(shown.toJson(), shown.toJson().contains("secret"));
    }
  }

  @Test
  public void readersShareOneStoredResult() throws IOException {
    String large = "x".repeat(100_000);
    shared.setResult(new InterpreterResult(InterpreterResult.Code.SUCCESS, large));
    for (int i = 0; i < 10; i++) {
      shared.cloneParagraphForUser("reader" + i);
    }
    shared.setResult(null);
    String file = save();

    assertTrue(file.length() < 2 * large.length());
    InterpreterResult result = read(file).getUserParagraph("reader9").getReturn();
    assertEquals(large, result.message().get(0).getData());
  }

  @Test
  public void aPersonalRunWithoutARecordEndsWithItsServer() throws IOException {
    shared.getUserParagraph("ann").setListener(mock(ParagraphJobListener.class));
    shared.getUserParagraph("ann").onJobStarted();
    shared.getUserParagraph("ann").setStatusWithoutNotification(Job.Status.RUNNING);
    Paragraph own = read(save()).getUserParagraph("ann");

    assertEquals(Job.Status.ABORT, own.getStatus());
    assertTrue(own.toJson(), own.toJson().contains("was lost"));
  }

  @Test
  public void aCopyThatShowsASharedRunIsSavedWithItsEnd() throws IOException {
    shared.getUserParagraph("ann").setStatusWithoutNotification(Job.Status.RUNNING);
    shared.setStatusWithoutNotification(Job.Status.FINISHED);

    assertEquals(Job.Status.FINISHED, read(save()).getUserParagraph("ann").getStatus());
  }

  @Test
  public void aDamagedCopyCostsNoOther() throws IOException {
    Paragraph next = read(save().replaceFirst("copyOfUser", "damaged"));

    assertEquals(Set.of("bob"), next.getUserParagraphMap().keySet());
  }

  @Test
  public void otherNotesAreStoredAsByZeppelin() throws IOException {
    note.getConfig().remove("personalizedMode");

    assertEquals(note.toJson(), save());
  }

  @Test
  public void anImportComparesTheCopiesOnlyIfItsFileHasSome() throws IOException {
    Note backup = read(save()).getNote();
    Note export = read(note.toJson()).getNote();
    assertTrue(PersonalCopies.addsNone(backup, read(save()).getNote()));
    assertTrue(PersonalCopies.addsNone(export, backup));
    assertFalse(PersonalCopies.addsNone(backup, export));

    shared.getUserParagraph("ann").setText("later");
    assertFalse(PersonalCopies.addsNone(backup, read(save()).getNote()));
  }

  @Test
  public void aCopyThatHasRunEarlierIsBusyOnlyWithItsOwnRun() throws IOException {
    Paragraph own = shared.getUserParagraph("ann");
    own.setListener(mock(ParagraphJobListener.class));
    own.onJobStarted();
    own.setDateFinished(own.getDateStarted());
    shared.setStatusWithoutNotification(Job.Status.FINISHED);
    for (Job.Status shown : List.of(Job.Status.RUNNING, Job.Status.PENDING)) {
      own.setStatusWithoutNotification(shown);

      assertEquals(Job.Status.FINISHED, read(save()).getUserParagraph("ann").getStatus());
    }

    own.setResult(null);
    assertEquals("queued", Job.Status.ABORT, read(save()).getUserParagraph("ann").getStatus());
  }

  @Test
  public void aReaderDoesNotGetTheTextOfALaterRunner() throws IOException {
    shared.setText("public");
    shared.cloneParagraphForUser("eve");
    shared.setText("secret of ann");

    assertEquals("public", read(save()).getUserParagraph("eve").getText());
  }
}
