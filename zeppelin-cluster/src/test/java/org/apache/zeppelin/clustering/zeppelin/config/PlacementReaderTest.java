// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Map;
import org.apache.zeppelin.clustering.interpreters.placement.PlacementSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Test;

/** Tests that invalid settings of the placement are refused. */
public class PlacementReaderTest {

  private static PlacementSettings read(String name, String value) {
    Map<String, String> values = Map.of("zeppelin.cluster.placement." + name, value);
    ZeppelinConfiguration configuration = mock(ZeppelinConfiguration.class);
    when(configuration.getString(any(), any(), any()))
        .thenAnswer(call -> values.getOrDefault(call.<String>getArgument(1), call.getArgument(2)));
    return PlacementReader.read(new SettingReader(configuration));
  }

  @Test
  public void invalidSettingsAreRejected() {
    assertEquals(0.5, read("threshold.cpu", "0.5").cpuThreshold(), 0);
    assertThrows(InvalidSettingException.class, () -> read("threshold.cpu", "90"));
    assertThrows(InvalidSettingException.class, () -> read("threshold.cpu", "0"));
    assertThrows(InvalidSettingException.class, () -> read("weight.cpu", "-1"));
    assertThrows(InvalidSettingException.class, () -> read("user.max", "-1"));
    assertThrows(InvalidSettingException.class, () -> read("policy", "random"));
  }
}
