// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.apache.log4j.Logger;
import org.apache.log4j.SimpleLayout;
import org.apache.log4j.WriterAppender;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;

/** Server a saves and folds notes. It is the only replica, and has no session at first. */
public class PatchFoldingTest {
  private static final String NOTE = "n";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AppliedLog log = new AppliedLog();
  private final Metadata metadata = log.metadata();
  private final MetadataStatus status = mock(MetadataStatus.class);
  private SegmentServers servers;
  private SegmentReplication replication;
  private NoteTexts texts;
  private PatchFolding folding;

  @Before
  public void start() throws IOException {
    servers = new SegmentServers(folder.newFolder());
    when(servers.disk().isOpen()).thenReturn(true);
    when(metadata.status()).thenReturn(status);
    when(status.leading()).thenReturn(true);
    replication =
        new SegmentReplication("a", servers.disk(), servers.transfer(), id -> {}, System::nanoTime);
    NoteTextCache recent = new NoteTextCache(1 << 20);
    NoteCommitter committer = new NoteCommitter(metadata, replication, recent);
    texts = new NoteTexts(metadata, servers.disk(), servers.transfer(), committer, recent);
    folding = new PatchFolding(metadata, texts, new NoteMonitors());
    log.commit(Commands.raise(5, "former"));
    log.useOwnStorage();
    log.claim(NOTE);
    committer.saveNew(
        metadata.local().version(Keys.note(NOTE)),
        Map.of(NOTE, "first".getBytes(UTF_8)),
        List.of());
    log.commit(Commands.raise(OldFormats.PATCHES, "present"));
    save("patched");
    assertTrue(pointer().isSetPatch());
  }

  @After
  public void stop() {
    replication.close();
  }

  private ContentEntry pointer() {
    return metadata.local().get(Keys.content(NOTE)).orElseThrow().getValue().getContent();
  }

  private void save(String text) throws IOException {
    long claim = metadata.local().version(Keys.note(NOTE));
    texts.save(
        NOTE, claim, text.getBytes(UTF_8), folding.admits(NOTE, claim), NoteTexts.ListUpdate.NONE);
    assertEquals(text, new String(texts.read(NOTE), UTF_8));
  }

  /** Gives the note's pointer to open notes of another server. */
  private void others(int count) {
    for (int i = 0; i < count; i++) {
      log.claim("other" + i);
      log.put(Keys.content("other" + i), EntryValue.content(pointer()));
    }
  }

  private void assertFolds() throws IOException {
    folding.run();
    assertFalse(pointer().isSetPatch());
    texts.forget(NOTE);
    assertEquals("patched", new String(texts.read(NOTE), UTF_8));
  }

  @Category(Slow.class)
  @Test
  public void aLargeNoteGetsNoPatch() throws IOException {
    String text = "x".repeat(NoteTexts.MAX_PATCHED_BYTES - 1);
    save(text);
    save(text + "a");
    assertTrue(pointer().isSetPatch());
    save(text + "ab");
    assertFalse(pointer().isSetPatch());
    save("x");
    assertFalse("a read would need the large text", pointer().isSetPatch());
  }

  @Test
  public void atTheLimitOnlyNotesWithAPatchGetAnother() throws IOException {
    others(PatchFolding.MAX_NOTES - 1);
    folding.run();
    assertTrue(folding.admits(NOTE, 1));
    assertFalse(folding.admits("further", 1));
    log.save("other0");
    folding.run();
    assertTrue(folding.admits("further", 1));
  }

  @Test
  public void theLeaderWaitsForAReplicaThatStops() throws IOException {
    log.remove(Keys.note(NOTE));
    folding.run();
    assertTrue(pointer().isSetPatch());
    log.commit(Commands.open("session", "a"));
    assertFolds();
  }

  @Test
  public void theLeaderWaitsForAListenerThatStops() throws IOException {
    when(status.servers()).thenReturn(List.of("a", "listener"));
    log.commit(Commands.open("session", "a"));
    log.remove(Keys.note(NOTE));
    assertTrue(folding.run());
    assertTrue(pointer().isSetPatch());
    log.commit(Commands.open("other", "listener"));
    assertFolds();
  }

  @Test
  public void aFollowerIsNotFinishedWhileAFoldIsDue() throws IOException {
    log.commit(Commands.open("session", "a"));
    when(status.leading()).thenReturn(false);
    assertTrue(folding.run());
    log.remove(Keys.note(NOTE));
    assertFalse(folding.run());
    assertTrue(pointer().isSetPatch());
    when(status.leading()).thenReturn(true);
    assertFolds();
    assertTrue(folding.run());
  }

  @Test
  public void aLastingFailureIsRetriedWithOneWarning() throws IOException {
    log.commit(Commands.open("session", "a"));
    log.put(Keys.content(".invalid"), EntryValue.content(pointer()));
    StringWriter lines = new StringWriter();
    WriterAppender appender = new WriterAppender(new SimpleLayout(), lines);
    Logger.getLogger(PatchFolding.class).addAppender(appender);
    try {
      for (int i = 0; i < 10; i++) {
        assertFalse(folding.run());
      }
    } finally {
      Logger.getLogger(PatchFolding.class).removeAppender(appender);
    }
    assertEquals(1, lines.toString().lines().filter(line -> line.startsWith("WARN")).count());
  }

  @Test
  public void withManyPatchesTheLeaderWaitsForNoReplica() throws IOException {
    log.remove(Keys.note(NOTE));
    others(PatchFolding.MAX_NOTES / 2);
    assertFolds();
  }

  @Test
  public void aNoteThatIsOpenedDuringTheRunIsLeftToItsOwner() throws IOException {
    log.remove(Keys.note(NOTE));
    log.commit(Commands.open("session", "a"));
    when(status.leading())
        .thenAnswer(
            call -> {
              log.claim(NOTE);
              return true;
            });
    folding.run();
    assertEquals("the last request", metadata.local().version("note/n"), metadata.local().index());
  }

  @Test
  public void anInvalidNoteDelaysTheOthersByOneRun() throws IOException {
    log.commit(Commands.open("session", "a"));
    log.put(Keys.content(".invalid"), EntryValue.content(pointer()));
    log.remove(Keys.note(NOTE));
    folding.run();
    assertFolds();
  }

  @Test
  public void aNoteThatFillsTheHeapDelaysTheOthersByOneRun() throws IOException {
    log.commit(Commands.open("session", "a"));
    log.put(Keys.content("large"), EntryValue.content(pointer()));
    log.remove(Keys.note(NOTE));
    NoteTexts failing = mock(NoteTexts.class, delegatesTo(texts));
    doThrow(new OutOfMemoryError("of the test")).when(failing).last("large", false);
    folding = new PatchFolding(metadata, failing, new NoteMonitors());
    folding.run();
    assertFolds();
  }

  @Test
  public void anOwnerWhoseDiskIsNotOpenSavesOnTheOthers() throws Exception {
    log.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of("a", "b", "c"))));
    servers.joins("b");
    servers.joins("c");
    when(servers.disk().isOpen()).thenReturn(false);
    doThrow(new IOException("not ready")).when(servers.disk()).store();
    save("elsewhere");
    assertFalse(pointer().isSetPatch());
  }
}
