// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class ClusterSettingsTest {

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private final ZeppelinConfiguration configuration =
      TestConfig.zeppelin(Map.of("zeppelin.cluster.addr", "localhost:6000"), "/zeppelin");

  private void set(String name, String value) {
    when(configuration.getString(anyString(), eq(name), any())).thenReturn(value);
  }

  private String refusal() {
    return assertThrows(InvalidSettingException.class, () -> ClusterSettings.read(configuration))
        .getMessage();
  }

  /** The server would join the cluster, run nothing and stop again. */
  @Test
  public void aServerThatIsToRunANoteAtItsStartIsRefused() {
    set("zeppelin.notebook.run.id", "2ABC");
    String message = refusal();
    assertTrue(message, message.contains("POST /api/notebook/job/2ABC"));
  }

  @Test
  public void onlyWithAFileOfMembersAServerNeedNotBeAFirstMember() {
    set("zeppelin.cluster.server", "localhost:6001");
    assertThrows(InvalidSettingException.class, () -> ClusterSettings.read(configuration));
    set("zeppelin.cluster.members.file", "members");
    ClusterSettings settings = ClusterSettings.read(configuration);
    assertEquals("localhost:6001", settings.self());
    assertEquals(List.of("localhost:6000"), settings.config().get(Settings.ADDR));
  }

  @Test
  public void aTildeAlsoStopsAServerThatHasData() throws IOException {
    Path root = home.getRoot().toPath();
    when(configuration.getAbsoluteDir(anyString())).thenReturn(root.toString());
    set("zeppelin.cluster.backup.dir", "~/backup");
    String message = refusal();
    assertTrue(
        message, message.contains(root + "/~/backup") && message.contains("zeppelin-site.xml"));

    Files.writeString(
        home.newFolder("cluster").toPath().resolve("member"),
        "cluster=zeppelin\nserver=localhost:6000\n");
    assertEquals(message, refusal());
  }

  private String ports(String servers) {
    set("zeppelin.cluster.addr", servers);
    set("zeppelin.cluster.server", servers.replaceFirst(",.*", ""));
    set("zeppelin.cluster.insecure", "true");
    ZeppelinPorts ports = ClusterSettings.read(configuration).ports();
    return ports.events() + " " + ports.processes();
  }

  @Test
  public void aServerWithAMachineOfItsOwnHasFixedPortsUnlessTheyAreSet() {
    assertEquals("7001:7199 7002:7199", ports("203.0.113.1:6000,203.0.113.2:6000"));
    assertEquals("7501:7699 7502:7699", ports("203.0.113.1:6500"));
    assertEquals(": :", ports("203.0.113.1:6000,203.0.113.1:6001"));
    assertEquals(": :", ports("localhost:6000"));
    set("zeppelin.server.rpc.portRange", ":");
    set("zeppelin.interpreter.rpc.portRange", "9000:9100");
    assertEquals(": 9000:9100", ports("203.0.113.1:6000"));
  }

  @Test
  public void timesMustFitTogether() {
    set("zeppelin.cluster.heartbeat.interval.ms", "2s");
    String message = refusal();
    assertTrue(message, message.startsWith("zeppelin.cluster.session.timeout.ms=5000"));
    set("zeppelin.cluster.session.timeout.ms", "6s");
    set("zeppelin.cluster.load.window.ms", "1s");
    message = refusal();
    assertTrue(message, message.startsWith("zeppelin.cluster.load.window.ms=1000"));
  }
}
