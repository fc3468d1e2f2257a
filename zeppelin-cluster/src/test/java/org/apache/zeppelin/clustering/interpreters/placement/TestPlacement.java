// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.nio.file.Path;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;

/** The settings of a test. Those that it does not set keep their defaults. */
public final class TestPlacement {

  private Config config = Config.DEFAULTS;

  /** Sets a setting, named by the part after {@code zeppelin.cluster.placement}. */
  public TestPlacement with(String name, Object value) {
    String key = "zeppelin.cluster.placement." + name;
    set(Settings.all().filter(row -> row.key().equals(key)).findFirst().orElseThrow(), value);
    return this;
  }

  TestPlacement weights(double cpu, double memory, double processes) {
    return with("weight.cpu", cpu)
        .with("weight.memory", memory)
        .with("weight.processes", processes);
  }

  public TestPlacement thresholds(double cpu, double memory) {
    return with("threshold.cpu", cpu).with("threshold.memory", memory);
  }

  public Config build() {
    return config;
  }

  private <T> void set(Setting<T> setting, Object value) {
    config = config.with(setting, setting.parse(value.toString(), Path.of("")));
  }
}
