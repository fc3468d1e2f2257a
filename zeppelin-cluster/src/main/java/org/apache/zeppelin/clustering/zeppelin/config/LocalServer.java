// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Entry point of the JVM that tells the command line how to reach the server on this machine. */
@TouchesZeppelin("find the address of the server on this machine")
public final class LocalServer {

  private LocalServer() {}

  /**
   * Prints JSON in the last line: {@code id}, {@code logins}, {@code urls} and {@code certificates}
   * (DER in Base64), or {@code problem}.
   */
  public static void main(String[] arguments) {
    PrintStream out = System.out;
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    out.println(new Gson().toJson(describe()));
    out.flush();
    // Threads of Zeppelin's libraries could prevent the end of the JVM.
    System.exit(0);
  }

  private static Map<String, Object> describe() {
    try {
      ZeppelinConfiguration zeppelin = Releases.present().configuration();
      String id = ClusterAddress.read(new SettingReader(zeppelin), Path.of("")).self();
      return Map.of(
          "id", id,
          "logins", !zeppelin.getShiroPath().isBlank(),
          "urls", urls(zeppelin, Membership.host(id)),
          "certificates", certificates(zeppelin));
    } catch (IOException | GeneralSecurityException e) {
      return Map.of("problem", "zeppelin.ssl.keystore.path cannot be read: " + e);
    } catch (RuntimeException e) {
      return Map.of("problem", String.valueOf(e.getMessage()));
    }
  }

  /** With TLS, there are several, because the host must be a name of the certificate. */
  private static List<String> urls(ZeppelinConfiguration zeppelin, String ownHost) {
    String address = zeppelin.getServerAddress().trim();
    boolean everywhere = address.matches("[\\[\\]0.:]*");
    String host = address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
    String listening = everywhere ? "localhost" : host;
    String path = ("/" + zeppelin.getServerContextPath() + "/").replaceAll("/+", "/");
    if (!zeppelin.useSsl()) {
      return List.of("http://" + listening + ":" + zeppelin.getServerPort() + path);
    }
    return Stream.of(listening, ownHost, "localhost")
        .distinct()
        .map(each -> "https://" + each + ":" + zeppelin.getServerSslPort() + path)
        .collect(Collectors.toList());
  }

  /** Empty without a key store; since 0.12, Zeppelin can use PEM files instead. */
  private static List<String> certificates(ZeppelinConfiguration zeppelin)
      throws IOException, GeneralSecurityException {
    List<String> certificates = new ArrayList<>();
    if (zeppelin.useSsl() && Files.isRegularFile(Path.of(zeppelin.getKeyStorePath()))) {
      KeyStore store = KeyStore.getInstance(zeppelin.getKeyStoreType());
      try (InputStream file = Files.newInputStream(Path.of(zeppelin.getKeyStorePath()))) {
        store.load(file, zeppelin.getKeyStorePassword().toCharArray());
      }
      for (String alias : Collections.list(store.aliases())) {
        if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
          certificates.add(
              Base64.getEncoder().encodeToString(store.getCertificate(alias).getEncoded()));
        }
      }
    }
    return certificates;
  }
}
