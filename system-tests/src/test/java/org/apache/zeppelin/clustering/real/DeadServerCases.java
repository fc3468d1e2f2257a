// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** A server that cannot serve any more exits, and a server that only lacks a majority stays. */
public class DeadServerCases {

  @ClassRule @Rule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  @Rule public final TemporaryFolder files = new TemporaryFolder();

  private RealCluster cluster;

  @Before
  public void useTheServers() {
    cluster = SHARED.cluster();
  }

  /** The shortage hits any thread. If that is one of Jetty or Ratis, only a restart helps. */
  @Test
  public void afterAShortageAServerWorksOrHasExited() throws Exception {
    long third = cluster.pid(3);
    try {
      damage(third, FaultAgent.SHORTAGE);
    } catch (IOException noAnswer) {
      assertHas(cluster.log(3), "Zeppelin exits", "metadata");
    }
    cluster.await("server 3", 100, 1_000, () -> !runs(third) || works(3), done -> done);
    assertFalse(cluster.log(3).contains("heap has been full"));
    SHARED.startIfDown(3);
    cluster.awaitHealth(1, "All is well");
  }

  private boolean works(int server) throws IOException, InterruptedException {
    // Connections that are already open would hide a port that accepts no new ones.
    for (int port : List.of(cluster.port + server - 1, cluster.raftPort(server) + 1_000)) {
      try (Socket socket = new Socket(cluster.host(server), port)) {
        socket.setSoTimeout(2_000);
        socket.shutdownOutput();
        assertEquals(-1, socket.getInputStream().read());
      }
    }
    return cluster.call(server, "POST", "/notebook", Map.of()).statusCode() == 200;
  }

  @Test
  @SpoilsServers("server 3 is down")
  public void aDeadWebPortAndAFullHeapEndTheirServers() throws Exception {
    String note = cluster.note(2, "kept", "%md saved before");
    String process = cluster.run(2, "%sample pid").success();
    // A leader with a full heap could end the session of server 2, and with it its notes.
    cluster.post(1, "/cluster/leader", Map.of("server", cluster.id(1)));
    long first = cluster.pid(1);
    long second = cluster.pid(2);
    long third = cluster.pid(3);

    String unsaved = cluster.note(2, "unsaved", "%md saved before");
    try (BlockedSaves saves = new BlockedSaves(cluster, SHARED.dir())) {
      saves.pasteInto(unsaved);
      damage(second, FaultAgent.SELECTOR);
      damage(third, FaultAgent.HEAP);

      cluster.await(
          "the exits",
          150,
          1_000,
          () -> "dead port runs: " + runs(second) + ", full heap runs: " + runs(third),
          both -> !both.contains("true"));
    }
    assertHas(cluster.log(2), "Zeppelin exits, and must be started again", "web port");
    assertEquals(first, cluster.pid(1));
    // These servers have no secret.
    assertHas(
        CommandLine.at(SHARED.dir(), 1, 1, "status", "--local", CommandLine.zeppelinHome()),
        "2 of 3 servers do not answer");

    cluster.script("start", "2");
    cluster.awaitOnline(2);
    cluster.awaitBody(1, "/notebook/" + note, "saved before");
    assertEquals(process, cluster.run(1, "%sample pid").success());
    cluster.awaitBody(
        1, "/cluster/history/" + unsaved, "Unsaved changes from the stop of " + cluster.id(2));
    // The log needs memory, so only the console is sure to get the reason.
    assertHas(
        Files.readString(SHARED.dir().resolve("n3/logs/console.log")),
        "Zeppelin exits, and must be started again");
  }

  /** A process that has exited has no command line, also before its parent has noticed. */
  private static boolean runs(long pid) {
    return ProcessHandle.of(pid).flatMap(process -> process.info().command()).isPresent();
  }

  private void damage(long pid, String fault) throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", FaultAgent.class.getName());
    String entry = FaultAgent.class.getName().replace('.', '/') + ".class";
    Path agent = files.newFile(fault + ".jar").toPath();
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        InputStream code = FaultAgent.class.getResourceAsStream("/" + entry)) {
      jar.putNextEntry(new JarEntry(entry));
      code.transferTo(jar);
    }
    VirtualMachine server = VirtualMachine.attach(String.valueOf(pid));
    try {
      server.loadAgent(agent.toString(), fault);
    } finally {
      server.detach();
    }
  }
}
