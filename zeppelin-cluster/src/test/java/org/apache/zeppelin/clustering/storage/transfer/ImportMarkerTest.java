// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ImportMarkerTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void onlyOneClusterImportsADirectory() throws IOException {
    ImportMarker marker = new ImportMarker(folder.getRoot().toPath());
    assertFalse(marker.exists());
    marker.mark("first");
    marker.mark("first");
    String message = assertThrows(IOException.class, () -> marker.mark("second")).getMessage();
    assertTrue(message, message.contains("out of date"));
    marker.mark("first");
  }

  @Test
  public void aDirectoryThatCannotBeWrittenIsImportedWithoutTheMarker() throws IOException {
    ImportMarker marker = new ImportMarker(folder.newFile().toPath());
    marker.mark("first");
    assertFalse(marker.exists());
  }
}
