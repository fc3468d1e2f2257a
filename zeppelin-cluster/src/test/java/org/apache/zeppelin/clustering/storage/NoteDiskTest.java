// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class NoteDiskTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theReplicasChangeOnlyWhenTheNewDirectoryCanBeWritten() throws Exception {
    InMemoryMetadata metadata = spy(new InMemoryMetadata(Format.UNDERSTOOD));
    metadata.apply(
        Commands.put(Keys.NOTE_STORE, EntryValue.store(new StoreEntry("id", List.of("a")))));
    Path directory = folder.newFolder().toPath();
    NoteDisk disk = new NoteDisk(directory, 0, () -> 0);

    // A directory in place of the file.
    Path obstacle = Files.createDirectory(directory.resolve(".id.new"));
    assertThrows(IOException.class, () -> disk.open(metadata));
    verify(metadata, never()).commit(any());
    assertFalse(disk.isOpen());

    Files.delete(obstacle);
    disk.open(metadata);
    verify(metadata, times(1)).commit(any());
    assertTrue(disk.isOpen());
  }
}
