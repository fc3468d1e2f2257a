// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Reads settings from texts, as a server does. */
public final class TestConfig {

  /** Notes stay open, and nobody waits long for their owner. */
  public static final Config OPEN_NOTES =
      Config.DEFAULTS
          .with(Fixed.USER_WAIT_MS, 4_000)
          .with(Fixed.HANDLING_MS, 4_000)
          .with(Fixed.WAITING_TEXTS_MAX, 100)
          .with(Settings.RPC_THREADS_MAX, 80)
          .with(Settings.NOTE_IDLE_MS, 600_000)
          .with(Settings.NOTE_IDLE_MAX_BYTES, Long.MAX_VALUE);

  /** Short waits for interpreter processes. */
  public static final Config PROCESSES =
      Config.DEFAULTS
          .with(Settings.START_TIMEOUT_MS, 20_000)
          .with(Settings.CALL_TIMEOUT_MS, 3_000)
          .with(Settings.PLACEMENT_WAIT_MS, 2_000)
          .with(Settings.PLACEMENT_RECHECK_MS, 50)
          .with(Settings.INTERPRETER_CLOSE_TIMEOUT_MS, 10_000)
          .with(Settings.INTERPRETER_GRACE_MS, 1_000);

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

  /** The settings of the first of these servers, which stores nothing. */
  public static Config server(String... servers) {
    return Config.DEFAULTS
        .with(Settings.SERVER, servers[0])
        .with(Settings.ADDR, List.of(servers))
        .with(Settings.DIR, Path.of("unused"));
  }

  /** Zeppelin's configuration with these texts, and with all its directories in one place. */
  public static ZeppelinConfiguration zeppelin(Map<String, String> texts, String home) {
    ZeppelinConfiguration zeppelin = mock(ZeppelinConfiguration.class);
    when(zeppelin.getAbsoluteDir(anyString())).thenReturn(home);
    when(zeppelin.getShiroPath()).thenReturn("");
    when(zeppelin.getString(anyString(), anyString(), any()))
        .thenAnswer(call -> texts.getOrDefault(call.<String>getArgument(1), call.getArgument(2)));
    return zeppelin;
  }
}
