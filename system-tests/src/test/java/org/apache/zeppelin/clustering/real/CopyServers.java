// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.rules.ExternalResource;
import org.junit.rules.TemporaryFolder;

/** Three servers with logins, which have chosen a copy in a storage that had notes before. */
final class CopyServers extends ExternalResource {

  static final int SERVERS = 3;
  static final String PRIVATE = "2PRIVATE1";
  static final String PUBLIC = "2PUBLIC01";

  final boolean hdfs;
  RemoteStorage storage;
  RealCluster cluster;
  RealCluster ann;
  Path dir;

  private final TemporaryFolder folder = new TemporaryFolder();
  private final boolean released;
  private String configuration;

  CopyServers(boolean hdfs) {
    this(hdfs, false);
  }

  private CopyServers(boolean hdfs, boolean released) {
    this.hdfs = hdfs;
    this.released = released;
  }

  /** With S3, and ready for a {@link RollingUpgrade}. */
  static CopyServers ofLastRelease() {
    return new CopyServers(false, true);
  }

  /** A file as a script writes it. */
  static String file(String noteId, String text) {
    return new Gson()
        .toJson(
            Map.of(
                "id",
                noteId,
                "defaultInterpreterGroup",
                "sample",
                "paragraphs",
                List.of(Map.of("id", "first", "text", text, "status", "READY"))));
  }

  @Override
  protected void before() throws IOException, InterruptedException {
    folder.create();
    storage = hdfs ? RemoteStorage.hdfs(newFolder()) : RemoteStorage.s3(newFolder());
    storage.write("/old/Private_" + PRIVATE + ".zpln", file(PRIVATE, "%md geheim ä€"));
    storage.write("/Public_" + PUBLIC + ".zpln", file(PUBLIC, "%md for all"));
    String owner = "{'owners':['ann'],'readers':['ann'],'writers':['ann'],'runners':['ann']}";
    String permissions = ("{'authInfo':{'" + PRIVATE + "':" + owner + "}}").replace('\'', '"');
    if (hdfs) {
      configuration = "hdfs://" + storage.relay().address() + "/zeppelin/notebook/conf";
      storage.write("/conf/notebook-authorization.json", permissions);
    } else {
      configuration = newFolder().toString();
      Files.writeString(Path.of(configuration, "notebook-authorization.json"), permissions);
    }
    dir = newFolder();
    Logins.writeWithStore(dir.resolve("shiro.ini"));
    Logins.write(dir.resolve("plain.ini"));
    List<String> more = new ArrayList<>(released ? Released.lastOn(SERVERS) : List.of());
    more.addAll(List.of("--set", "zeppelin.cluster.notes.former.check.ms=2s"));
    more.addAll(List.of("--set", "zeppelin.metric.enable.prometheus=true"));
    cluster =
        Launcher.with(Unusual.FIXED_OWNERS, Unusual.NO_WARMING)
            .up(dir, SERVERS, options("shiro.ini", more.toArray(new String[0])));
    ann = cluster.as(SERVERS, "ann", "spring");
  }

  Path newFolder() throws IOException {
    return folder.newFolder().toPath();
  }

  /** For servers on this storage and its file of permissions. */
  String[] options(String shiro, String... more) {
    List<String> all = new ArrayList<>(List.of("--shiro", dir.resolve(shiro).toString()));
    all.addAll(List.of("--set", "zeppelin.config.fs.dir=" + configuration));
    if (hdfs) {
      String type = "org.apache.zeppelin.storage.FileSystemConfigStorage";
      all.addAll(List.of("--set", "zeppelin.config.storage.class=" + type));
    }
    all.addAll(List.of(more));
    return storage.options(all.toArray(new String[0]));
  }

  /** The number of the server that writes the copy. */
  int writer() throws IOException, InterruptedException {
    try (StorageRelay.Rule lists =
        storage.relay().watch(call -> call.kind == StorageCall.Kind.LIST)) {
      return serverOf(lists.awaitCall());
    }
  }

  int serverOf(StorageCall call) {
    return IntStream.rangeClosed(1, SERVERS)
        .filter(n -> call.isFrom(cluster, n))
        .findFirst()
        .orElseThrow();
  }

  /** Waits until the note has only this file, and the file has the text. */
  void awaitFile(String noteId, String path, String text) throws IOException, InterruptedException {
    String name = path + "_" + noteId + ".zpln";
    String wanted = List.of(name) + " true";
    ann.await(
        text + " in " + name,
        30,
        200,
        () -> storage.filesOf(noteId) + " " + storage.read(name).contains(text),
        wanted::equals);
  }

  void awaitUpToDate() throws IOException, InterruptedException {
    ann.awaitOnEach(
        SERVERS, "a current copy", ann::findings, all -> all.contains("storage is up to date"));
  }

  @Override
  @SuppressWarnings("try") // Closes both.
  protected void after() {
    try (RemoteStorage files = storage;
        RealCluster servers = cluster) {
      cluster = null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      folder.delete();
    }
  }
}
