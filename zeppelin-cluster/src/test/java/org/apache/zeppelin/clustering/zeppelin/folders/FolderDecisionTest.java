// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.OutsideTmp;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which sites must choose their folders, and what is proposed to them. */
public class FolderDecisionTest {

  @Rule public final TemporaryFolder folder = OutsideTmp.folder();

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private FolderSite site;

  @Before
  public void install() throws IOException {
    site = new FolderSite(folder.getRoot().toPath());
  }

  private FolderDecision decision() {
    return new FolderDecision(site.settings, site.folders());
  }

  private void decide(String home, String folders) {
    site.set(Settings.INTERPRETER_HOME, home);
    site.set(Settings.INTERPRETER_FOLDERS, folders);
  }

  private String proposal() throws IOException {
    List<String> lines = new FolderProposal(site.settings, site.files()).lines("zeppelin");
    return String.join("\n", lines).replace(site.top.toString(), "TOP") + "\n";
  }

  @Test
  public void aSiteWithNotesOfItsOwnSetsBothSettings() throws IOException {
    site.file("zeppelin/notebook/Spark Tutorial/Basics_2A94M5J1Z.zpln", "{}");
    assertFalse(decision().isMissing(false));
    assertTrue("notes in S3", decision().isMissing(true));
    site.file("zeppelin/notebook/Sales_2AAAAAAAA.zpln", "{}");
    assertTrue(decision().isMissing(false));
    decide("", "undecided");
    assertTrue(decision().isMissing(false));
    assertThrows(IOException.class, () -> decision().require(metadata));
    decide("", "");
    assertFalse(decision().isMissing(false));
    decision().require(metadata);
  }

  @Test
  public void aHomeWithZeppelinInItIsNotProposed() throws IOException {
    site.file("account/config.yaml", "");
    assertTrue(proposal(), proposal().contains("interpreter.home=TOP/account\n"));
    site.set(Settings.DIR, "TOP/account/state");
    site.folder("account/state");
    String text = proposal();
    assertTrue(text, text.contains("interpreter.home=none\n"));
    assertTrue(text, text.endsWith("open folder:\n  TOP/account/config.yaml\n"));
  }

  @Test
  public void neitherTutorialsNorFilesOfTheModuleAreProposed() throws IOException {
    site.file("zeppelin/conf/interpreter.json.written-by-host1_6000", "");
    site.file("zeppelin/notebook/Spark Tutorial/Basics_2A94M5J1Z.zpln", "'TOP/account/x'");
    String text = proposal();
    assertTrue(text, text.contains("interpreter.home=none\n"));
    assertFalse(text, text.contains("written-by"));
    site.file("zeppelin/notebook/Sales_2AAAAAAAA.zpln", "'TOP/account/x'");
    assertTrue(proposal(), proposal().contains("interpreter.home=TOP/account\n"));
  }

  @Test
  public void theAccountIsMovedOnceAndOnlyIfItIsInTheWay() throws IOException {
    FolderProposal unmoved = new FolderProposal(site.settings, site.files());
    for (Path refused : List.of(site.top.resolve("account"), site.top)) {
      String remedy = String.join("\n", unmoved.remedy(refused, "zeppelin"));
      assertTrue(remedy, remedy.contains("usermod") && !remedy.contains("--set"));
    }
    assertEquals(List.of(), unmoved.remedy(site.top.resolve("zeppelin"), "zeppelin"));

    Path account = Path.of("/var/lib/zeppelin-account");
    Path conf = site.top.resolve("zeppelin/conf");
    site.file("zeppelin/notebook/Sales_2AAAAAAAA.zpln", "'" + account + "/x'");
    FolderProposal moved =
        new FolderProposal(
            site.settings,
            new ServerFiles(site.zeppelin, site.settings, conf, List.of(account), List.of()));
    assertEquals(List.of(), moved.remedy(account, "zeppelin"));
    String text = String.join("\n", moved.lines("without-home"));
    assertFalse(text, text.contains("usermod"));
    assertTrue(text, text.contains("interpreter.home=THE_FORMER_HOME_OF_without-home\n"));
  }

  private void linkAsRelease060() throws IOException {
    site.file("account/orders.csv", "old");
    site.file("account/stock.csv", "old");
    site.folder("account/paragraphs/home/.config");
    site.folder("account/paragraphs/work");
    for (String name : List.of("orders.csv", ".config/tool")) {
      link("account/paragraphs/home/" + name, "account/" + name);
    }
    link("account/paragraphs/work/sales.csv", "zeppelin/sales.csv");
  }

  private void link(String name, String target) throws IOException {
    Files.createSymbolicLink(site.top.resolve(name), site.top.resolve(target));
  }

  private List<String> links() throws IOException {
    try (Stream<Path> all = Files.walk(site.top)) {
      return all.filter(Files::isSymbolicLink)
          .map(link -> link.getFileName().toString())
          .sorted()
          .collect(Collectors.toList());
    }
  }

  @Test
  public void theFilesOfRelease060StayInSight() throws IOException {
    linkAsRelease060();
    site.file("account/paragraphs/home/stock.csv", "edited");
    site.file("account/paragraphs/work/stock.csv", "other");
    site.file("account/paragraphs/work/orders.csv", "new");
    decide("", "");
    String refusal =
        assertThrows(IOException.class, () -> decision().require(metadata)).getMessage();
    assertTrue(refusal, refusal.contains("paragraphs/work: orders.csv, stock.csv. Move"));
    assertTrue(refusal, refusal.endsWith("compare the files first: stock.csv"));
    assertEquals(List.of("orders.csv", "sales.csv", "tool"), links());

    decide("", "TOP/account/paragraphs/work");
    link("account/paragraphs/home/own", "data/own");
    decision().require(metadata);
    assertEquals(List.of("own", "sales.csv"), links());
    assertEquals("edited", Files.readString(site.top.resolve("account/paragraphs/home/stock.csv")));
    assertEquals("old", Files.readString(site.top.resolve("account/orders.csv")));
  }

  @Test
  public void aProcessOfRelease060KeepsItsLinks() throws Exception {
    linkAsRelease060();
    ProcessBuilder builder = new ProcessBuilder("cat");
    builder.environment().put("HOME", site.top + "/account/paragraphs/home");
    Process process = builder.start();
    try {
      assertFalse(decision().removeUnusedLinks());
      assertEquals(3, links().size());
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertTrue(decision().removeUnusedLinks());
    assertEquals(List.of(), links());
  }
}
