// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentialsFile;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** From the metadata of one cluster to those of a new one. */
public class BackupMetadataTest {

  private static final CredentialsFile KEY = new ZeppelinCredentialsFile("0123456789abcdef");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FakeNotes former = cluster();
  private final FakeNotes next = cluster();

  private static FakeNotes cluster() {
    FakeNotes notes = new FakeNotes();
    commit(notes, Commands.raise(Format.UNDERSTOOD, "test"));
    return notes;
  }

  private static void commit(FakeNotes notes, Command command) {
    notes.metadata.commit(List.of(command)).join();
  }

  private static EntryValue text(String text) {
    return EntryValue.lock(new LockEntry(text, ""));
  }

  private static EntryValue token(String recovery) {
    return EntryValue.token(new TokenEntry("ci", List.of(), 1, 2, recovery, true));
  }

  private MetadataView restore() throws IOException {
    return restore(BackupMetadata.of(former.metadata.local(), KEY));
  }

  private MetadataView restore(byte[] backup) throws IOException {
    Path file = folder.getRoot().toPath().resolve(RestoredMetadata.FILE);
    Files.write(file, RestoredMetadata.content(BackupMetadata.read(backup, KEY)));
    new RestoredMetadata(next.metadata, file.getParent()).commit();
    assertFalse(Files.exists(file));
    return next.metadata.local();
  }

  @Test
  public void recordsThatOnlyEarlierReleasesUseAreLeftOut() throws IOException {
    String value = Base64.getEncoder().encodeToString(Codec.encode(text("ann")));
    MetadataView view =
        restore(NoteFiles.json(Map.of("lock/paths-kept", value, "lock/author/r", value)));
    assertEquals(Optional.of("ann"), view.value(Schema.REVISION_AUTHORS, "r"));
    assertEquals(0, view.version("lock/paths-kept"));
  }

  @Test
  public void aRecordOfALaterReleaseIsNotLeftOutSilently() {
    // Thrift's compact form of a union with an empty struct in field 1000.
    byte[] value = {0x0c, (byte) 0xd0, 0x0f, 0, 0};
    byte[] file = NoteFiles.json(Map.of("later/x", Base64.getEncoder().encodeToString(value)));
    assertThrows(IOException.class, () -> BackupMetadata.read(file, KEY));
  }

  @Test
  public void namesOutsideOfAsciiReturn() throws IOException {
    commit(former, Schema.LOCKED_OUT_USERS.put("jürgen", Flag.SET));
    assertEquals(Set.of("jürgen"), restore().versions(Schema.LOCKED_OUT_USERS).keySet());
  }

  @Test
  public void eachStoredPartOfANoteIsInTheBackup() {
    assertEquals(
        "NoteBackup must write a new part",
        "[NOTE, REVISIONS, PATCH, HISTORY]",
        Arrays.toString(ContentEntry._Fields.values()));
  }

  @Test
  public void endedRunsKeepTheirOrderAndRunningOnesStayBehind() throws IOException {
    former.put("lock/ran/A/z", text("früher"));
    former.put("lock/ran/A/a", text("later"));
    former.put("lock/ran/B/b", text("other"));
    former.put("lock/ran/C/c", text("x".repeat(40_000)));
    former.put("lock/run/A", text("running"));
    MetadataView view = restore();
    assertEquals(text("früher"), view.get("lock/ran/A/z").orElseThrow().getValue());
    long first = view.version("lock/ran/A/z");
    assertEquals(first, view.version("lock/ran/B/b"));
    assertEquals("too large for that commit", first + 1, view.version("lock/ran/C/c"));
    assertEquals(first + 2, view.version("lock/ran/A/a"));
    assertEquals(0, view.version("lock/run/A"));
  }

  @Test
  public void tokensKeepTheirExpiryAndTheirEndByARecovery() throws IOException {
    former.put("token/before", token(""));
    commit(former, RecoveryMark.set(former.metadata.local(), ClusterIdentity.NEW.completed(1)));
    former.put("token/after", token(RecoveryMark.suffix(former.metadata.local())));
    MetadataView view = restore();
    assertEquals(
        token(RecoveryMark.suffix(view)), view.get("token/after").orElseThrow().getValue());
    assertEquals(token("ended"), view.get("token/before").orElseThrow().getValue());
  }

  @Test
  public void aRepeatedImportUndoesNoChange() throws IOException {
    former.put("token/revoked", token(""));
    former.put("lock/author/r", text("ann"));
    next.put("lock/author/r", text("bob"));
    assertEquals(1, restore().list(Keys.TOKEN_PREFIX).size());
    commit(next, Commands.delete("token/revoked"));
    MetadataView view = restore();
    assertEquals(List.of(), view.list(Keys.TOKEN_PREFIX));
    assertEquals(text("bob"), view.get("lock/author/r").orElseThrow().getValue());
  }

  @Test
  public void theFileNeedsTheKeyOfTheCredentials() throws IOException {
    former.put("token/digest", token(""));
    byte[] file = BackupMetadata.of(former.metadata.local(), KEY);
    assertFalse(new String(file, StandardCharsets.UTF_8).contains("digest"));
    CredentialsFile none = new ZeppelinCredentialsFile(null);
    assertThrows(IOException.class, () -> BackupMetadata.read(file, none));
  }
}
