// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;

/** Collects the {@link Facts} of this server. */
final class FactReader {

  /** Zeppelin skips files whose names begin with a dot. */
  static final String STORAGE_ID = ".zeppelin-cluster-storage";

  private final ClusterSettings settings;
  private final ComparedSettings compared;
  private final Optional<ClusterTls> tls;

  FactReader(ClusterSettings settings, ComparedSettings compared, Optional<ClusterTls> tls) {
    this.settings = settings;
    this.compared = compared;
    this.tls = tls;
  }

  /**
   * @param shiro Zeppelin's shiro.ini; it need not exist
   * @param probe see {@link FolderCheck#probe}
   * @throws IOException if a directory cannot be read, or the directory of the notes not be written
   */
  Facts read(String zeppelin, Path shiro, String probe) throws IOException {
    Optional<Path> notes = settings.storage().copyDirectory();
    Map<String, String> values = new TreeMap<>(compared.values(settings.config()));
    values.putAll(new LoginFiles(shiro).checksums());
    return new Facts(
        settings.self(),
        zeppelin,
        addresses(),
        values,
        compared.interpreterNames(),
        trust(),
        Files.isRegularFile(shiro) ? checksum(Files.readAllBytes(shiro)) : "",
        notes.isPresent() ? storageId(notes.get()) : "",
        probe);
  }

  private Map<String, String> addresses() throws UnknownHostException {
    Map<String, String> addresses = new TreeMap<>();
    for (String server : settings.resolvedServers()) {
      String host = Membership.host(server);
      addresses.put(host, InetAddress.getByName(host).getHostAddress());
    }
    if (settings.bindWarning().isEmpty() && Machine.loopbackLine(settings.ownHost()).isPresent()) {
      // The line does no harm. Other servers must resolve the name to the network address.
      new Machine(settings.ownHost())
          .networkAddress(List.copyOf(addresses.keySet()))
          .ifPresent(address -> addresses.put(settings.ownHost(), address));
    }
    return addresses;
  }

  /** A secret determines the key of its authority, but the certificate is new at each start. */
  private String trust() {
    Set<String> keys = new TreeSet<>();
    tls.ifPresent(
        present -> {
          for (X509Certificate authority : present.trust().getAcceptedIssuers()) {
            keys.add(checksum(authority.getPublicKey().getEncoded()));
          }
        });
    return String.join(
        settings.security().kind() == SecuritySettings.Kind.SECRET ? "|" : " ", keys);
  }

  /**
   * Returns a random id in a file of the directory. Creates the file if there is none.
   *
   * @return an empty text if there is no such directory
   */
  static String storageId(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return "";
    }
    Path file = directory.resolve(STORAGE_ID);
    if (!Files.exists(file)) {
      Files.writeString(file, UUID.randomUUID().toString(), StandardOpenOption.CREATE_NEW);
    }
    return Files.readString(file, StandardCharsets.UTF_8);
  }

  /** Returns 16 bits, which are too few to find a password or a secret by trying. */
  static String checksum(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString().substring(0, 4);
  }
}
