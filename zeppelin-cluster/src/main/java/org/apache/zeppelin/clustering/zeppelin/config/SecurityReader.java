// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.apache.zeppelin.clustering.security.SecuritySettings.INSECURE;
import static org.apache.zeppelin.clustering.security.SecuritySettings.SECRET_FILE;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_AUTHORITY;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_CERTIFICATE;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_KEY;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_KEY_STORE;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_PASSWORD_FILE;
import static org.apache.zeppelin.clustering.security.SecuritySettings.TLS_TRUST_STORE;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.security.SecuritySettings.Kind;

/**
 * Reads how the servers authenticate each other: by certificates, by a shared secret, or not at
 * all.
 */
final class SecurityReader {

  private static final List<String> PEM = List.of(TLS_CERTIFICATE, TLS_KEY, TLS_AUTHORITY);
  private static final List<String> STORES =
      List.of(TLS_KEY_STORE, TLS_TRUST_STORE, TLS_PASSWORD_FILE);
  private static final String RELOAD = "zeppelin.cluster.tls.reload.ms";
  private static final int DEFAULT_RELOAD_MILLIS = 10_000;

  private final SettingReader reader;
  private final Path home;

  /**
   * @param home base directory of relative file names
   */
  SecurityReader(SettingReader reader, Path home) {
    this.reader = reader;
    this.home = home;
  }

  /**
   * @param ownHost host of this server in zeppelin.cluster.addr
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  SecuritySettings read(String clusterName, String ownHost) {
    boolean pem = Stream.of(TLS_CERTIFICATE, TLS_KEY, TLS_AUTHORITY).anyMatch(this::given);
    boolean stores = Stream.of(TLS_KEY_STORE, TLS_TRUST_STORE).anyMatch(this::given);
    List<String> ways = new ArrayList<>();
    if (pem) {
      ways.add(TLS_CERTIFICATE);
    }
    if (stores) {
      ways.add(TLS_KEY_STORE);
    }
    if (given(SECRET_FILE)) {
      ways.add(SECRET_FILE);
    }
    if (ways.size() > 1) {
      throw new InvalidSettingException(
          ways.get(1),
          reader.text(ways.get(1), ""),
          ways.get(0) + " is also set",
          "keep one of " + String.join(", ", ways));
    }
    long reload = reader.number(RELOAD, DEFAULT_RELOAD_MILLIS, 100);
    Optional<Path> password = Optional.of(TLS_PASSWORD_FILE).filter(this::given).map(this::file);
    if (pem) {
      requireAll(PEM);
      return SecuritySettings.pem(
              file(TLS_CERTIFICATE), file(TLS_KEY), file(TLS_AUTHORITY), password, reload)
          .on(plain(ownHost));
    }
    if (stores) {
      requireAll(STORES);
      return SecuritySettings.keyStores(
              file(TLS_KEY_STORE), file(TLS_TRUST_STORE), file(TLS_PASSWORD_FILE), reload)
          .on(plain(ownHost));
    }
    return given(SECRET_FILE)
        ? SecuritySettings.secret(file(SECRET_FILE), clusterName, plain(ownHost), reload)
        : SecuritySettings.none();
  }

  /**
   * Returns whether other machines can reach this server's ports without authentication.
   *
   * @param bind address that the ports listen on
   * @throws InvalidSettingException if they can, and zeppelin.cluster.insecure does not allow it
   */
  boolean insecure(SecuritySettings security, String bind, List<String> servers) {
    boolean wanted = reader.flag(INSECURE);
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
    if (!wanted) {
      throw new InvalidSettingException(
          INSECURE,
          "false",
          "the ports of this server on "
              + String.join(", ", outside)
              + " need no authentication, and every client that reaches them can run code on this"
              + " server",
          "configure the same "
              + SECRET_FILE
              + " on all servers, or certificates ("
              + TLS_CERTIFICATE
              + "), or, in a trusted network, set "
              + INSECURE
              + " to true");
    }
    return true;
  }

  private boolean given(String name) {
    return !reader.text(name, "").isEmpty();
  }

  private Path file(String name) {
    return home.resolve(reader.text(name, ""));
  }

  private void requireAll(List<String> names) {
    for (String name : names) {
      if (!given(name)) {
        throw new InvalidSettingException(
            name,
            "",
            "this is required together with " + names.get(0),
            "set a file, or remove all settings of this group");
      }
    }
  }

  /** Removes the brackets of an IPv6 address. */
  private static String plain(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  private static boolean loopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
