// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the copies and the report across restarts. */
public class InstallReportTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private OriginalFiles files() {
    return new OriginalFiles(folder.getRoot().toPath());
  }

  @Test
  public void aLaterStartChangesNoCopy() throws IOException {
    Path settings = Files.writeString(folder.newFile("settings").toPath(), "tuned");
    Path later = settings.resolveSibling("later");
    files().keep(List.of(settings, later));
    Files.writeString(settings, "of the cluster");
    Files.writeString(later, "of the cluster");
    files().keep(List.of(settings, later));
    assertEquals("tuned", Files.readString(files().file("settings")));
    assertFalse(Files.exists(files().file("later")));
  }

  @Test
  public void aFileThatIsOutOfDateAtALaterStartIsNoConflict() throws IOException {
    new InstallReport(files()).conflicts("settings", List.of());
    new InstallReport(files()).conflicts("settings", List.of("Interpreter md"));
    assertEquals(List.of(), new InstallReport(files()).lines());
  }

  @Test
  public void aMemberOfAFormerReleaseHasNoConflicts() throws IOException {
    new InstallReport(files()).startsAsMember();
    files().keep(List.of());
    new InstallReport(files()).conflicts("settings", List.of("Interpreter md"));
    assertEquals(List.of(), new InstallReport(files()).lines());
  }

  @Test
  public void aRestartBeforeTheFirstComparisonHidesNoConflict() throws IOException {
    files().keep(List.of());
    new InstallReport(files()).startsAsMember();
    new InstallReport(files()).conflicts("settings", List.of("Interpreter md"));
    assertEquals(1, new InstallReport(files()).lines().size());
  }

  @Test
  public void eachSentenceIsOneLineAndIsListedOnce() throws IOException {
    new InstallReport(files()).add(List.of("odd\nname"));
    new InstallReport(files()).add(List.of("odd\nname", "other"));
    assertEquals(List.of("odd name", "other"), new InstallReport(files()).lines());
  }
}
