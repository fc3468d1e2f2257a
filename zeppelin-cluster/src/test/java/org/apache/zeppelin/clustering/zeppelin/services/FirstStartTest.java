// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.services;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Assert;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests what a first start leaves for Zeppelin, and for the next start. */
public class FirstStartTest {

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private ClusterSettings settings(List<Integer> ports) {
    Map<String, String> values = Map.of("zeppelin.cluster.addr", "localhost:" + ports.get(0));
    ZeppelinConfiguration configuration = TestConfig.zeppelin(values, home.getRoot().toString());
    ClusterSettings settings = spy(ClusterSettings.read(configuration));
    doReturn(List.of()).when(settings).warnings();
    doReturn(List.of()).when(settings).problems();
    doReturn(ports.get(1)).when(settings).servicePort();
    return settings;
  }

  @Test(timeout = 60_000)
  public void aServerThatEndsDuringTheStartOfItsMetadataKeepsOwnStorage() throws Exception {
    List<Integer> ports = FreePorts.some(2);
    Path cluster = home.newFolder("cluster").toPath();
    Files.writeString(cluster.resolve("raft"), "a file in place of the directory");
    ClusterServices services = new ClusterServices(settings(ports), "test", Assert::fail);
    try {
      assertThrows(MetadataException.class, () -> services.start(refusal -> {}));
    } finally {
      services.close();
    }
    // A kill a moment later would also leave this file.
    Files.writeString(cluster.resolve("member"), "cluster=zeppelin\nserver=localhost:1\n");
    assertTrue("not taken for a shared storage", settings(ports).storage().beganOwn());
  }

  @Test(timeout = 60_000)
  public void theDirectoryOfNotesExistsBeforeZeppelinOpensIt() throws Exception {
    ClusterServices services =
        new ClusterServices(settings(FreePorts.some(2)), "test", Assert::fail);
    try {
      services.start(refusal -> {});
      assertTrue(Files.isDirectory(home.getRoot().toPath().resolve("notebook")));
    } finally {
      services.close();
    }
  }
}
