// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests schedules while libfaketime changes the wall clocks of the servers. */
public class WrongClockIT {

  private static final int SERVERS = 3;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path dir;
  private RealCluster cluster;
  private RealCluster ann;

  @Test
  public void aWrongClockNeitherStartsNorStopsASchedule() throws Exception {
    try (RealCluster started = up()) {
      cluster = started;
      ann = cluster.as(SERVERS, "ann", "spring");
      ann.lead(1);
      int hour = LocalTime.now(ZoneOffset.UTC).getHour();
      String other = schedule("other", (hour + 2) % 24 + "-" + (hour + 23) % 24);
      schedule("always", "*");

      setClock(3, "+2h");
      awaitRuns();
      assertFalse("a note has run early", Files.exists(dir.resolve("other")));
      awaitHealth("is 2 h ahead.");
      ann.lead(3);
      awaitRuns();
      setClock(3, "-2h");
      awaitHealth("is 2 h behind.");
      awaitRuns();
      assertFalse("a note has run at a wrong hour", Files.exists(dir.resolve("other")));
      ann.delete(1, "/notebook/cron/" + other);

      // Two wrong clocks leave a decision about a future firing, as one did in release 0.1.0.
      setClock(2, "+2h");
      setClock(3, "+2h");
      awaitRuns();
      setClock(2, "+0");
      setClock(3, "+0");
      awaitRuns();
      awaitHealth("All is well");
    }
  }

  private RealCluster up() throws Exception {
    Optional<Path> library;
    try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
      library =
          folders
              .map(lib -> lib.resolve("faketime/libfaketimeMT.so.1"))
              .filter(Files::exists)
              .findAny();
    }
    assumeTrue("libfaketime is not installed", library.isPresent());
    dir = folder.newFolder().toPath();
    // Without a login, Zeppelin 0.12 does not run scheduled notes.
    Path shiro = folder.newFile("shiro.ini").toPath();
    Logins.write(shiro);
    return Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
        .up(
            dir,
            SERVERS,
            Map.of("ZEPPELIN_JAVA_OPTS", RealCluster.FAST_START + " -Duser.timezone=UTC"),
            "--shiro",
            shiro.toString(),
            "--set",
            "zeppelin.notebook.cron.enable=true",
            "--env",
            "LD_PRELOAD=" + library.get(),
            "--env",
            "FAKETIME_TIMESTAMP_FILE=clock",
            "--env",
            "FAKETIME_CACHE_DURATION=1",
            "--env",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "--env",
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
            "--env",
            "NO_FAKE_STAT=1");
  }

  /** The file is in the working directory of the server. */
  private void setClock(int server, String offset) throws IOException {
    Files.move(
        Files.writeString(dir.resolve("clock"), offset),
        dir.resolve("n" + server + "/clock"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** Server 3 owns the note. Each run adds a line to the file with its name. */
  private String schedule(String name, String hours) throws Exception {
    String id = ann.note(3, name, "%sample append " + dir.resolve(name) + " ran");
    ann.post(
        3,
        "/notebook/cron/" + id,
        Map.of("cron", "0/4 * " + hours + " * * ?", "releaseResource", false));
    return id;
  }

  /** One run may have begun already, and one more until the servers see a new time. */
  private void awaitRuns() throws Exception {
    int before = runs();
    cluster.await("scheduled runs", this::runs, runs -> runs > before + 2);
  }

  private int runs() throws IOException {
    Path file = dir.resolve("always");
    return Files.exists(file) ? Files.readAllLines(file).size() : 0;
  }

  private void awaitHealth(String text) throws Exception {
    cluster.await(
        text,
        () -> {
          // A wrong clock can end a login.
          ann = cluster.as(1, "ann", "spring");
          return ann.get(1, "/cluster/status").getAsJsonObject().get("health").toString();
        },
        health -> health.contains(text));
  }
}
