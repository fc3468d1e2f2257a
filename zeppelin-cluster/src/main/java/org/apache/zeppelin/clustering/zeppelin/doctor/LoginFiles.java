// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.common.collect.Maps;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import org.apache.shiro.config.Ini;

/** Reads the files that shiro.ini names for Kerberos and Knox. All servers need the same keys. */
final class LoginFiles {

  /** Begins the name of each fact. */
  static final String FACT = "The file of ";

  private static final String KERBEROS = "org.apache.zeppelin.realm.kerberos.KerberosRealm";
  private static final String KNOX = "org.apache.zeppelin.realm.jwt.KnoxJwtRealm";
  private static final String SECRET = ".signatureSecretFile";
  private static final String MISSING = "missing";

  private final Map<String, String> main = new TreeMap<>();

  /**
   * @param shiro need not exist
   */
  LoginFiles(Path shiro) throws IOException {
    if (Files.isRegularFile(shiro)) {
      Ini ini = new Ini();
      ini.load(new String(Files.readAllBytes(shiro), StandardCharsets.UTF_8));
      Optional.ofNullable(ini.getSection("main")).ifPresent(main::putAll);
    }
  }

  /** Returns a checksum for each file, by the name of its fact. */
  Map<String, String> checksums() {
    Map<String, String> facts = new TreeMap<>();
    for (String realm : realms(KERBEROS)) {
      facts.put(FACT + realm + SECRET, checksum(realm + SECRET));
      // With "*", each server can have the principal of its own host name.
      String principal = main.getOrDefault(realm + ".principal", "*");
      if (principal.contains("@")) {
        facts.put(FACT + realm + ".keytab", keys(realm + ".keytab", principal));
      }
    }
    for (String realm : realms(KNOX)) {
      facts.put(FACT + realm + ".publicKeyPath", checksum(realm + ".publicKeyPath"));
    }
    return facts;
  }

  /** Zeppelin's realm replaces a secret that it cannot read by a random one, without an error. */
  void check(Findings findings) {
    checksums()
        .forEach(
            (fact, checksum) -> {
              if (checksum.equals(MISSING)) {
                findings.problem(
                    fact + " in conf/shiro.ini cannot be read, or lacks the key",
                    "Give all servers the same file, which only Zeppelin's user can read");
              }
            });
    for (String realm : realms(KERBEROS)) {
      if (main.getOrDefault(realm + ".signatureSecretProvider", "").equals("random")) {
        findings.problem(
            realm + ".signatureSecretProvider is random, so no server accepts another's cookies",
            "Remove this line from conf/shiro.ini");
      }
    }
  }

  private Set<String> realms(String type) {
    return Maps.filterValues(main, type::equals).keySet();
  }

  private String checksum(String setting) {
    try {
      byte[] content = Files.readAllBytes(Path.of(main.getOrDefault(setting, "")));
      return content.length == 0 ? MISSING : FactReader.checksum(content);
    } catch (IOException e) {
      return MISSING;
    }
  }

  /** A keytab also has dates, older keys and other principals, which may differ. */
  private String keys(String setting, String principal) {
    KerberosKey[] keys =
        KeyTab.getUnboundInstance(new File(main.getOrDefault(setting, "")))
            .getKeys(new KerberosPrincipal(principal));
    return Stream.of(keys)
        .max(
            Comparator.comparingInt(KerberosKey::getVersionNumber)
                .thenComparingInt(KerberosKey::getKeyType))
        .map(newest -> FactReader.checksum(newest.getEncoded()))
        .orElse(MISSING);
  }
}
