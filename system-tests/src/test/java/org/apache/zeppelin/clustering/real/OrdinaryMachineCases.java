// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Rule;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/** Tests addresses despite a loopback name, and large data despite a small heap. */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
public class OrdinaryMachineCases {

  @ClassRule @Rule public static final UserServers SHARED = OrdinaryMachinesIT.SHARED;

  private static final String LINE = "'127.0.1.1 machine1' in /etc/hosts";
  private static final String TOOLS = "/opt/zeppelin-cluster/bin/";

  private Path dir;
  private RealCluster cluster;

  @Before
  public void logIn() throws Exception {
    dir = SHARED.dir();
    cluster = SHARED.as("ann", "spring");
  }

  @After
  public void noServerHasRunOutOfMemory() throws Exception {
    for (int server = 1; server <= 3; server++) {
      assertEquals(
          "",
          on(server, "grep -ah -m 1 -A 20 OutOfMemoryError logs/zeppelin.log logs/console.log"));
    }
  }

  @Test
  public void serversShareAProcessAtTheNetworkAddressOfItsMachine() throws Exception {
    String pid = cluster.run(1, "%sample pid").success();
    for (int server = 1; server <= 3; server++) {
      assertHas(on(server, "getent ahostsv4 $HOSTNAME"), "127.0.1.1");
      assertEquals(pid, cluster.run(server, "%sample pid").success());
      assertHas(
          on(server, "grep -a 'Event server announced' logs/zeppelin.log"), cluster.host(server));
    }
    assertHas(
        cluster.process(1, "sample").get("host").getAsString(),
        cluster.host(3).replaceFirst("3$", ""));
  }

  @Test
  public void theLineIsReportedOnlyWithoutASecret() throws Exception {
    assertHas(
        on(1, "ZEPPELIN_CONF_DIR=$PWD/conf " + TOOLS + "zeppelin-cluster doctor /opt/zeppelin"),
        "No problem found");
    on(
        1,
        "mkdir -p other/{lib,conf} && cp -r /opt/zeppelin/bin other"
            + " && ln -s /opt/zeppelin/lib/* other/lib && rm other/lib/zeppelin-cluster*");
    String install = TOOLS + "install.sh --no-verify other --set zeppelin.cluster.";
    on(1, install + "insecure=true");
    String checked = install.replace(" --no-verify", "");
    assertHas(on(1, checked + "addr=machine1:6000,machine2:6000"), LINE);
    on(1, install + "addr=machine1:6000,machine2:6000");
    assertHas(on(1, "ZEPPELIN_HOME=$PWD/other timeout 60 other/bin/zeppelin.sh"), LINE);
    String said = on(1, checked + "secret.file=/etc/zeppelin-keys/secret");
    assertTrue(said, said.contains("is installed") && !said.contains("/etc/hosts"));
  }

  @Test
  @NeedsUnusedServers("after its kill, a large note could exceed the heap of another server")
  public void aFloodOfRedrawsFillsNoBuffer() throws Exception {
    cluster.run(1, "%sample pid").success();
    int manager = cluster.numberOf(1, cluster.process(1, "sample").get("server").getAsString());
    int owner = manager % 3 + 1;
    int third = owner % 3 + 1;
    cluster.lead(owner);
    Path go = dir.resolve("shared/go");
    Path printed = dir.resolve("shared/printed");
    Path end = dir.resolve("shared/end");
    String note = cluster.note(owner, "redraws");
    // Without "clear", the result would have 100 MB, as on a plain server.
    String paragraph =
        cluster.paragraph(
            owner,
            note,
            String.join(
                "\n",
                "%sample echo first",
                "wait " + go,
                "redraw 100",
                "echo last",
                "append " + printed + " yes",
                "wait " + end,
                "clear",
                "echo done"));
    try (Browser stalled = Browser.open(cluster, third, note)) {
      cluster.start(owner, note, paragraph);
      cluster.await("the first line", () -> stalled.pieces(paragraph), all -> !all.isEmpty());
      cluster.script("pause", String.valueOf(third));
      try {
        Files.createFile(go);
        cluster.await("the end of the flood", 110, 200, () -> Files.exists(printed), is -> is);
      } finally {
        cluster.script("resume", String.valueOf(third));
      }
    }
    assertHas(on(owner, "grep -a 'Live output' logs/zeppelin.log"), "queue is full");
    try (Browser here = Browser.open(cluster, owner, note);
        Browser distant = Browser.open(cluster, manager, note)) {
      awaitEndOfFlood(here, paragraph, 1);
      awaitEndOfFlood(distant, paragraph, 1);
      // The process sends its output again to the event server of another machine.
      cluster.script("kill", String.valueOf(manager));
      try {
        awaitEndOfFlood(here, paragraph, 2);
      } finally {
        cluster.script("start", String.valueOf(manager));
      }
      Files.createFile(end);
      here.awaitStatus(paragraph, "FINISHED");
    }
  }

  private void awaitEndOfFlood(Browser browser, String paragraph, int times) throws Exception {
    cluster.await(
        "the last line",
        () -> browser.pieces(paragraph).stream().filter(text -> text.endsWith("last\n")).count(),
        count -> count >= times);
    for (String text : browser.pieces(paragraph)) {
      assertTrue("characters: " + text.length(), text.length() < 5_000_000);
    }
  }

  @Test
  public void aNoteGrowsTo36MegabytesThroughAllServers() throws Exception {
    Random random = new Random(1);
    // With this character, a string of the whole note needs two bytes for each character.
    String note = cluster.note(1, "large", "%md €");
    String text = "";
    String last = "";
    for (int i = 0; i < 4 + 32; i++) {
      text = "%md " + LargeNote.text(random, 1 << 20);
      last = cluster.paragraph(i % 3 + 1, note, text);
    }
    assertTrue(
        "the last paragraph differs",
        text.equals(cluster.paragraphOf(2, note, last).get("text").getAsString()));
  }

  /** Returns the output, whatever the exit status is. */
  private String on(int machine, String command) throws Exception {
    return cluster.script("run", String.valueOf(machine), command + " || true").trim();
  }
}
