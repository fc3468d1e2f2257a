// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.junit.rules.TemporaryFolder;

/**
 * Three machines with servers, and one with HDFS and YARN. Their tests are skipped without root,
 * SPARK_HOME, and a release with Spark's interpreter and the launcher for YARN.
 */
final class HadoopServers extends SharedServers {

  /** The starts of JVMs on the node take the processors of the servers. */
  static final Launcher LAUNCHER =
      Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS);

  /** The secret of the cluster, in {@code ZEPPELIN_HOME/conf}. */
  final String secret = UUID.randomUUID().toString();

  /** A setting in the same folder, as {@code install.sh --set-from} stores it. */
  final String password = UUID.randomUUID().toString();

  HadoopServers() {
    super(LAUNCHER, "zeppelin.cluster.secret.file=/opt/zeppelin/conf/cluster-secret");
  }

  @Override
  protected void before() throws Throwable {
    assumePossible();
    super.before();
  }

  /** Skips the test if it cannot use the option {@code --hadoop}. */
  static void assumePossible() {
    LocalProgram.requireSpark();
    assumeTrue("needs root, and -Dcluster.zeppelin=DIR with the launcher for YARN", isPossible());
  }

  static boolean isPossible() {
    return Files.isDirectory(
            Path.of(CommandLine.zeppelinHome(), "plugins/Launcher/YarnInterpreterLauncher"))
        && RealCluster.hasMachines();
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    for (int server = 1; server <= SERVERS; server++) {
      Path conf = Files.createDirectories(dir().resolve("n" + server + "/conf"));
      writePrivate(conf.resolve("cluster-secret"), secret);
      writePrivate(
          conf.resolve("zeppelin-cluster.options"),
          "\"-Dzeppelin.ssl.keystore.password=" + password + "\"");
    }
    return settingsAnd("--machines", "--hadoop");
  }

  private static void writePrivate(Path file, String line) throws IOException {
    Files.writeString(file, line + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
