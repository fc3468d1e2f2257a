// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class StorageDirectoryTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  private final DurableFiles disk = mock(DurableFiles.class);
  private StorageDirectory storage;

  private static StorageDirectory storage(Path home, DurableFiles disk) {
    Config settings = TestConfig.server("a:1", "b:1").with(Settings.DIR, home);
    return new StorageDirectory(settings, RaftOptions.groupId("zeppelin"), disk);
  }

  @Before
  public void vote() throws IOException {
    storage = storage(folder.getRoot().toPath(), disk);
    Files.createDirectories(storage.logDir());
    vote(1);
  }

  private void vote(int term) throws IOException {
    Files.writeString(storage.logDir().resolve("raft-meta"), "term=" + term + "\nvotedFor=a");
  }

  /** Between an election and the first heartbeat, an fsync can take longer than the timeout. */
  @Test
  public void onlyAChangedVoteIsFlushed() throws IOException {
    storage.files().flushVote();
    storage.files().flushVote();
    verify(disk, times(1)).flushNames(storage.logDir());
    vote(2);
    storage.files().flushVote();
    verify(disk, times(2)).flushNames(storage.logDir());
  }

  @Test
  public void aVoteThatWasNotFlushedIsFlushedAgain() throws IOException {
    doThrow(new IOException("Input/output error")).doNothing().when(disk).flushNames(any());
    assertThrows(IOException.class, storage.files()::flushVote);
    storage.files().flushVote();
    verify(disk, times(2)).flushNames(storage.logDir());
  }

  @Test
  public void aStartFlushesTheNamesAboveTheLogAlthoughAParentIsUnreadable() throws IOException {
    Path top = folder.newFolder().toPath();
    Path home = top.resolve("unreadable/new/cluster");
    DurableFiles real = spy(new DurableFiles());
    doThrow(new AccessDeniedException("")).when(real).flushNames(top.resolve("unreadable"));
    StorageDirectory first = storage(home, real);

    first.startupOption();
    verify(real).flushNames(home.getParent());
    verify(real).flushNames(top);

    Files.createDirectories(first.logDir());
    first.markUsed();
    verify(real).flushNames(first.raftDir());
    verify(real).flushNames(first.logDir().getParent());
  }
}
