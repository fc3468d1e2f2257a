// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.security.SecuritySettings.Kind;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the guards of the calls that the command join makes. */
public class JoiningServersTest {

  private static final String LINE =
      "  export ZEPPELIN_CLUSTER_ADDR='%s' # zeppelin.cluster.addr\n";

  @Rule public final TemporaryFolder conf = new TemporaryFolder();

  private int status(Kind kind, String call, String body) {
    ClusterSettings settings = mock(ClusterSettings.class, RETURNS_DEEP_STUBS);
    when(settings.zeppelin().getConfDir()).thenReturn(conf.getRoot().toString());
    when(settings.security().kind()).thenReturn(kind);
    return new JoiningServers(settings).answer(call, body).orElseThrow().status();
  }

  @Test
  public void aClusterWithoutASecretAnswersNoCall() {
    for (Kind kind : List.of(Kind.NONE, Kind.TLS)) {
      for (String call : List.of("GET settings", "PUT addresses", "POST servers")) {
        assertEquals(call, 403, status(kind, call, "a:1"));
      }
    }
  }

  @Test
  public void onlyAddressesReachTheScript() throws IOException {
    Path script = conf.getRoot().toPath().resolve("zeppelin-cluster-env.sh");
    Files.writeString(script, "before\n" + String.format(LINE, "a:1") + "after\n");
    assertEquals(500, status(Kind.SECRET, "PUT addresses", "a:1'; reboot '"));
    assertEquals(200, status(Kind.SECRET, "PUT addresses", "a:1,b:1"));
    assertEquals("before\n" + String.format(LINE, "a:1,b:1") + "after\n", Files.readString(script));
  }
}
