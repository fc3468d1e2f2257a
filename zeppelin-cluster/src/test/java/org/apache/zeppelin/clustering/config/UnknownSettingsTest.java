// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Test;

/** Tests the warnings for misspelled settings. */
public class UnknownSettingsTest {

  private static final String FRAME = "zeppelin.cluster.rpc.frame.max.bytes";

  private List<String> warnings(String... given) {
    return UnknownSettings.warnings(List.of(given));
  }

  /** The file has the settings of all released commits. */
  @Test
  public void everyReleasedSettingIsReadOrNamesItsSuccessor() throws IOException {
    List<String> released = Files.readAllLines(Path.of("src/test/resources/released/settings.txt"));
    assertEquals(
        List.of(
            FRAME
                + " is unknown and has no effect. The nearest setting is zeppelin.cluster.rpc.call.max.bytes"),
        UnknownSettings.warnings(released));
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
            "ZEPPELIN_CLUSTER_RPC_FRAME_MAX_BYTES is unknown and has no effect. The nearest setting is"
                + " ZEPPELIN_CLUSTER_RPC_CALL_MAX_BYTES"),
        UnknownSettings.ofVariables(List.of("ZEPPELIN_CLUSTER_ADR", Setting.variable(FRAME))));
    assertEquals(
        2,
        UnknownSettings.ofVariables(List.of("zeppelin_cluster_addr", "zeppelin.cluster.addr"))
            .size());
  }

  @Test
  public void validNamesAndThoseOfOtherProgramsGetNoWarning() {
    assertEquals(List.of(), warnings("zeppelin.cluster.addr", "zeppelin.server.prot"));
    assertEquals(
        List.of(),
        UnknownSettings.ofVariables(
            List.of("ZEPPELIN_CLUSTER_ADDR", "ZEPPELIN_CLUSTER_URL", "PATH")));
  }
}
