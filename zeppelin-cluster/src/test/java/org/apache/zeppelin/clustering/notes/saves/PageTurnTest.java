// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNote;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

/** Handles messages as the router does, with a storage that keeps only what was saved. */
public class PageTurnTest {
  private static final String ID = "NOTE";

  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final ExecutorService savers = mock(ExecutorService.class);
  private final NoteSaver saves = new NoteSaver(owners, notes, savers, new Operations(() -> 0));
  private final List<String> receipts = new CopyOnWriteArrayList<>();
  private Map<String, Object> stored = Map.of();
  private Note note;
  private boolean session = true;
  private String user = "ann";
  private final RequestContexts.Server server = mock(RequestContexts.Server.class);
  private final RequestContexts contexts = new RequestContexts(owners, notes, saves, server);

  @Before
  public void own() throws IOException {
    when(owners.owns(ID)).thenReturn(true);
    when(owners.keeps(ID)).thenReturn(true);
    when(notes.listed(ID)).thenReturn(true);
    when(server.hasSession()).thenAnswer(call -> session);
    when(server.loaded(ID)).thenAnswer(call -> Optional.of(new ZeppelinNote(note)));
    doAnswer(
            call -> {
              Runnable recorded = turn().saveBegins(new ZeppelinNote(note));
              saves.save(ID, note, () -> stored = Map.copyOf(note.getInfo()));
              recorded.run();
              return null;
            })
        .when(notes)
        .save(ID);
    changeOwner();
    assertEquals(0, open(1));
  }

  @After
  public void close() {
    saves.close();
  }

  private void changeOwner() {
    Paragraph paragraph = mock(Paragraph.class);
    when(paragraph.getText()).thenReturn("theirs");
    note = mock(Note.class);
    when(note.getId()).thenReturn(ID);
    when(note.getInfo()).thenReturn(new HashMap<>(stored));
    when(note.getParagraph("p")).thenReturn(paragraph);
    when(paragraph.getId()).thenReturn("p");
    when(paragraph.getNote()).thenReturn(note);
    when(paragraph.getIntpText()).thenReturn("python");
  }

  private PageTurn turn() {
    return contexts.current().turn();
  }

  private boolean admit(String operation, String mark) throws IOException {
    return admit(operation, mark, "");
  }

  private boolean admit(String operation, String mark, String seen) throws IOException {
    receipts.clear();
    PageTurn turn = contexts.begin().turn();
    return Mark.parse(mark)
            .map(marked -> turn.begin(marked, operation, seen, receipts::add))
            .orElse(true)
        && turn.admit(ID, user, Optional.of("p"), true);
  }

  private List<String> told(String field) {
    return receipts.stream()
        .map(text -> new Gson().fromJson(text, JsonObject.class).getAsJsonObject("data"))
        .filter(data -> data.has(field))
        .map(data -> data.get(field).getAsString())
        .collect(Collectors.toList());
  }

  /** Returns the number of the last saved change. */
  private int open(int round) throws IOException {
    assertTrue(admit("GET_NOTE", "open page " + round + " " + round));
    int saved = Integer.parseInt(told("saved").get(0));
    turn().done();
    return saved;
  }

  private void type(String mark) throws IOException {
    assertTrue(admit("PATCH_PARAGRAPH", mark));
    turn().executed();
    saves.changed(ID);
    turn().done();
  }

  @Test
  public void aFormerOwnerWhoseLeaseLastsReportsNoNumber() throws IOException {
    doThrow(new IOException("moved")).when(owners).requireConfirmed(ID);
    assertThrows(IOException.class, () -> open(2));
    assertEquals(List.of(), told("saved"));
  }

  @Test
  public void typedTextCountsAsSavedOnlyAfterItsSave() throws IOException {
    type("change page 1 2");
    assertEquals(List.of("done"), told("outcome"));
    saves.flush(ID);
    assertEquals(List.of("done", "saved"), told("outcome"));
    type("change page 1 3");
    when(owners.keeps(ID)).thenReturn(false);
    saves.flush(ID);
    assertEquals(List.of("done", "failed"), told("outcome"));
    changeOwner();
    assertEquals(2, open(4));
  }

  @Test
  public void onlyTheFirstChangeOfARoundIsSavedAtOnce() throws IOException {
    type("change page 1 2");
    ArgumentCaptor<Runnable> save = ArgumentCaptor.forClass(Runnable.class);
    verify(savers).execute(save.capture());
    save.getValue().run();
    assertEquals(List.of("done", "saved"), told("outcome"));

    type("change page 1 3");
    verifyNoMoreInteractions(savers);
  }

  @Test
  public void openingSavesWhatItReports() throws IOException {
    type("change page 1 2");
    assertEquals(2, open(3));
    changeOwner();
    assertEquals(2, open(4));
  }

  @Test
  public void changeThatHasWaitedNeedsARoundAfterTheChangesOfOtherPages() throws IOException {
    user = "bob";
    open(1);
    assertTrue(commitLate("change page 1 2"));
    assertTrue(commitLate("change page 1 3"));
    user = "ann";
    assertFalse(commitLate("change page 1 2"));
    open(3);
    user = "bob";
    type("change page 1 4");
    user = "ann";
    assertTrue(commitLate("change page 3 4"));
  }

  @Test
  public void fieldsThatThePageHasNotSeenAreDetected() {
    Paragraph paragraph = new Paragraph("p", note, null);
    when(note.getParagraph("p")).thenReturn(paragraph);
    LoadedNote.Editable present = new ZeppelinNote(note).paragraph("p").orElseThrow();
    Map<String, Map<String, Object>> kinds =
        Map.of("params", paragraph.settings.getParams(), "config", paragraph.getConfig());
    Map<String, Object> byText =
        Map.of(
            "1.0",
            "1.0",
            "10",
            10.0,
            "0.5",
            0.5,
            "false",
            false,
            "a,2",
            new Object[] {"a", 2},
            "",
            List.of());
    kinds.forEach(
        (kind, values) -> {
          values.put("added by a run", "2");
          for (String text : byText.keySet()) {
            Seen seen =
                new Seen(
                    TextDigest.of("")
                        + " "
                        + TextDigest.of(kind + ".n")
                        + "="
                        + TextDigest.of(text));
            byText.forEach(
                (other, value) -> {
                  values.put("n", value);
                  assertEquals(
                      text + " and " + other, !other.equals(text), seen.missesChangeOf(present));
                });
          }
        });
    assertTrue(new Seen(TextDigest.of("former title")).missesChangeOf(present));
  }

  @Test
  public void personalisedChangeIsComparedWithTheCopyOfItsUser() throws IOException {
    Paragraph shared = new Paragraph("p", note, null);
    shared.setTitle("of bob");
    when(note.getParagraph("p")).thenReturn(shared);
    String seen = TextDigest.of("") + " text:" + TextDigest.of("");
    assertFalse(admit("COMMIT_PARAGRAPH", "change page 1 2", seen));

    when(note.isPersonalizedMode()).thenReturn(true);
    assertTrue(admit("COMMIT_PARAGRAPH", "change page 1 3", seen));
    assertEquals(Map.of(), shared.getUserParagraphMap());

    Paragraph own = new Paragraph("p", note, null);
    shared.addUser(own, "ann");
    assertTrue(admit("COMMIT_PARAGRAPH", "change page 1 4", seen));
    own.setTitle("from another tab");
    assertFalse(admit("COMMIT_PARAGRAPH", "change page 1 5", seen));
    own.setTitle("");
    own.setText("from another tab");
    assertFalse(admit("COMMIT_PARAGRAPH", "change page 1 6", seen));
  }

  private boolean commitLate(String mark) throws IOException {
    return admit("COMMIT_PARAGRAPH", mark, "late");
  }

  @Test
  public void lateAndRepeatedChangesAreNotExecuted() throws IOException {
    open(3);
    assertFalse(admit("INSERT_PARAGRAPH", "change page 1 2"));
    assertFalse(admit("GET_NOTE", "open page 1 1"));
    type("change page 3 4");
    assertFalse(admit("PATCH_PARAGRAPH", "change page 3 4"));
    changeOwner();
    assertFalse(admit("INSERT_PARAGRAPH", "change page 3 5"));
    assertEquals(List.of("again"), told("outcome"));
  }

  @Test
  public void roundDoesNotBeginDuringAChangeOfItsPage() throws Exception {
    assertTrue(admit("INSERT_PARAGRAPH", "change page 1 2"));
    FutureTask<Boolean> opening = new FutureTask<>(() -> admit("GET_NOTE", "open page 3 3"));
    new Thread(opening).start();
    assertFalse(opening.get());
  }

  @Test
  public void runsAreRecordedBeforeTheyBegin() throws IOException {
    assertTrue(admit("RUN_PARAGRAPH", "change page 1 2"));
    notes.save(ID);
    changeOwner();
    assertEquals(2, open(3));
    assertTrue(admit("RUN_ALL_PARAGRAPHS", "change page 3 4"));
    notes.save(ID);
    changeOwner();
    assertEquals(4, open(5));
  }

  @Test
  public void runWhoseSaveFailsIsSentAgain() throws IOException {
    assertTrue(admit("RUN_PARAGRAPH", "change page 1 2"));
    turn().saveBegins(new ZeppelinNote(note));
    assertTrue(turn().failed("disk full"));
    assertEquals("the save may have been committed", List.of("failed"), told("outcome"));
    verify(server).pagesOutdated(ID);
    assertEquals(0, open(3));
    assertFalse("the text of the run is only in memory", saves.isUnsaved(ID));
  }

  @Test
  public void runIsSentAgainIfOnlyItsFailureIsSaved() throws IOException {
    assertTrue(admit("RUN_PARAGRAPH", "change page 1 2"));
    turn().saveBegins(new ZeppelinNote(note));
    notes.save(ID);
    turn().executed();
    turn().done();
    assertEquals(List.of("failed"), told("outcome"));
    assertEquals(0, open(3));
  }

  @Test
  public void copyCountsOnlyWithItsText() throws IOException {
    assertTrue(admit("COPY_PARAGRAPH", "change page 1 2"));
    notes.save(ID);
    assertEquals(Map.of(), stored);
    notes.save(ID);
    changeOwner();
    assertEquals(2, open(3));
  }

  @Test
  public void changeWaitsWhileTheNoteIsSerialized() throws Exception {
    Runnable end = contexts.serializes(new ZeppelinNote(note));
    FutureTask<Boolean> change =
        new FutureTask<>(() -> admit("PATCH_PARAGRAPH", "change page 1 2"));
    Thread thread = new Thread(change);
    thread.start();
    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
      Thread.yield();
    }
    assertFalse(change.isDone());
    end.run();
    assertTrue(change.get());
  }

  @Test
  public void textThatThePageHasNotSeenIsNotOverwritten() throws IOException {
    assertFalse(admit("COMMIT_PARAGRAPH", "change page 1 2 " + TextDigest.of("old") + " x"));
    assertEquals(List.of("theirs"), told("text"));
    assertTrue(admit("COMMIT_PARAGRAPH", "change page 1 3 " + TextDigest.of("theirs") + " x"));
  }

  @Test
  public void refusalIsFinalOnlyWithAMajority() throws IOException {
    for (String outcome : List.of("refused", "failed")) {
      assertTrue(admit("COMMIT_PARAGRAPH", "change page 1 2"));
      session = outcome.equals("refused");
      turn().answered("AUTH_INFO");
      turn().executed();
      turn().done();
      assertEquals(List.of(outcome), told("outcome"));
    }
  }

  @Test
  public void anotherUserCannotEndTheRoundOfAPage() throws IOException {
    user = "eve";
    open(99);
    user = "ann";
    assertTrue(admit("INSERT_PARAGRAPH", "change page 1 2"));
  }

  @Test
  public void noteKeepsTheNumbersOfItsLastPages() throws IOException {
    for (int page = 0; page < 100; page++) {
      user = "user" + page;
      open(1);
      type("change page 1 2");
    }
    saves.flush(ID);
    assertEquals(
        PageLedger.SAVED_PAGES, stored.get("clusterReceipts").toString().split(" ").length);
    changeOwner();
    assertEquals(2, open(3));
  }

  @Test
  public void otherClientsGetNoReceipts() throws IOException {
    session = false;
    assertTrue(admit("COMMIT_PARAGRAPH", "change page 1 99999999999999999999"));
    assertFalse(turn().failed("no majority"));
    assertEquals(List.of(), receipts);
  }

  @Test
  public void theNextOwnerContinuesOnlyTheLastRound() throws IOException {
    open(2);
    type("change page 2 3");
    saves.flush(ID);
    String rounds = contexts.rounds(ID);
    changeOwner();
    contexts.continueRounds(ID, rounds);

    assertFalse(admit("PATCH_PARAGRAPH", "change page 1 4"));
    assertFalse(admit("PATCH_PARAGRAPH", "change page 2 3"));
    type("change page 2 4");
    assertEquals(List.of("done"), told("outcome"));
  }
}
