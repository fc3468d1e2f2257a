// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests that nothing takes the backup of a shared storage for another one. */
public class SharedBackupTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AppliedLog log = new AppliedLog();
  private final CredentialsFile credentials = mock(CredentialsFile.class);
  private Path backup;

  @Before
  public void write() throws IOException {
    when(credentials.encrypt(any())).thenAnswer(call -> call.getArgument(0));
    backup = folder.getRoot().toPath().resolve("backup");
    SharedBackup.write(backup, "production", log.state(), credentials);
  }

  @Test
  public void restoreSaysWhatToDoInstead() {
    String refusal =
        assertThrows(IOException.class, () -> BackupRestore.faults(backup)).getMessage();
    assertTrue(refusal, refusal.contains("copy the files"));
  }

  @Test
  public void anotherClusterDoesNotOverwriteIt() {
    assertThrows(
        IOException.class, () -> SharedBackup.write(backup, "test", log.state(), credentials));
  }
}
