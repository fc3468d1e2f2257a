// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.rules.TemporaryFolder;

/**
 * Shared servers with logins, a shared secret and encrypted credentials. Notes and settings stay
 * after each class.
 */
final class GuardedServers extends SharedServers {

  static final GuardedServers THREE = new GuardedServers();

  static final String ENCRYPT_KEY = "sixteen-letters!";
  static final String SECRET = UUID.randomUUID().toString();

  private RealCluster ann;
  private RealCluster bob;

  /**
   * The cases about binding modes count processes, and a changed setting warms its process again.
   */
  private GuardedServers() {
    super(Launcher.with(Unusual.NO_WARMING));
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    Path shiro = files.newFile("shiro.ini").toPath();
    Logins.write(shiro);
    Path file = Files.createFile(files.newFolder("keys").toPath().resolve("secret"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    Files.writeString(file, SECRET);
    return new String[] {
      "--shiro",
      shiro.toString(),
      "--set",
      "zeppelin.cluster.secret.file=" + file,
      "--set",
      "zeppelin.credentials.encryptKey=" + ENCRYPT_KEY,
      "--set",
      "zeppelin.cluster.placement.policy=spread"
    };
  }

  @Override
  void begin() throws IOException, InterruptedException {
    ann = cluster().as(SERVERS, "ann", "spring");
    bob = cluster().as(SERVERS, "bob", "autumn");
  }

  @Override
  void cleanUp() {}

  /** Sends requests as ann, who is an administrator. */
  RealCluster ann() {
    return ann;
  }

  /** Sends requests as bob. */
  RealCluster bob() {
    return bob;
  }

  /** The numbers of all servers except this one. */
  static List<Integer> others(int server) {
    List<Integer> others = new ArrayList<>();
    for (int other = 1; other <= SERVERS; other++) {
      if (other != server) {
        others.add(other);
      }
    }
    return others;
  }
}
