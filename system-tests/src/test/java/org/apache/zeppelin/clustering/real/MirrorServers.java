// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.rules.TemporaryFolder;

/**
 * Two shared servers with logins, private notes, schedules and a Git mirror. They share one
 * directory for their configuration, which they write with Hadoop.
 */
final class MirrorServers extends SharedServers {

  static final MirrorServers TWO = new MirrorServers();
  static final String TOKEN = "token-of-the-mirror";

  private GitRemote host;

  private MirrorServers() {
    super(
        // The cases choose the owners of their notes.
        Launcher.with(Unusual.FIXED_OWNERS),
        "zeppelin.notebook.public=false",
        "zeppelin.notebook.cron.enable=true",
        "zeppelin.metric.enable.prometheus=true",
        "zeppelin.server.allowed.origins=*",
        "zeppelin.config.storage.class=org.apache.zeppelin.storage.FileSystemConfigStorage",
        "zeppelin.cluster.notes.storage=auto",
        // The cases wait for these.
        "zeppelin.cluster.notes.former.check.ms=500",
        "zeppelin.cluster.mirror.interval.ms=500",
        "zeppelin.cluster.warm.lead.ms=10000",
        "zeppelin.cluster.idle.check.ms=200",
        // The result must not depend on the size of the machine.
        "zeppelin.cluster.warm.memory.fraction=1");
  }

  @Override
  int servers() {
    return 2;
  }

  GitRemote host() {
    return host;
  }

  Path remote() {
    return dir().resolveSibling("remote");
  }

  Path configuration() {
    return dir().resolveSibling("configuration");
  }

  @Override
  Map<String, String> environment(TemporaryFolder files) throws IOException {
    try {
      host = new GitRemote(files.newFolder().toPath(), Files.createDirectory(remote()), TOKEN);
    } catch (InterruptedException | GeneralSecurityException e) {
      throw new IOException("Cannot serve the Git repository", e);
    }
    // Zeppelin 0.10.0 needs this to convert Jupyter notebooks on Java 17.
    String opens = " --add-opens=java.base/java.lang=ALL-UNNAMED ";
    return Map.of("ZEPPELIN_JAVA_OPTS", RealCluster.FAST_START + opens + host.trust());
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    Files.writeString(
        Files.createDirectories(dir().resolve("n1/notebook")).resolve("cut_2CUT00001.zpln"), "{");
    Path shiro = files.newFile().toPath();
    Logins.write(shiro);
    Files.writeString(
        shiro, Files.readString(shiro).replace("[urls]\n", "[urls]\n/metrics = anon\n"));
    Files.createDirectory(configuration());
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    options.addAll(List.of("--zeppelin", zeppelinWithHadoop(files).toString()));
    options.addAll(List.of("--set", "zeppelin.config.fs.dir=file://" + configuration()));
    host.settings().forEach(setting -> options.addAll(List.of("--set", setting)));
    return settingsAnd(options.toArray(new String[0]));
  }

  /** Links to the files of the release, and to the client of Hadoop that Spark has. */
  private static Path zeppelinWithHadoop(TemporaryFolder files) throws IOException {
    Path home = files.newFolder().toPath();
    Path zeppelin = Path.of(CommandLine.zeppelinHome());
    link(home, zeppelin, "*");
    // Zeppelin's interpreter.sh does not search a directory that is a link.
    Files.delete(home.resolve("interpreter"));
    link(Files.createDirectory(home.resolve("interpreter")), zeppelin.resolve("interpreter"), "*");
    Path script = Path.of(System.getProperty("cluster.script"));
    String jars = "spark/target/spark-" + System.getProperty("spark.version") + "/jars";
    link(home, script.resolveSibling(jars), "hadoop-client-*.jar");
    return home;
  }

  private static void link(Path from, Path to, String glob) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(to.toAbsolutePath(), glob)) {
      for (Path file : files) {
        Files.createSymbolicLink(from.resolve(file.getFileName()), file);
      }
    }
  }

  @Override
  void begin() throws IOException, InterruptedException {
    String remote = remote().toString();
    cluster().execute(List.of("git", "-C", remote, "init", "--bare", "-b", "zeppelin-cluster"));
  }

  /** Removes the notes of ann and bob. Interpreter settings stay. */
  @Override
  void cleanUp() throws IOException, InterruptedException {
    for (RealCluster user :
        List.of(cluster().as(1, "bob", "autumn"), cluster().as(1, "ann", "spring"))) {
      for (JsonObject note : RealCluster.objects(user.get(1, "/notebook"))) {
        user.delete(1, "/notebook/" + note.get("id").getAsString());
      }
    }
  }

  @Override
  void stop() throws IOException, InterruptedException {
    host.close();
    super.stop();
  }
}
