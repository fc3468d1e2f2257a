// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Removes the server's secrets from the settings of interpreter processes, such as the passwords of
 * key stores. Zeppelin passes all its settings to interpreter processes, which run the code of
 * users. Secrets are recognised by words in their names, to include settings of later releases.
 */
public final class ServerSecrets {

  private static final List<String> WORDS =
      List.of(
          "password",
          "secret",
          "token",
          "accesskey",
          "apikey",
          "encryptkey",
          "connectionstring",
          "userkey",
          "servicecontext");

  /** A user name and password in a URL. */
  private static final Pattern LOGIN_IN_URL = Pattern.compile("://[^/@\\s]*:[^/@\\s]*@");

  /** Settings that processes need to download dependencies. */
  private static final List<String> NEEDED =
      List.of("zeppelinproxy", "zeppelininterpreterdepmvnrepo");

  private ServerSecrets() {}

  /** Replaces the values of secret settings by empty strings. */
  public static void removeFrom(Map<String, String> settings) {
    settings.replaceAll((name, value) -> isSecret(name, value) ? "" : value);
  }

  /**
   * Removes environment variables with secrets of the server, which a process would inherit. A
   * variable stays if the properties of an interpreter have set another value.
   *
   * @param server the environment of this server
   */
  public static void removeFromEnvironment(
      Map<String, String> environment, Map<String, String> server) {
    environment
        .entrySet()
        .removeIf(
            variable ->
                variable.getKey().startsWith("ZEPPELIN_")
                    && isSecret(variable.getKey(), variable.getValue())
                    && variable.getValue().equals(server.get(variable.getKey())));
  }

  /**
   * @param name of a setting, or of its environment variable
   */
  static boolean isSecret(String name, String value) {
    String letters = name.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
    return value != null
        && NEEDED.stream().noneMatch(letters::startsWith)
        && (WORDS.stream().anyMatch(letters::contains) || LOGIN_IN_URL.matcher(value).find());
  }
}
