// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.Map;

/** Reads settings from texts, as a server does. */
public final class TestConfig {

  private TestConfig() {}

  public static Config.Source source(Map<String, String> texts) {
    return new Config.Source() {
      @Override
      public String text(String key, String otherwise) {
        return texts.getOrDefault(key, otherwise);
      }

      @Override
      public String place(String key) {
        return "the test";
      }
    };
  }

  public static Config read(Map<String, String> texts, Path home) {
    return Config.read(source(texts), home);
  }

  public static Config read(Map<String, String> texts) {
    return read(texts, Path.of("/home"));
  }
}
