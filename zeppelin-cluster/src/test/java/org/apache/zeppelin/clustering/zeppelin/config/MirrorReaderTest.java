// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.junit.Test;

/** Which URLs the Git mirror accepts. */
public class MirrorReaderTest {

  private static boolean read(String url) {
    Config settings = TestConfig.read(Map.of(Settings.MIRROR_URL.key(), url));
    SettingRules.check(settings);
    return !settings.get(Settings.MIRROR_URL).isEmpty();
  }

  @Test
  public void aUrlWithASecretIsRefusedAndNotRepeated() {
    for (String url :
        List.of(
            "https://ann:s3cret@host/a.git",
            "https://s3cret@host/a.git",
            "https://ann:s3cret/@host/a.git",
            "https://host/a.git?token=s3cret",
            "ssh://ann:s3cret@host/a.git",
            "ann:s3cret@host:a.git")) {
      String message =
          assertThrows(url, InvalidSettingException.class, () -> read(url)).getMessage();
      assertFalse(message, message.contains("s3cret"));
    }
  }

  @Test
  public void usualUrlsAreAccepted() {
    for (String url :
        List.of(
            "https://host:8443/a.git",
            "git@host:a.git",
            "host:/srv/a.git",
            "ssh://git@host:22/a",
            "/srv/a@b")) {
      assertTrue(url, read(url));
    }
    assertFalse(read(""));
  }
}
