// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.security.SecuritySettings.Kind;

/**
 * Reads how the servers authenticate each other: by certificates, by a shared secret, or not at
 * all.
 */
final class SecurityReader {

  private static final List<Setting<Optional<Path>>> PEM =
      List.of(Settings.TLS_CERTIFICATE, Settings.TLS_KEY, Settings.TLS_AUTHORITY);
  private static final List<Setting<Optional<Path>>> STORES =
      List.of(Settings.TLS_KEYSTORE, Settings.TLS_TRUSTSTORE, Settings.TLS_PASSWORD_FILE);

  private final Config settings;

  SecurityReader(Config settings) {
    this.settings = settings;
  }

  /**
   * @param ownHost host of this server in zeppelin.cluster.addr
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  SecuritySettings read(String ownHost) {
    boolean pem = PEM.stream().anyMatch(this::given);
    boolean stores = given(Settings.TLS_KEYSTORE) || given(Settings.TLS_TRUSTSTORE);
    List<Setting<?>> ways = new ArrayList<>();
    if (pem) {
      ways.add(Settings.TLS_CERTIFICATE);
    }
    if (stores) {
      ways.add(Settings.TLS_KEYSTORE);
    }
    if (given(Settings.SECRET_FILE)) {
      ways.add(Settings.SECRET_FILE);
    }
    if (ways.size() > 1) {
      throw new InvalidSettingException(
          ways.get(1),
          settings.text(ways.get(1)),
          ways.get(0) + " is also set",
          "keep one of " + ways.stream().map(Setting::key).collect(Collectors.joining(", ")));
    }
    long reload = settings.get(Settings.TLS_RELOAD_MS);
    if (pem) {
      List<Path> files = files(PEM);
      Optional<Path> password = settings.get(Settings.TLS_PASSWORD_FILE);
      return SecuritySettings.pem(files.get(0), files.get(1), files.get(2), password, reload)
          .on(plain(ownHost));
    }
    if (stores) {
      List<Path> files = files(STORES);
      return SecuritySettings.keyStores(files.get(0), files.get(1), files.get(2), reload)
          .on(plain(ownHost));
    }
    if (ways.isEmpty() && settings.get(Settings.INTERPRETER_TLS).equals("require")) {
      throw new InvalidSettingException(
          Settings.INTERPRETER_TLS,
          "require",
          "the servers have neither a secret nor certificates",
          "configure one of them as docs/security.md describes, or use prefer");
    }
    return settings
        .get(Settings.SECRET_FILE)
        .map(
            file ->
                SecuritySettings.secret(file, settings.get(Settings.NAME), plain(ownHost), reload))
        .orElseGet(SecuritySettings::none);
  }

  /**
   * Returns whether other machines can reach this server's ports without authentication.
   *
   * @param bind address that the ports listen on
   * @throws InvalidSettingException if they can, and zeppelin.cluster.insecure does not allow it
   */
  boolean insecure(SecuritySettings security, String bind, List<String> servers) {

    if (security.kind() != Kind.NONE) {
      return false;
    }
    List<String> outside =
        Stream.concat(Stream.of(bind), servers.stream().map(Membership::host))
            .filter(host -> !loopback(plain(host)))
            .distinct()
            .collect(Collectors.toList());
    if (outside.isEmpty()) {
      return false;
    }
    if (!settings.get(Settings.INSECURE)) {
      throw new InvalidSettingException(
          Settings.INSECURE,
          "false",
          "the ports of this server on "
              + String.join(", ", outside)
              + " need no authentication, and every client that reaches them can run code on this"
              + " server",
          "configure the same "
              + Settings.SECRET_FILE
              + " on all servers, or certificates ("
              + Settings.TLS_CERTIFICATE
              + "), or, in a trusted network, set "
              + Settings.INSECURE
              + " to true");
    }
    return true;
  }

  private boolean given(Setting<Optional<Path>> setting) {
    return settings.get(setting).isPresent();
  }

  private List<Path> files(List<Setting<Optional<Path>>> group) {
    for (Setting<Optional<Path>> setting : group) {
      if (!given(setting)) {
        throw new InvalidSettingException(
            setting,
            "",
            "this is required together with " + group.get(0),
            "set a file, or remove all settings of this group");
      }
    }
    return group.stream()
        .map(each -> settings.get(each).orElseThrow())
        .collect(Collectors.toList());
  }

  /** Removes the brackets of an IPv6 address. */
  private static String plain(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  static boolean loopback(String host) {
    return Machine.resolve(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }
}
