// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.util.concurrent.MoreExecutors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.content.Author;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.storage.NoteVersions;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.notes.FileImport;
import org.apache.zeppelin.clustering.zeppelin.notes.OwnNotebookRepo;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.mockito.Mockito;

/** Requests with the saves that follow them, at once or at a tick of {@link NoteSaver}. */
public class RequestContextTest {

  private static final String NOTE = "note";
  private static final int MINUTE_TICKS = 240;

  private final NoteOwners owners = mock(NoteOwners.class);
  private final LocalNotes notes = mock(LocalNotes.class);
  private final NoteSaver saver =
      new NoteSaver(
          owners, notes, MoreExecutors.newDirectExecutorService(), new Operations(() -> 0));
  private final List<String> stored = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private String text = "";
  private final LoadedNote note = mock(LoadedNote.class);
  private final RequestContexts.Server server = mock(RequestContexts.Server.class);
  private final RequestContexts contexts = new RequestContexts(owners, notes, saver, server);
  private OwnerAction duringSave = () -> {};
  private int attempts;

  @Before
  public void own() throws IOException {
    when(owners.owns(NOTE)).thenReturn(true);
    when(owners.keeps(NOTE)).thenReturn(true);
    when(notes.listed(NOTE)).thenReturn(true);
    when(notes.idle(NOTE)).thenReturn(true);
    when(note.id()).thenReturn(NOTE);
    when(note.state()).thenAnswer(call -> text);
    when(server.loaded(NOTE)).thenReturn(Optional.of(note));
    doAnswer(call -> save()).when(notes).save(NOTE);
  }

  @After
  public void close() {
    saver.close();
  }

  private boolean save() throws IOException {
    Runnable succeeded = contexts.current().saveBegins(note);
    saver.save(
        NOTE,
        note,
        () -> {
          attempts++;
          String written = text;
          duringSave.run();
          stored.add(written);
        });
    succeeded.run();
    return true;
  }

  private void request(Change change, OwnerAction zeppelin) throws IOException {
    contexts.begin().admit(new Requester(NOTE, change, "ann", Set::of));
    zeppelin.run();
    contexts.current().complete(errors::add);
  }

  private void type(String more) throws IOException {
    request(Change.TYPING, () -> text += more);
  }

  private void ticks(int count) {
    for (int i = 0; i < count; i++) {
      saver.tick();
    }
  }

  private void failSaves() {
    duringSave =
        () -> {
          throw new IOException("the disk is full");
        };
  }

  @Test
  public void aChangeThatZeppelinDoesNotSaveIsSaved() throws IOException {
    request(Change.NOTE, () -> text = "a");
    request(Change.RESULTS, () -> text = "b");
    assertEquals(List.of("a", "b"), stored);
  }

  @Test
  public void whatZeppelinHasSavedIsNotSavedAgain() throws IOException {
    for (Change change : Change.values()) {
      stored.clear();
      request(
          change,
          () -> {
            text = change.name();
            save();
          });
      ticks(1);
      assertEquals(List.of(change.name()), stored);
    }
  }

  @Test
  public void aChangeAfterZeppelinsSaveIsSaved() throws IOException {
    for (Change change : Change.values()) {
      request(
          change,
          () -> {
            save();
            text = change.name();
          });
      ticks(1);
      assertEquals(change.name(), stored.get(stored.size() - 1));
    }
  }

  @Test
  public void aNewNoteIsSavedAsItIsAtTheEnd() throws IOException {
    contexts.begin().mayAddNote();
    save();
    text = "paragraphs";
    contexts.current().complete(errors::add);
    assertEquals(List.of("", "paragraphs"), stored);
  }

  @Test
  public void aNewNoteWithoutParagraphsIsWrittenOnceAtTheEnd() throws IOException {
    contexts.begin().addsNote();
    assertTrue(contexts.current().postponesSave(NOTE, false));
    contexts.current().complete(errors::add);
    assertEquals(List.of(""), stored);
    ticks(1);
    assertEquals(List.of(""), stored);
  }

  /** A page gets its answer after Zeppelin's last save, before the end of the request. */
  @Test
  public void onlyAnEmptyFirstSaveIsPostponed() throws IOException {
    assertFalse(contexts.begin().postponesSave(NOTE, false));
    contexts.begin().addsNote();
    assertFalse(contexts.current().postponesSave(NOTE, true));
    contexts.begin().addsNote();
    assertTrue(contexts.current().postponesSave(NOTE, false));
    assertFalse(contexts.current().postponesSave(NOTE, false));
    save();
    contexts.current().complete(errors::add);
    ticks(1);
    assertEquals(List.of(""), stored);
  }

  /** The draft ends with the session of its server, before or during the save. */
  @Test
  public void aRequestFailsIfItsNewNoteEndsBeforeTheFirstSave() {
    duringSave =
        () -> {
          when(notes.listed(NOTE)).thenReturn(false);
          throw new IOException("no session");
        };
    for (int request = 0; request < 2; request++) {
      contexts.begin().addsNote();
      assertTrue(contexts.current().postponesSave(NOTE, false));
      assertThrows(IOException.class, () -> contexts.current().complete(errors::add));
    }
    assertEquals(1, attempts);
  }

  @Test
  public void theNewNoteOfAFailedRequestIsSavedOnlyAfterItsEnd() {
    contexts.begin().addsNote();
    assertTrue(contexts.current().postponesSave(NOTE, false));
    ticks(1);
    assertEquals(List.of(), stored);
    contexts.end();
    ticks(1);
    assertEquals(List.of(""), stored);
  }

  @Test
  public void readsAndRemovalsSaveNothing() throws IOException {
    request(Change.NOTHING, () -> {});
    request(Change.NOTE, () -> when(notes.listed(NOTE)).thenReturn(false));
    ticks(1);
    assertEquals(List.of(), stored);
  }

  @Test
  public void keystrokesShareOneSaveAtTheNextTick() throws IOException {
    type("a");
    type("b");
    assertEquals(List.of(), stored);
    assertTrue(saver.isUnsaved(NOTE));
    ticks(1);
    assertFalse(saver.isUnsaved(NOTE));
    ticks(1);
    assertEquals(List.of("ab"), stored);
  }

  @Test
  public void aKeystrokeDuringASaveGetsTheNextOne() throws IOException {
    type("a");
    duringSave =
        () -> {
          duringSave = () -> {};
          type("b");
          ticks(1);
        };
    ticks(1);
    assertEquals(List.of("a"), stored);
    ticks(1);
    assertEquals(List.of("a", "ab"), stored);
  }

  @Test
  public void typedTextIsSavedBeforeARevisionAndOnDemand() throws IOException {
    type("a");
    request(Change.REVISION, () -> assertEquals(List.of("a"), stored));
    type("b");
    saver.flushAll(Long.MAX_VALUE);
    assertEquals(List.of("a", "ab"), stored);
  }

  @Test
  public void aFailureIsReportedOnceAndRepeatedWithPauses() throws IOException {
    failSaves();
    type("a");
    ticks(MINUTE_TICKS);
    assertEquals(6, attempts);
    assertEquals(1, errors.size());
    assertTrue(errors.get(0), errors.get(0).endsWith("the disk is full"));
    duringSave = () -> {};
    ticks(MINUTE_TICKS);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aRequestFailsIfItsChangeIsNotSaved() {
    failSaves();
    assertThrows(IOException.class, () -> request(Change.NOTE, () -> text = "a"));
    // Zeppelin ignores some failures.
    assertThrows(
        IOException.class,
        () -> request(Change.NOTE, () -> assertThrows(IOException.class, this::save)));
    duringSave = () -> {};
    ticks(4);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aChangeByAnotherThreadDoesNotFailTheSave() throws IOException {
    duringSave =
        () -> {
          duringSave = () -> {};
          throw new ConcurrentModificationException();
        };
    request(Change.NOTE, () -> text = "a");
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void typedTextWaitsForTheRenewalOfTheLease() throws IOException {
    type("a");
    when(owners.owns(NOTE)).thenReturn(false);
    ticks(1);
    assertEquals(List.of(), stored);
    when(owners.owns(NOTE)).thenReturn(true);
    ticks(1);
    assertEquals(List.of("a"), stored);
  }

  @Test
  public void aFormerOwnerSavesNeitherTypedTextNorResults() throws IOException {
    type("a");
    when(owners.owns(NOTE)).thenReturn(false);
    when(owners.keeps(NOTE)).thenReturn(false);
    request(Change.RESULTS, () -> text = "b");
    ticks(1);
    assertEquals(List.of(), stored);
    assertFalse(saver.isUnsaved(NOTE));
  }

  @Test
  public void aReadIsReportedAndItsLoginEndsWithTheRequest() throws IOException {
    request(
        Change.NOTHING,
        () -> assertEquals("ann", contexts.current().requester().orElseThrow().user()));
    verify(server).wasRead(NOTE);
    assertFalse(contexts.current().requester().isPresent());
  }

  @Test
  public void anEditIsNeitherComparedNorSavedAgain() throws IOException {
    request(
        Change.NOTE,
        () -> {
          contexts.current().afterSave(RequestContext.AfterSave.NOTHING);
          save();
        });
    ticks(1);
    assertEquals(1, attempts);
    verify(note, never()).state();
  }

  @Test
  public void aRunAfterTheSaveCountsAsAChange() throws IOException {
    request(
        Change.RUN,
        () -> {
          contexts.current().afterSave(RequestContext.AfterSave.RUNS);
          save();
        });
    assertTrue(saver.isUnsaved(NOTE));
    verify(note, never()).state();
  }

  @Test
  public void aResultWhoseSaveFailsIsSavedLater() {
    text = "result";
    duringSave =
        () -> {
          throw new OutOfMemoryError();
        };
    assertThrows(OutOfMemoryError.class, this::save);
    duringSave = () -> {};
    ticks(MINUTE_TICKS);
    assertEquals(List.of("result"), stored);
  }

  @Test
  public void aNoteThatZeppelinDoesNotWriteIsNotReportedAsSaved() throws IOException {
    doAnswer(call -> null).when(notes).save(NOTE);
    List<Boolean> receipts = new ArrayList<>();
    type("a");
    saver.whenSaved(NOTE, receipts::add);
    ticks(1);
    assertEquals(List.of(false), receipts);
    assertFalse(saver.isUnsaved(NOTE));
  }

  @Test
  public void savesThatWaitShareTheNextWriteAndItsFailure() throws Exception {
    List<FutureTask<Boolean>> waiting =
        List.of(new FutureTask<>(this::save), new FutureTask<>(this::save));
    duringSave =
        () -> {
          failSaves();
          for (FutureTask<Boolean> task : waiting) {
            Thread thread = new Thread(task);
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
              Thread.yield();
            }
          }
        };
    save();
    for (FutureTask<Boolean> task : waiting) {
      assertEquals(
          "the disk is full",
          assertThrows(ExecutionException.class, task::get).getCause().getMessage());
    }
    assertEquals(2, attempts);
  }

  @Test
  public void theNoteInMemoryIsSavedAfterAFailedRestoreOfARevision() throws IOException {
    NoteWriter writer = mock(NoteWriter.class);
    doThrow(new IOException("no answer")).when(writer).write(eq(NOTE), any());
    OwnNotebookRepo repo = ownRepo(writer);

    assertThrows(
        IOException.class,
        () -> repo.setNoteRevision(NOTE, "/name", "revision", AuthenticationInfo.ANONYMOUS));

    assertSavedOnceByTicks();
  }

  @Test
  public void theNoteInMemoryIsSavedAfterAFailedImport() throws IOException {
    NoteWriter writer = mock(NoteWriter.class);
    doThrow(new IOException("no answer")).when(writer).write(eq(NOTE), any());
    Note former = new Note();
    former.setPath("/name");
    NoteManager known = mock(NoteManager.class);
    when(known.getNotesInfo()).thenReturn(Map.of(NOTE, "/name"));
    FileImport.Member member = mock(FileImport.Member.class, RETURNS_DEEP_STUBS);
    doReturn(saver).when(member).saver();
    ZeppelinNotes local = member.localNotes();
    doReturn(Optional.of(former)).when(local).inMemory(NOTE);
    OpenNotes open = member.openNotes();
    doAnswer(answerVoid((String id, OwnerAction action) -> action.run()))
        .when(open)
        .whileAlone(eq(NOTE), any());
    InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    FileImport imports =
        new FileImport(metadata, null, configuration, known, ownRepo(writer), member);
    ByteBuffer file = ByteBuffer.wrap("{}".getBytes(UTF_8));
    RestCall call = new RestCall(NOTE, "ann", "POST", FileImport.CALL, file, "");

    assertEquals("no answer", new String(imports.handle(call).getBody(), UTF_8));

    verify(member.localNotes()).reload(NOTE);
    assertSavedOnceByTicks();
  }

  private OwnNotebookRepo ownRepo(NoteWriter writer) throws IOException {
    OwnStorage storage = mock(OwnStorage.class);
    when(storage.stream(NOTE, "revision")).thenReturn(Streamed.of("{}".getBytes(UTF_8)));
    Note parsed = new Note();
    ZeppelinRelease zeppelin = mock(ZeppelinRelease.class);
    when(zeppelin.parse(null, NOTE, "{}")).thenReturn(parsed);
    when(storage.history()).thenReturn(mock(NoteVersions.class, Mockito.RETURNS_MOCKS));
    return new OwnNotebookRepo(
        storage,
        mock(VisibleVersions.class),
        zeppelin,
        null,
        () -> writer,
        () -> saver,
        Optional::empty);
  }

  /** A write that has failed may be durable, so the storage can differ from the memory. */
  private void assertSavedOnceByTicks() {
    assertEquals(List.of(), stored);
    ticks(MINUTE_TICKS);
    assertEquals(List.of(text), stored);
  }

  @Test
  public void aLossIsAnnouncedAfterTheTypedTextIsSavedAndUntilItIsSavedItself() throws IOException {
    when(server.announce(NOTE, VersionCause.DELETE_PARAGRAPH, new Author("ann", Author.Means.PAGE)))
        .thenAnswer(
            call -> {
              stored.add("announced");
              return (Runnable) () -> stored.add("withdrawn");
            });
    type("typed");
    contexts
        .begin()
        .admit(
            new Requester(
                NOTE,
                Change.NOTE,
                "ann",
                Set::of,
                Optional.of(VersionCause.DELETE_PARAGRAPH),
                true));
    text = "rest";
    failSaves();
    assertThrows(IOException.class, () -> contexts.current().complete(errors::add));
    contexts.end();
    duringSave = () -> {};
    ticks(MINUTE_TICKS);
    assertEquals(List.of("typed", "announced", "rest", "withdrawn"), stored);
  }
}
