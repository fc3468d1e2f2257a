// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.Json;

/** The administrator of a Zeppelin that had no logins, with a random password. Immutable. */
final class FirstLogin {

  /** The default of Shiro's own tool for hashes. */
  private static final int ROUNDS = 500_000;

  private final String password = random(15);

  /** Returns so many random bytes as a word that a double click selects. */
  static String random(int bytes) {
    return Base64.getEncoder()
        .withoutPadding()
        .encodeToString(bytes(bytes))
        .replaceAll("[+/]", "x");
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  String password() {
    return password;
  }

  String shiroIni() {
    return String.join(
        "\n",
        "# Written by zeppelin-cluster init. Keep this file the same on all servers, and restart",
        "# them after a change. docs/logins.md says how to add users, or to use a directory.",
        "",
        "[users]",
        "admin = " + hash() + ", admin",
        "",
        "[main]",
        "passwordMatcher = org.apache.shiro.authc.credential.PasswordMatcher",
        "iniRealm.credentialsMatcher = $passwordMatcher",
        "shiro.loginUrl = /api/login",
        "",
        "[roles]",
        "admin = *",
        "",
        "[urls]",
        "/api/version = anon",
        "/api/interpreter/setting/restart/** = authc",
        "/api/interpreter/** = authc, roles[admin]",
        "/api/notebook-repositories/** = authc, roles[admin]",
        "/api/configurations/client = anon",
        "/api/configurations/** = authc, roles[admin]",
        "/api/admin/** = authc, roles[admin]",
        "/** = authc",
        "");
  }

  /** Zeppelin's file of permissions, in which these notes are private to this user. */
  static String permissions(List<Json> noteIds) {
    String rights =
        Stream.of("owners", "writers", "runners", "readers")
            .map(right -> "\"" + right + "\": [\"admin\"]")
            .collect(Collectors.joining(", ", ": {", "}"));
    return noteIds.stream()
        .map(id -> id + rights)
        .collect(Collectors.joining(",\n", "{\"authInfo\": {\n", "\n}}\n"));
  }

  /** In the format of Shiro 1, which this JVM does not have. */
  private String hash() {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      byte[] salt = bytes(16);
      digest.update(salt);
      byte[] hash = password.getBytes(StandardCharsets.UTF_8);
      for (int round = 0; round < ROUNDS; round++) {
        hash = digest.digest(hash);
      }
      Base64.Encoder text = Base64.getEncoder();
      return String.join(
          "$",
          "",
          "shiro1",
          "SHA-256",
          "" + ROUNDS,
          text.encodeToString(salt),
          text.encodeToString(hash));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Each Java has SHA-256", e);
    }
  }
}
