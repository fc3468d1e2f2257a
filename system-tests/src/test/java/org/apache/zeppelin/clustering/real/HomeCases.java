// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** A process starts with the files of its note, whatever starts it. Its user sees where that is. */
public class HomeCases {

  @ClassRule public static final UserServers SHARED = OrdinaryMachinesIT.SHARED;

  private static final String H2 = "/usr/share/java/h2.jar";

  private final List<String> settings = new ArrayList<>();
  private RealCluster ann;
  private RealCluster eve;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.as("ann", "spring");
    eve = SHARED.as("eve", "winter");
    // A process that outlives its home gets no code by REST.
    UserServers.endSampleProcesses(ann);
    ann.delete(1, "/cluster/homes");
  }

  @After
  public void removeProcessesAndHomes() throws Exception {
    for (String setting : settings) {
      ann.delete(1, "/interpreter/setting/" + setting);
    }
    ann.delete(1, "/cluster/homes");
  }

  @Test
  public void aCompletionStartsTheProcessWithTheFilesOfItsNote() throws Exception {
    String note = noteWithFile("typed");
    String paragraph = eve.paragraph(1, note, "");
    try (Browser page = Browser.open(eve, 2, note)) {
      page.ask(
          "COMPLETION",
          Map.of("id", paragraph, "noteId", note, "buf", "%typed ca", "cursor", 9),
          "COMPLETION_LIST");
    }
    assertEquals("RUNNING", ann.process(1, "typed").get("state").getAsString());
    assertEquals("42", eve.runIn(1, note, "%typed cat /tmp/typed").success());
  }

  @Test
  public void anAdministratorsRestartKeepsTheProcessWithTheFilesOfItsNote() throws Exception {
    setHome("shared_process", "machine1");
    setHome("eve", "machine3");
    String note = noteWithFile("again");
    String paragraph = eve.paragraph(1, note, "%again cat /tmp/again");
    assertEquals("42", eve.run(1, note, paragraph).success());
    ann.post(2, "/cluster/processes/again-eve/restart", Map.of());
    assertEquals("42", eve.run(1, note, paragraph).success());
  }

  @Test
  public void aDatabaseInAFileStaysWithTheOtherFilesOfItsNote() throws Exception {
    assumeTrue("this Zeppelin cannot run %jdbc", EffectCluster.releaseHas("jdbc"));
    assumeTrue("needs the package libh2-java", Files.exists(Path.of(H2)));
    JsonObject database = ann.setting(1, "jdbc");
    database.addProperty("name", "filedb");
    database.add(
        "dependencies",
        new Gson().toJsonTree(List.of(Map.of("groupArtifactVersion", H2, "local", false))));
    ZeppelinClient.setProperty(database, "default.driver", "org.h2.Driver");
    ZeppelinClient.setProperty(database, "default.url", "jdbc:h2:/tmp/sales;WRITE_DELAY=0");
    ann.post(1, "/interpreter/setting", database);
    settings.add("filedb");
    addSetting("csv");
    String note = eve.note(1, "database");
    eve.runIn(1, note, "%filedb create table sales (amount int)").success();
    eve.runIn(1, note, "%csv append /tmp/s.csv amount\nappend /tmp/s.csv 42").success();
    eve.runIn(1, note, "%filedb insert into sales select * from csvread('/tmp/s.csv')").success();
    String query = eve.paragraph(1, note, "%filedb select * from sales");
    ann.put(1, "/interpreter/setting/restart/filedb", null);
    assertEquals("AMOUNT\n42", eve.run(1, note, query).success());

    boolean onFirst = ann.process(1, "filedb").get("server").getAsString().startsWith("machine1:");
    setHome("shared_process", onFirst ? "machine2" : "machine1");
    ann.put(1, "/interpreter/setting/restart/filedb", null);
    String error = eve.run(1, note, query).text;
    assertTrue(error, error.contains("but interpreter csv runs on machine"));
  }

  @Test
  public void thePageShowsAUserHerMachines() throws Exception {
    setHome("shared_process", "machine1");
    setHome("eve", "machine3");
    setHome("bob", "machine2");
    addPerUser("shown");
    eve.run(1, "%shown pid").success();
    RealCluster cluster = SHARED.cluster();
    try (Chromium browser = Chromium.start(LocalProgram.require("chromedriver"), cluster)) {
      browser.logIn(cluster.url(1), "eve", "winter");
      browser.open(cluster.url(1) + "/api/cluster/console/");
      cluster.awaitText("her process", browser::text, "shown for eve");
      String page = browser.text();
      assertTrue(page, page.matches("(?s).*shown for eve[^.]*machine3.*"));
      assertTrue(page, page.contains("Your own interpreters start on machine3."));
      assertTrue(page, page.contains("that use them, start on machine1."));
      assertFalse(page, page.contains("machine2"));
      cluster.awaitText("its processor", browser::text, "% of a core");
    }
  }

  /** A shared process has written /tmp/NAME. The interpreter NAME has a process for each user. */
  private String noteWithFile(String name) throws Exception {
    addSetting(name + "sh");
    addPerUser(name);
    String note = eve.note(1, name);
    eve.runIn(1, note, "%" + name + "sh append /tmp/" + name + " 42").success();
    return note;
  }

  private void addSetting(String name) throws Exception {
    ann.sampleSetting(name, Map.of());
    settings.add(name);
  }

  private void addPerUser(String name) throws Exception {
    addSetting(name);
    ann.changeOption(3, name, option -> option.addProperty("perUser", "isolated"));
  }

  private void setHome(String name, String machine) throws Exception {
    ann.post(1, "/cluster/homes", Map.of("name", name, "machine", machine));
  }
}
