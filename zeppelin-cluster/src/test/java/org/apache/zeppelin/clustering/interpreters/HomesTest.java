// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.junit.Test;

/** Which machines a process prefers for their files, and which failures get a hint. */
public class HomesTest {

  private static final String SH = "sh-shared_process";
  private static final String PYTHON = "python-ann";
  private static final Map<String, String> BOTH = Map.of(SH, "sh", PYTHON, "python");

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final Homes homes = new Homes(metadata);

  private static GroupRequest request(String group) {
    String setting = group.replaceFirst("[-_].*", "");
    return new GroupRequest(group, setting, setting, "ann", "N", Map.of(), Set.of());
  }

  private void run(String group, String launcher) {
    String setting = request(group).settingId();
    ProcessEntry process =
        new ProcessEntry(group, setting, setting, "ann", "N", ProcessState.RUNNING, "z:1", "s")
            .setLauncher(launcher);
    metadata.apply(Command.put(new PutCommand(Keys.process(group), EntryValue.process(process))));
    homes.runsIn(group);
  }

  private String best(GroupRequest request) {
    return Homes.preferred(metadata.local(), request).get(0);
  }

  @Test
  public void scopesAreOrderedFromWideToNarrow() {
    Map<String, String> all = Map.of(SH, "sh", PYTHON, "python", "r-N", "r");
    assertEquals(
        List.of("shared_process", "ann", "N", "ann-N"),
        Homes.scopes(request("spark-ann-N").beside(all)));
  }

  @Test
  public void aProcessFollowsTheWidestScopeOfItsNoteThatHasAMachine() {
    run(PYTHON, "a:1");
    assertEquals("a", best(request(SH).beside(BOTH)));
    run(SH, "b:1");
    run(SH, "c:1");
    assertEquals("c", best(request(PYTHON).beside(BOTH)));
    assertEquals("b", best(request("r-shared_process").beside(Map.of(PYTHON, "python"))));
    assertEquals("a", best(request("spark-ann")));
  }

  @Test
  public void onlyAnotherMachineGivesAHint() {
    run(SH, "a:1");
    run(PYTHON, "a:2");
    assertEquals(Optional.empty(), homes.hint(PYTHON, BOTH));
    run(PYTHON, "b:1");
    String hint = homes.hint(PYTHON, BOTH).orElseThrow();
    assertTrue(hint, hint.contains("on machine b, but interpreter sh runs on a."));
    assertTrue("not the error of a run", ProcessEnds.isReason(hint));
    assertEquals(Optional.empty(), homes.hint(PYTHON, Map.of()));
  }

  @Test
  public void aScheduleThatHasMovedGetsAHintAndReturns() {
    run("sh-isolated-N-1", "a:1");
    long version = metadata.local().version("home/N");
    run("sh-isolated-N-2", "a:1");
    assertEquals("no commit", version, metadata.local().version("home/N"));
    assertEquals(Optional.empty(), homes.hint("sh-isolated-N-2", Map.of()));
    run("sh-isolated-N-3", "b:1");
    String hint = homes.hint("sh-isolated-N-3", Map.of()).orElseThrow();
    assertTrue(hint, hint.contains("on machine b, but earlier runs of this note used a."));
    assertEquals("a", best(request("sh-isolated-N-4")));
  }

  @Test
  public void aProcessAwayFromItsUsersFilesGetsAHintUntilItReturns() {
    Map<String, String> alone = Map.of(PYTHON, "python");
    run(PYTHON, "a:1");
    run(PYTHON, "b:1");
    String hint = homes.hint(PYTHON, alone).orElseThrow();
    assertTrue(hint, hint.contains("on machine b, but earlier paragraphs ran on a."));
    run("python-isolated-N-1", "b:1");
    assertEquals(Optional.of(hint), homes.hint("python-isolated-N-1", Map.of()));
    run(PYTHON, "a:1");
    assertEquals(Optional.empty(), homes.hint(PYTHON, alone));
  }

  @Test
  public void onlyErrorsThatAMissingFileCanCauseGetAHint() {
    for (String error :
        List.of(
            "FileNotFoundError: [Errno 2] No such file or directory: 'a'",
            "ModuleNotFoundError: No module named 'a'",
            "java.nio.file.NoSuchFileException: a",
            "AnalysisException: Path does not exist: file:/a",
            "cannot open the connection",
            "there is no package called 'a'",
            "ExitValue: 1")) {
      assertTrue(error, Homes.mayLackFile(error));
    }
    for (String error :
        List.of(
            "File <stdin>, line 1: KeyError: 1",
            "NameError: name 'a' is not defined",
            "<console>:1: error: not found: value a",
            "Python was killed (SIGKILL)")) {
      assertFalse(error, Homes.mayLackFile(error));
    }
  }

  @Test
  public void aRemovedNoteLeavesNoEntry() {
    List.of(PYTHON, "r-ann-N", "sh-isolated-N-1", "r-MN").forEach(group -> run(group, "a:1"));
    homes.forget("N");
    assertEquals(Set.of("ann", "MN"), metadata.local().versions(Keys.HOME_PREFIX).keySet());
  }

  @Test
  public void clientSessionsAndProcessesWithoutAKnownMachineAreNotRecorded() {
    run("sh_1772330584000", "a:1");
    run(PYTHON, null);
    assertEquals(List.of(), metadata.local().list(Keys.HOME_PREFIX));
  }
}
