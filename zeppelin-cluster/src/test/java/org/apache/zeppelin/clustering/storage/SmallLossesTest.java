// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.apache.zeppelin.clustering.content.Author.Means.KEYS;
import static org.apache.zeppelin.clustering.content.Author.Means.PAGE;
import static org.apache.zeppelin.clustering.content.Author.Means.RUN_BY_PAGE;
import static org.apache.zeppelin.clustering.content.Author.Means.RUN_BY_SCRIPT;
import static org.apache.zeppelin.clustering.content.Author.Means.SCRIPT;
import static org.apache.zeppelin.clustering.content.VersionCause.EDIT;
import static org.apache.zeppelin.clustering.storage.VersionedNote.ID;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.Author.Means;
import org.apache.zeppelin.clustering.metadata.Format;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Which short texts and results get a version when they are replaced without a pause. */
public class SmallLossesTest {
  private static final String UNWATCHED = "Before somebody replaced results: ";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private VersionedNote note;

  @Before
  public void create() throws IOException {
    note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD);
    note.create("/query", text(""));
  }

  @After
  public void close() {
    note.close();
  }

  private static String text(String code) {
    return "{\"paragraphs\":[{\"id\":\"p\",\"text\":\"" + code + "\"}]}";
  }

  private static String result(String day) {
    return "{'paragraphs':[{'id':'p','dateFinished':'DAY','results':{'data':'of DAY'}}]}"
        .replace("DAY", day)
        .replace('\'', '"');
  }

  private Runnable announce(String user, Means means) {
    return note.versions.announce(ID, EDIT, new Author(user, means));
  }

  private void change(String user, Means means, String json) throws IOException {
    Runnable withdraw = announce(user, means);
    note.save(json);
    withdraw.run();
  }

  @Test
  public void theSaveOfAnotherUserKeepsAVersionOnce() throws IOException {
    change("ann", KEYS, text("select 1"));
    change("bob", RUN_BY_PAGE, text("select 2"));
    change("bob", PAGE, text("select 3"));
    assertEquals(List.of("Before bob replaced text: " + text("select 1")), note.shown());
  }

  @Test
  public void theFirstTextIsKeptOnlyIfAnotherUserReplacesIt() throws IOException {
    for (String user : List.of("ann", "bob")) {
      note.close();
      note = new VersionedNote(folder.newFolder().toPath(), Format.UNDERSTOOD);
      note.create(VersionedNote.ofAnn("/clone").createdBy("ann"), text("select 1"));
      change(user, PAGE, text("select 2"));
      assertEquals(
          user.equals("ann") ? List.of() : List.of("Before bob replaced text: " + text("select 1")),
          note.shown());
    }
  }

  @Test
  public void aScriptKeepsTheTextOfAPersonButNotItsOwn() throws IOException {
    change("ann", PAGE, text("by hand"));
    change("ann", SCRIPT, text("first"));
    change("ann", SCRIPT, text("second"));
    change("ann", PAGE, text("third"));
    assertEquals(List.of("Before ann replaced text: " + text("by hand")), note.shown());
  }

  @Test
  public void keysAndAdditionsKeepNone() throws IOException {
    change("ann", KEYS, text("select 1"));
    change("bob", KEYS, text("select "));
    change("ann", KEYS, text("select"));
    change("bob", PAGE, text("select 2"));
    assertEquals(List.of(), note.shown());
  }

  @Test
  public void aSaveBetweenTheAnnouncementAndItsChangeLosesNoVersion() throws IOException {
    change("ann", PAGE, text("select 1"));
    announce("bob", SCRIPT);
    note.save(text("select 1"));
    note.save(text("x"));
    change("ann", KEYS, text("xy"));
    change("ann", KEYS, text("x"));
    assertEquals(List.of("Before bob replaced text: " + text("select 1")), note.shown());
  }

  @Test
  public void theKeysOfOthersAreSavedBeforeAWholeText() {
    announce("ann", KEYS);
    assertTrue(note.versions.endangersUnsaved(ID, new Author("bob", PAGE)));
    assertTrue(note.versions.endangersUnsaved(ID, new Author("ann", SCRIPT)));
    assertFalse(note.versions.endangersUnsaved(ID, new Author("ann", PAGE)));
    assertFalse(note.versions.endangersUnsaved(ID, new Author("bob", KEYS)));
  }

  @Test
  public void theRunOfAScriptKeepsAResultByHandOnce() throws IOException {
    change("ann", RUN_BY_PAGE, result("Monday"));
    change("bob", RUN_BY_SCRIPT, result("Tuesday"));
    change("bob", RUN_BY_SCRIPT, result("Wednesday"));
    assertEquals(List.of("Before bob changed the note: " + result("Monday")), note.shown());
  }

  @Test
  public void aRunWithoutARequestKeepsAResultByHandAlsoAtTheNextOwner() throws IOException {
    note.versions.followPages(any -> true);
    change("ann", RUN_BY_PAGE, result("Monday"));
    note.save(result("Tuesday"));
    note.save(result("Wednesday"));
    note.versions.followPages(any -> false);
    change("ann", RUN_BY_PAGE, result("Thursday"));
    note.failOver();
    note.versions.followPages(any -> true);
    note.save(result("Friday"));
    note.save(result("Saturday"));
    assertEquals(
        List.of(UNWATCHED + result("Monday"), UNWATCHED + result("Thursday")), note.shown());
  }
}
