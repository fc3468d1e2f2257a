// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Ten users with three logins, and the note that they share. */
final class Team {

  private static final int PEOPLE = 10;
  private static final long REST_SECONDS = 90;
  private static final String HUNDRED_MEGABYTES = "100000000";
  private static final String[][] USERS = {{"ann", "spring"}, {"bob", "autumn"}, {"eve", "winter"}};

  private final int servers;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<RealCluster> logins = new ArrayList<>();
  private final ServedNote shared;
  private int colleagues;

  /**
   * @param sharedChars the length of the shared note
   */
  Team(RealCluster cluster, int servers, int sharedChars) throws IOException, InterruptedException {
    this.servers = servers;
    for (String[] user : USERS) {
      logins.add(cluster.as(servers, user[0], user[1]));
    }
    this.shared = new ServedNote(logins.get(0), 1, "team/shared", http);
    shared.addText(1, "0123456789".repeat(sharedChars / 10));
  }

  /**
   * Starts servers with the logins of the users and with Spark. A single server is a plain
   * Zeppelin.
   *
   * @param javaOptions JVM options of the servers
   */
  static RealCluster up(Path dir, int servers, String javaOptions)
      throws IOException, InterruptedException {
    Files.createDirectories(dir);
    Path logins = dir.resolve("shiro.ini");
    String script = System.getProperty("cluster.script");
    List<String> options = new ArrayList<>();
    options.addAll(
        List.of(
            "--fresh",
            "--shiro",
            logins.toString(),
            "--interpreter",
            Path.of(script).resolveSibling("spark/target/interpreter/spark").toString(),
            "--set",
            "zeppelin.websocket.max.text.message.size=" + HUNDRED_MEGABYTES));
    String name = "cluster";
    Logins.write(logins);
    if (servers == 1) {
      options.add("--plain");
      name = "plain";
    }
    Map<String, String> environment =
        Map.of(
            "ZEPPELIN_MEM", "-Xmx1g",
            "ZEPPELIN_JAVA_OPTS", javaOptions,
            "ZEPPELIN_INTP_JAVA_OPTS", "");
    return Launcher.USUAL.up(
        dir.resolve(name), servers, environment, options.toArray(new String[0]));
  }

  /**
   * Ten new users work for this time, and complete the note that they have begun.
   *
   * @param pauseMillis the average pause of a user after each note. Without pauses, no note is
   *     removed, because this aborts the runs of other users on a plain Zeppelin 0.12.1.
   */
  Tally work(long seconds, long pauseMillis) throws IOException, InterruptedException {
    Tally tally = new Tally();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    List<Thread> threads = new ArrayList<>();
    for (Colleague each : colleagues(tally)) {
      Thread thread =
          new Thread(
              () -> {
                try {
                  while (end - System.nanoTime() > 0) {
                    each.work();
                    if (pauseMillis > 0) {
                      each.pause(pauseMillis);
                    }
                  }
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
              });
      threads.add(thread);
      thread.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }
    System.err.println("Completed in " + seconds + " s: " + tally);
    return tally;
  }

  /** Nobody works until the idle threads of pools have ended, which takes 60 s. */
  static void rest() throws InterruptedException {
    TimeUnit.SECONDS.sleep(REST_SECONDS);
  }

  /** Creates new users. Each has a new folder for notes. */
  private List<Colleague> colleagues(Tally tally) throws IOException, InterruptedException {
    List<Colleague> all = new ArrayList<>();
    for (int i = 0; i < PEOPLE; i++) {
      RealCluster login = logins.get(i % logins.size());
      all.add(new Colleague(login, servers, ++colleagues, shared, http, tally));
    }
    return all;
  }
}
