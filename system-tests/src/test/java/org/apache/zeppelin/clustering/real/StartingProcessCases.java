// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * Tests restarts and changes of an interpreter on three real servers while its process starts. Each
 * of them removes the interpreter group from Zeppelin before the process has registered.
 */
public class StartingProcessCases {

  private static final int SERVERS = SharedServers.SERVERS;
  private static final String SETTING = "sample";
  private static final String GROUP = "sample-shared_process";
  private static final String RESTART = "/interpreter/setting/restart/" + SETTING;
  private static final String JVM_OPTIONS = "ZEPPELIN_INTP_JAVA_OPTS";

  /** Longer than the tests wait, so that no second start hides a lost registration. */
  private static final String CONNECT_TIMEOUT_MILLIS = "200000";

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private final RealCluster cluster = SHARED.cluster();

  /** The JVM of the process creates this file, and waits until it is deleted. */
  private final Path pause = SHARED.dir().resolve("paused");

  private String note;

  @Before
  public void startAProcessThatPauses() throws Exception {
    change(
        Map.of(
            JVM_OPTIONS,
            RealCluster.FAST_START
                + " -XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile="
                + pause,
            "zeppelin.interpreter.connect.timeout",
            CONNECT_TIMEOUT_MILLIS));
    note = cluster.note(1, "starting-" + System.nanoTime());
    cluster.start(1, note, cluster.paragraph(1, note, "%sample pid"));
    cluster.await("the JVM of the process", () -> Files.exists(pause), paused -> paused);
  }

  @After
  public void leaveNoPausedProcess() throws IOException {
    Files.deleteIfExists(pause);
  }

  @Test
  public void startContinuesAfterARestartOfTheInterpreter() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      cluster.put(server, RESTART, null);
    }
    assertStartedProcessIsUsed();
  }

  @Test
  public void startContinuesAfterARestartInANote() throws Exception {
    for (int server = 1; server <= SERVERS; server++) {
      // The owner of the note handles the request.
      String own = cluster.note(server, "own-" + System.nanoTime(), "%sample pid");
      cluster.put(server, RESTART, Map.of("noteId", own));
    }
    assertStartedProcessIsUsed();
  }

  @Test
  public void startedProcessIsStoppedAfterAChangeOfTheSetting() throws Exception {
    change(Map.of(JVM_OPTIONS, RealCluster.FAST_START, "colour", "green"));
    resumeUntil("the end of the outdated process", List::isEmpty);
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals("green", cluster.run(server, "%sample property colour").success());
    }
    assertEquals(1, SHARED.liveProcesses(GROUP));
  }

  private void assertStartedProcessIsUsed() throws Exception {
    JsonObject claim = cluster.process(1, SETTING);
    resumeUntil(
        "the end of the start",
        all -> all.size() == 1 && all.get(0).get("state").getAsString().equals("RUNNING"));
    JsonObject process = cluster.process(1, SETTING);
    assertEquals(claim.get("epoch"), process.get("epoch"));
    for (int server = 1; server <= SERVERS; server++) {
      assertEquals(process.get("pid").getAsString(), cluster.run(server, "%sample pid").success());
    }
    assertEquals(1, SHARED.liveProcesses(GROUP));
  }

  /** Deletes the file repeatedly, because Zeppelin's start script can run several JVMs. */
  private void resumeUntil(String what, Predicate<List<JsonObject>> fits) throws Exception {
    cluster.await(
        what,
        () -> {
          Files.deleteIfExists(pause);
          return cluster.processes(1);
        },
        fits);
  }

  /** Sets properties of the interpreter, and waits until all servers have them. */
  private void change(Map<String, String> properties) throws Exception {
    cluster.changeSetting(
        1,
        SETTING,
        setting ->
            properties.forEach((name, value) -> ZeppelinClient.setProperty(setting, name, value)));
    JsonObject changed = cluster.setting(1, SETTING).getAsJsonObject("properties");
    for (int server = 2; server <= SERVERS; server++) {
      int asked = server;
      cluster.await(
          "the properties on server " + server,
          () -> cluster.setting(asked, SETTING).get("properties"),
          changed::equals);
    }
  }
}
