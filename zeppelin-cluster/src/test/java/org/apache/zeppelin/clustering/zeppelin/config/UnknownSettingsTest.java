// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Test;

/** Tests the warnings for misspelled and former settings. */
public class UnknownSettingsTest {

  private static final String FRAME = "zeppelin.cluster.rpc.frame.max.bytes";

  private final Set<String> known = known();

  private static Set<String> known() {
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getAbsoluteDir(anyString())).thenReturn("/zeppelin");
    when(configuration.getString(anyString(), anyString(), any()))
        .thenAnswer(
            call ->
                call.getArgument(1).equals("zeppelin.cluster.addr")
                    ? "localhost:6000"
                    : call.getArgument(2));
    return ClusterSettings.read(configuration).names();
  }

  private List<String> warnings(String... given) {
    return UnknownSettings.warnings(List.of(given), known);
  }

  /** The file has the settings of all released commits. */
  @Test
  public void everyReleasedSettingIsReadOrNamesItsSuccessor() throws IOException {
    List<String> released = Files.readAllLines(Path.of("src/test/resources/released/settings.txt"));
    assertEquals(
        List.of(
            FRAME
                + " has no effect any more. Its successor is zeppelin.cluster.rpc.call.max.bytes"),
        UnknownSettings.warnings(released, known));
  }

  @Test
  public void aMisspelledSettingNamesTheNearestOne() {
    assertEquals(
        List.of(
            "zeppelin.cluster.note.storage is unknown and has no effect. The nearest setting is"
                + " zeppelin.cluster.notes.storage"),
        warnings("zeppelin.cluster.note.storage"));
  }

  @Test
  public void environmentVariablesAreNamedAsSuch() {
    assertEquals(
        List.of(
            "ZEPPELIN_CLUSTER_ADR is unknown and has no effect. The nearest setting is"
                + " ZEPPELIN_CLUSTER_ADDR",
            "ZEPPELIN_CLUSTER_RPC_FRAME_MAX_BYTES has no effect any more. Its successor is"
                + " ZEPPELIN_CLUSTER_RPC_CALL_MAX_BYTES"),
        warnings("ZEPPELIN_CLUSTER_ADR", SettingReader.variable(FRAME)));
  }

  @Test
  public void validNamesAndThoseOfOtherProgramsGetNoWarning() {
    assertEquals(
        List.of(),
        warnings("ZEPPELIN_CLUSTER_ADDR", "ZEPPELIN_CLUSTER_URL", "zeppelin.server.prot", "PATH"));
  }
}
