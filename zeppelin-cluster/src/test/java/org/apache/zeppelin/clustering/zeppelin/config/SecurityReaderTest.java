// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.security.SecuritySettings.Kind;
import org.junit.Test;

public class SecurityReaderTest {

  private static final String SECRET = Settings.SECRET_FILE.key();
  private static final List<String> HERE = List.of("127.0.0.1:6000", "localhost:6001");
  private static final List<String> OUTSIDE = List.of("10.0.0.1:6000");

  private static SecurityReader reader(String... namesAndValues) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      values.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return new SecurityReader(TestConfig.read(values));
  }

  private static Kind kind(String... namesAndValues) {
    return reader(namesAndValues).read("host1").kind();
  }

  private static String refusal(String... namesAndValues) {
    return assertThrows(InvalidSettingException.class, () -> kind(namesAndValues)).getMessage();
  }

  @Test
  public void settingsDetermineTheKindOfSecurity() {
    assertEquals(Kind.NONE, kind());
    assertEquals(Kind.SECRET, kind(SECRET, "conf/secret"));
    assertEquals(
        Kind.TLS,
        kind(
            Settings.TLS_CERTIFICATE.key(), "a",
            Settings.TLS_KEY.key(), "b",
            Settings.TLS_AUTHORITY.key(), "c"));
    assertEquals(
        Kind.TLS,
        kind(
            Settings.TLS_KEYSTORE.key(), "a",
            Settings.TLS_TRUSTSTORE.key(), "b",
            Settings.TLS_PASSWORD_FILE.key(), "c"));
  }

  @Test
  public void incompleteTlsSettingsAreRejected() {
    String half = refusal(Settings.TLS_CERTIFICATE.key(), "a", Settings.TLS_KEY.key(), "b");
    assertTrue(half, half.startsWith(Settings.TLS_AUTHORITY.key() + "="));
    String stores = refusal(Settings.TLS_KEYSTORE.key(), "a", Settings.TLS_TRUSTSTORE.key(), "b");
    assertTrue(stores, stores.startsWith(Settings.TLS_PASSWORD_FILE.key() + "="));
  }

  @Test
  public void secretTogetherWithTlsIsRejected() {
    String two = refusal(SECRET, "s", Settings.TLS_KEY.key(), "b");
    assertTrue(two, two.contains("keep one of"));
  }

  @Test
  public void loopbackAddressesNeedNoSecurity() {
    SecurityReader none = reader();
    assertFalse(none.insecure(SecuritySettings.none(), "127.0.0.1", HERE));
    assertFalse(none.insecure(SecuritySettings.none(), "[::1]", HERE));
  }

  @Test
  public void otherAddressesNeedSecurityOrAnExplicitSetting() {
    for (String bind : List.of("10.0.0.1", "0.0.0.0")) {
      String refusal =
          assertThrows(
                  InvalidSettingException.class,
                  () -> reader().insecure(SecuritySettings.none(), bind, HERE))
              .getMessage();
      assertTrue(refusal, refusal.contains(bind));
      assertTrue(refusal, refusal.contains(SECRET));
    }
    assertThrows(
        InvalidSettingException.class,
        () -> reader().insecure(SecuritySettings.none(), "127.0.0.1", OUTSIDE));
    SecurityReader wanted = reader(Settings.INSECURE.key(), "true");
    assertTrue(wanted.insecure(SecuritySettings.none(), "10.0.0.1", OUTSIDE));
    SecurityReader guarded = reader(SECRET, "conf/secret");
    assertFalse(guarded.insecure(guarded.read("h"), "10.0.0.1", OUTSIDE));
    assertThrows(
        InvalidSettingException.class,
        () ->
            reader(Settings.INSECURE.key(), "maybe")
                .insecure(SecuritySettings.none(), "127.0.0.1", HERE));
  }
}
