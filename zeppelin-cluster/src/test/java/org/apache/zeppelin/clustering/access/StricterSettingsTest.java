// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** For how long the settings of another server count. */
public class StricterSettingsTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final AppliedLog log = new AppliedLog();
  private final MetadataStatus status = mock(MetadataStatus.class);

  private StricterSettings server(String id, String publicNotes) {
    return server(id, Map.of(StricterSettings.PUBLIC, publicNotes), false);
  }

  private StricterSettings server(String id, Map<String, String> values, boolean anonymous) {
    Metadata metadata = log.server(false);
    doReturn(id).when(metadata).serverId();
    doReturn(status).when(metadata).status();
    return new StricterSettings(metadata, values, anonymous);
  }

  /** Starts the server, and returns whether it serves users. */
  private boolean start(String id, String logins, boolean anonymous) throws IOException {
    StricterSettings server = server(id, Map.of(StricterSettings.LOGINS, logins), anonymous);
    server.publish(folder.getRoot().toPath());
    server.publish(folder.getRoot().toPath());
    return server.missingLogins().isEmpty();
  }

  @Test
  public void aClusterThatHadLoginsServesNobodyWithoutThemUntilItIsToldTo() throws IOException {
    log.commit(Command.raiseFormat(new RaiseFormatCommand(Format.SAFE_DEFAULTS, "0.6.0")));
    assertTrue(start("a", "missing", false));
    assertTrue(start("a", StricterSettings.PRESENT, false));
    assertTrue(start("b", StricterSettings.PRESENT, false));

    // An upgrade that forgets the file.
    assertFalse(start("a", "missing", false) || start("b", "missing", false));
    log.commit(Command.raiseFormat(new RaiseFormatCommand(Format.REAL_FILES, "0.7.0")));
    assertFalse(start("a", "missing", false) || start("b", "missing", false));

    // A recovery under another name.
    when(status.leading()).thenReturn(true);
    when(status.servers()).thenReturn(List.of("c", "d"));
    assertFalse(start("c", "missing", false));

    assertTrue(start("d", StricterSettings.PRESENT, false));
    assertFalse(start("c", "missing", true));
    assertTrue(start("d", "missing", true));
    assertTrue(start("c", "missing", false));
  }

  @Test
  public void aValueCountsUntilItsServerIsRemoved() throws IOException {
    log.commit(Command.raiseFormat(new RaiseFormatCommand(Format.SAFE_DEFAULTS, "0.6.0")));
    when(status.leading()).thenReturn(true);
    when(status.servers()).thenReturn(List.of("a", "b"));
    Path directory = folder.getRoot().toPath();
    StricterSettings lax = server("b", "true");
    server("a", "false").publish(directory);
    lax.publish(directory);
    lax.publish(directory);
    assertFalse(lax.makesNotesPublic());
    assertEquals(
        List.of("zeppelin.notebook.public is false on a; true on b"),
        StricterSettings.lastDifferences(directory));

    when(status.servers()).thenReturn(List.of("b"));
    lax.publish(directory);
    lax.publish(directory);
    assertTrue(lax.makesNotesPublic());
    assertEquals(List.of(), StricterSettings.lastDifferences(directory));
  }
}
