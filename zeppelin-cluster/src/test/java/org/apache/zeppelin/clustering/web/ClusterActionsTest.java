// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.imports.ImportRequest;
import org.apache.zeppelin.clustering.servers.MemberControl;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.storage.transfer.BackupPart;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ClusterActionsTest {

  private final List<Path> backups = new ArrayList<>();
  private final List<String> lacks = new ArrayList<>();
  private final ClusterActions actions =
      new ClusterActions(
          mock(Servers.class),
          mock(MemberControl.class),
          mock(DepartedUsers.class),
          mock(StoredCredentials.class),
          directory -> {
            backups.add(directory);
            return lacks;
          },
          () -> "",
          Echo::new,
          100,
          server -> "");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** Answers with what it receives. */
  private static final class Echo implements ClusterActions.Import {
    @Override
    public Map<String, Object> run(ImportRequest request, String text, boolean dryRun) {
      return Map.of("result", request.permission.map(each -> text + each).orElse("dry=" + dryRun));
    }

    @Override
    public List<Map<String, Object>> restore(
        BackupPart part, List<ImportRequest> requests, boolean dryRun) {
      List<Map<String, Object>> notes = new ArrayList<>();
      requests.forEach(
          each -> notes.add(Map.of(each.path, each.permission.orElseThrow().toString())));
      return notes;
    }
  }

  @Test
  public void onlyTheChosenNotesOfAnIntactBackupAreRestored() throws IOException {
    folder.newFolder("notebook", "team");
    for (String name : List.of("team/a_A", "team/b_B", "teamwork_C")) {
      folder.newFile("notebook/" + name + ".zpln");
    }
    Files.writeString(
        folder.newFolder("conf").toPath().resolve("notebook-authorization.json"),
        "{'authInfo':{'A':{'owners':['bob'],'readers':['cy'],'writers':[],'runners':[]}}}");
    Object a = Map.of("/team/a", "{OWNERS=[bob], READERS=[cy], WRITERS=[], RUNNERS=[]}");
    Object b = Map.of("/team/b", "{OWNERS=[ann], READERS=[ann], WRITERS=[ann], RUNNERS=[ann]}");
    assertEquals(List.of(a, b), restoreOnly("'/team'"));
    assertEquals(List.of(a), restoreOnly("'team/a'"));
    assertEquals(List.of(b), restoreOnly("'B'"));
    for (String wrong : List.of("''", "'/tea'", "'A','replace':'yes'")) {
      assertThrows(IllegalArgumentException.class, () -> restoreOnly(wrong));
    }
    folder.newFile("backup.json");
    assertThrows(IllegalArgumentException.class, () -> restoreOnly("'A'"));
    assertEquals(List.of(a), restoreOnly("'A','force':true"));
  }

  private Object restoreOnly(String only) throws IOException {
    String body = "{'directory':'" + folder.getRoot() + "','only':" + only + "}";
    return ((Map<?, ?>) actions.restore(body.getBytes(StandardCharsets.UTF_8), "ann").body)
        .get("notes");
  }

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
    return actions.backUp(new JsonBody(body.getBytes(StandardCharsets.UTF_8))).status == 200;
  }

  /** A relative path would depend on where the server was started. */
  @Test
  public void aBackupNeedsAnAbsolutePath() throws IOException {
    assertTrue(backUp("{\"directory\":\"/backup\"}"));
    assertThrows(IllegalArgumentException.class, () -> backUp("{\"directory\":\"backup\"}"));
    assertThrows(IllegalArgumentException.class, () -> backUp(""));
    assertEquals(List.of(Path.of("/backup")), backups);
  }

  @Test
  public void aRefusalNamesWhatThePersonHasTyped() {
    assertEquals(
        "The directory must be an absolute path on the server, not 'b'",
        assertThrows(IllegalArgumentException.class, () -> backUp("{'directory':'b'}"))
            .getMessage());
    JsonBody body = new JsonBody("{'address':'host4'}".getBytes(StandardCharsets.UTF_8));
    assertEquals(
        "The address must be host:port, not 'host4'",
        assertThrows(IllegalArgumentException.class, () -> body.server("address")).getMessage());
  }

  @Test
  public void aBackupFailsIfItLacksANote() throws IOException {
    JsonBody request = new JsonBody("{\"directory\":\"/backup\"}".getBytes(StandardCharsets.UTF_8));

    assertEquals(200, actions.backUp(request).status);
    lacks.add("Note /plan");
    Outcome outcome = actions.backUp(request);
    assertEquals(503, outcome.status);
    assertTrue(outcome.message, outcome.message.endsWith("Note /plan"));
    assertEquals(Map.of("lacks", lacks), outcome.body);
  }
}
