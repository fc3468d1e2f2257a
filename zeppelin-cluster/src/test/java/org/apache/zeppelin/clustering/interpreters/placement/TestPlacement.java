// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.placement;

import java.util.HashMap;
import java.util.Map;

/** The settings of a test. Those that it does not set keep their defaults. */
public final class TestPlacement implements PlacementSettings.Source {

  private final Map<String, Object> values = new HashMap<>();

  /** Sets a setting, named by the part after {@code zeppelin.cluster.placement}. */
  public TestPlacement with(String name, Object value) {
    values.put("zeppelin.cluster.placement." + name, value);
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

  public PlacementSettings build() {
    return new PlacementSettings(this);
  }

  @Override
  public String text(String name, String otherwise) {
    return String.valueOf(values.getOrDefault(name, otherwise));
  }

  @Override
  public double decimal(String name, double otherwise) {
    return (Double) values.getOrDefault(name, otherwise);
  }

  @Override
  public double threshold(String name, double otherwise) {
    return decimal(name, otherwise);
  }

  @Override
  public int whole(String name, int otherwise, int least) {
    return (Integer) values.getOrDefault(name, otherwise);
  }
}
