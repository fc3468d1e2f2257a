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

  /** Starts the server, and returns why it serves nobody. */
  private String start(String id, String logins, boolean anonymous) throws IOException {
    StricterSettings server = server(id, Map.of(StricterSettings.LOGINS, logins), anonymous);
    String before = server.missingLogins().orElse("");
    server.publish(folder.getRoot().toPath());
    assertEquals(before, server.missingLogins().orElse(""));
    return before;
  }

  @Test
  public void aClusterThatHadLoginsServesNobodyWithoutThemUntilAllServersAreToldTo()
      throws IOException {
    log.commit(Command.raiseFormat(new RaiseFormatCommand(Format.SAFE_DEFAULTS, "0.6.0")));
    assertEquals("", start("a", "missing", false));
    assertEquals("", start("a", StricterSettings.PRESENT, false));
    assertEquals("", start("b", StricterSettings.PRESENT, false));

    assertTrue(start("a", "missing", false).contains("other servers require a login"));
    for (String server : List.of("b", "a", "b", "new")) {
      assertTrue(server, start(server, "missing", false).contains("the cluster had logins"));
    }
    assertTrue(start("a", "missing", true).contains("the cluster had logins"));
    assertEquals("", start("b", "missing", true));
    assertEquals("", start("a", "missing", false));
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
