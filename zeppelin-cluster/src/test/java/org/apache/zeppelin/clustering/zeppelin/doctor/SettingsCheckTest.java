// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What install.sh says about values that are valid, but do not fit the installation. */
public class SettingsCheckTest {

  /** Reserved for documentation, so no machine has it. Nothing connects to it. */
  private static final String ELSEWHERE = "203.0.113.77";

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private final ZeppelinConfiguration zeppelin = spy(ZeppelinConfiguration.create());
  private final Map<String, String> values = new HashMap<>();

  @Before
  public void configure() {
    doReturn(home.getRoot().toString()).when(zeppelin).getAbsoluteDir(anyString());
    doAnswer(call -> values.getOrDefault(call.<String>getArgument(1), call.getArgument(2)))
        .when(zeppelin)
        .getString(anyString(), anyString(), any());
    values.put("zeppelin.cluster.addr", "localhost:6000");
    values.put("zeppelin.cluster.insecure", "true");
  }

  private Findings set(String key, String value) throws IOException {
    values.put(key, value);
    Findings findings = new Findings();
    SettingsCheck.trial(zeppelin, List.of(key), findings);
    return findings;
  }

  private static void assertSays(List<String> said, String words) {
    assertTrue(said.toString(), said.toString().contains(words));
  }

  @Test
  public void onlyAnAddressOfThisMachineCanBeBound() throws IOException {
    assertEquals(List.of(), set("zeppelin.cluster.bind", "127.0.0.1").problems());
    assertSays(set("zeppelin.cluster.bind", ELSEWHERE).problems(), "cannot listen on " + ELSEWHERE);
  }

  @Test
  public void aHiddenWebPortIsAProblemOnSeveralMachinesUnlessItWasChosen() {
    values.put("zeppelin.cluster.addr", "localhost:6000," + ELSEWHERE + ":6000");
    values.put("zeppelin.cluster.server", "localhost:6000");
    values.put("zeppelin.cluster.bind", "0.0.0.0");
    assertSays(ClusterSettings.read(zeppelin).problems(), "Set zeppelin.server.addr");
    values.put("zeppelin.server.addr", "127.0.0.1");
    assertEquals(List.of(), ClusterSettings.read(zeppelin).problems());
  }

  @Test
  public void aMissingListOfServersIsReported() throws IOException {
    assertSays(set("zeppelin.cluster.addr", "").notes(), "runs without a cluster");
  }

  /** With such a value, Zeppelin 0.10 starts no interpreter that has this lifecycle manager. */
  @Test
  public void aUnitIsRefusedIfZeppelinReadsNone() throws IOException {
    String key = "zeppelin.interpreter.lifecyclemanager.timeout.threshold";
    System.setProperty(key, "3600000");
    try {
      assertEquals(List.of(), set(key, "3600000").problems());
      assertEquals(List.of(), set(key, "31536000000").problems());
      assertSays(set(key, "2h").problems(), "without a unit");
    } finally {
      System.clearProperty(key);
    }
  }
}
