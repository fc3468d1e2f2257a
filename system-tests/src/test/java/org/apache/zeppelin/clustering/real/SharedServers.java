// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.rules.ExternalResource;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.Description;
import org.junit.runners.model.FrameworkMethod;
import org.junit.runners.model.Statement;
import org.junit.runners.model.TestClass;

/**
 * Running servers, by default three without logins, that several test classes use, because their
 * start takes longer than most tests. Suites such as {@link SharedProcessesIT} keep them running
 * between their classes. A class that runs alone starts its own.
 *
 * <p>A class may kill and pause servers if it starts them again. For each class, all notes are
 * removed, and the interpreter settings are as they were at the start. {@link SpoilsServers} and
 * {@link NeedsUnusedServers} cause a new start where that is not enough, so the order of tests only
 * decides how many starts they need.
 */
class SharedServers extends ExternalResource {

  /** Servers with the usual settings. */
  static final SharedServers THREE = new SharedServers();

  static final int SERVERS = 3;

  private final TemporaryFolder folder = new TemporaryFolder();
  private final Launcher launcher;
  private final String[] options;
  private Map<String, JsonObject> settings;
  private RealCluster cluster;
  private int users;
  private boolean needsCleanUp;
  private boolean used;
  private boolean spoiled;

  /**
   * @param options settings of the servers as NAME=VALUE
   */
  SharedServers(String... options) {
    this(Launcher.USUAL, options);
  }

  SharedServers(Launcher launcher, String... options) {
    this.launcher = launcher;
    this.options =
        Arrays.stream(options).flatMap(o -> Stream.of("--set", o)).toArray(String[]::new);
  }

  @Override
  public Statement apply(Statement base, Description test) {
    boolean isCase = test.getMethodName() != null;
    Statement tests = isCase ? base : super.apply(base, test);
    return new Statement() {
      @Override
      public void evaluate() throws Throwable {
        boolean needsUnused = test.getAnnotation(NeedsUnusedServers.class) != null;
        if (users > 0 && (spoiled || (used && needsUnused))) {
          if (isCase) {
            renewWithin(new TestClass(test.getTestClass()));
          } else {
            renew();
          }
        }
        try {
          tests.evaluate();
        } finally {
          used = true;
          spoiled |= test.getAnnotation(SpoilsServers.class) != null;
        }
      }
    };
  }

  /** The class ends with the former servers, and begins again with the new ones. */
  private void renewWithin(TestClass cases) throws Throwable {
    for (FrameworkMethod end : cases.getAnnotatedMethods(AfterClass.class)) {
      end.invokeExplosively(null);
    }
    renew();
    for (FrameworkMethod beginning : cases.getAnnotatedMethods(BeforeClass.class)) {
      beginning.invokeExplosively(null);
    }
  }

  private void renew() throws IOException, InterruptedException {
    stop();
    folder.delete();
    start();
  }

  @Override
  protected void before() throws Throwable {
    if (users == 0) {
      start();
    } else if (needsCleanUp) {
      cleanUp();
    }
    needsCleanUp = false;
    users++;
  }

  private void start() throws IOException, InterruptedException {
    folder.create();
    cluster = launcher.up(dir(), servers(), environment(folder), options(folder));
    boolean ready = false;
    try {
      begin();
      ready = true;
    } finally {
      if (!ready) {
        cluster.close();
      }
    }
    needsCleanUp = false;
    used = false;
    spoiled = false;
  }

  /**
   * Returns the options of {@code dev/cluster.sh up}.
   *
   * @param files a folder for the files that the options name
   */
  String[] options(TemporaryFolder files) throws IOException {
    return settingsAnd();
  }

  /** The options for the settings of the constructor, and further ones. */
  final String[] settingsAnd(String... more) {
    return Stream.concat(Stream.of(options), Stream.of(more)).toArray(String[]::new);
  }

  /** Returns further environment variables of the servers. */
  Map<String, String> environment(TemporaryFolder files) throws IOException {
    return Map.of();
  }

  /** Prepares the servers for the first class. */
  void begin() throws IOException, InterruptedException {
    settings = settings();
  }

  @Override
  protected void after() {
    needsCleanUp = true;
    if (--users > 0) {
      return;
    }
    try {
      stop();
      folder.delete();
    } catch (IOException e) {
      throw new AssertionError("The servers were not stopped", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the servers after the last class. */
  void stop() throws IOException, InterruptedException {
    cluster.close();
  }

  int servers() {
    return SERVERS;
  }

  /** Sends requests without a login. */
  RealCluster cluster() {
    return cluster;
  }

  /** The folder of the servers, as in {@code dev/cluster.sh --dir}. */
  Path dir() {
    return folder.getRoot().toPath().resolve("cluster");
  }

  /** The number of running processes of an interpreter group. */
  long liveProcesses(String interpreterGroupId) {
    return ProcessHandle.allProcesses()
        .map(process -> process.info().commandLine().orElse(""))
        .filter(command -> command.contains("RemoteInterpreterServer"))
        .filter(command -> command.contains(interpreterGroupId))
        .filter(command -> command.contains(dir().toString()))
        .count();
  }

  /** Starts the server if a case has ended it, and returns whether that was so. */
  boolean startIfDown(int server) throws IOException, InterruptedException {
    boolean down = cluster.status(server).get("pid").isJsonNull();
    if (down) {
      cluster.script("start", String.valueOf(server));
      cluster.awaitOnline(servers());
    }
    return down;
  }

  /** Removes what a class has left, for the next one. */
  void cleanUp() throws IOException, InterruptedException {
    cluster.awaitOnline(servers());
    for (JsonElement note : cluster.get(1, "/notebook").getAsJsonArray()) {
      cluster.delete(1, "/notebook/" + note.getAsJsonObject().get("id").getAsString());
    }
    long lastEpoch = cluster.processes(1).stream().mapToLong(SharedServers::epoch).max().orElse(0);
    for (Map.Entry<String, JsonObject> present : settings().entrySet()) {
      JsonObject before = settings.get(present.getKey());
      if (before == null) {
        cluster.delete(1, "/interpreter/setting/" + present.getKey());
      } else if (!changeable(before).equals(changeable(present.getValue()))) {
        cluster.put(1, "/interpreter/setting/" + present.getKey(), before);
      } else {
        cluster.put(1, "/interpreter/setting/restart/" + present.getKey(), null);
      }
    }
    for (int server = 1; server <= servers(); server++) {
      int asked = server;
      // A new process can be warmed at any time for a page that is closed by now.
      cluster.await(
          "no former process on server " + server,
          () -> restartFormer(asked, lastEpoch),
          List::isEmpty);
    }
  }

  /** Returns the processes up to this epoch. One that was starting has outlived its restart. */
  private List<JsonObject> restartFormer(int server, long lastEpoch)
      throws IOException, InterruptedException {
    List<JsonObject> former = new ArrayList<>(cluster.processes(server));
    former.removeIf(process -> epoch(process) > lastEpoch);
    for (JsonObject process : former) {
      String setting = process.get("setting").getAsString();
      if (process.get("state").getAsString().equals("RUNNING") && settings.containsKey(setting)) {
        cluster.put(server, "/interpreter/setting/restart/" + setting, null);
      }
    }
    return former;
  }

  private static long epoch(JsonObject process) {
    return process.get("epoch").getAsLong();
  }

  private Map<String, JsonObject> settings() throws IOException, InterruptedException {
    Map<String, JsonObject> all = new TreeMap<>();
    for (JsonElement each : cluster.get(1, "/interpreter/setting").getAsJsonArray()) {
      JsonObject setting = each.getAsJsonObject();
      all.put(setting.get("id").getAsString(), setting);
    }
    return all;
  }

  private static List<JsonElement> changeable(JsonObject setting) {
    return List.of(setting.get("option"), setting.get("properties"), setting.get("dependencies"));
  }
}
