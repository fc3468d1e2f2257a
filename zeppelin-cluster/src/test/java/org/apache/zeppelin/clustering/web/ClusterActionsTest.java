// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.servers.MemberControl;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;

public class ClusterActionsTest {

  private final List<Path> backups = new ArrayList<>();
  private final ClusterActions actions =
      new ClusterActions(
          mock(Servers.class),
          mock(MemberControl.class),
          user -> 0,
          directory -> {
            backups.add(directory);
            return List.of();
          },
          () ->
              (id, path, text, permission, dryRun, user) ->
                  Map.of("result", permission.map(each -> text + each).orElse("dry=" + dryRun)),
          mock(ProcessActions.class),
          mock(Notices.class),
          100);

  @Test
  public void aMisspelledDryRunImportsNothing() throws IOException {
    assertThrows(IllegalArgumentException.class, () -> importNote("'yes'"));
    assertEquals(Map.of("result", "dry=true"), importNote("true"));
  }

  @Test
  public void aNoteOfABackupHasItsPermissionsOrIsPrivate() throws IOException {
    assertEquals(
        Map.of("result", "T{OWNERS=[bob], READERS=[team], WRITERS=[cy], RUNNERS=[]}"),
        restore("{'owners':['bob'],'readers':['team'],'writers':['cy'],'runners':[]}"));
    for (String unknown : List.of("null", "{'owners':['nobody: not found']}")) {
      assertEquals(
          Map.of("result", "T{OWNERS=[ann], READERS=[ann], WRITERS=[ann], RUNNERS=[ann]}"),
          restore(unknown));
    }
    for (String damaged :
        List.of("7", "{}", "{'owners':['bob'],'readers':[' '],'writers':[],'runners':[]}")) {
      assertThrows(IllegalArgumentException.class, () -> restore(damaged));
    }
  }

  @Test
  public void aLargeFileIsRefused() {
    String fields = "false,'text':'" + "x".repeat(101) + "'";
    assertEquals(
        ClusterActions.tooLarge(100),
        assertThrows(IllegalArgumentException.class, () -> importNote(fields)).getMessage());
  }

  private Object restore(String permissions) throws IOException {
    return importNote("false,'backup':{'text':'T','permissions':" + permissions + "}");
  }

  private Object importNote(String dryRun) throws IOException {
    String body = "{'path':'/a','text':'{}','dryRun':" + dryRun + "}";
    return actions.importNote(body.getBytes(StandardCharsets.UTF_8), "ann").body;
  }

  private boolean backUp(String body) throws IOException {
    return actions.act("POST", "backup", body.getBytes(StandardCharsets.UTF_8), "ann").isPresent();
  }

  /** A relative path would depend on where the server was started. */
  @Test
  public void aBackupNeedsAnAbsolutePath() throws IOException {
    assertTrue(backUp("{\"directory\":\"/backup\"}"));
    assertThrows(IllegalArgumentException.class, () -> backUp("{\"directory\":\"backup\"}"));
    assertThrows(IllegalArgumentException.class, () -> backUp(""));
    assertEquals(List.of(Path.of("/backup")), backups);
  }
}
