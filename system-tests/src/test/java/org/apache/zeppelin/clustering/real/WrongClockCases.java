// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.FixMethodOrder;
import org.junit.Test;
import org.junit.runners.MethodSorters;

/** Server 3 is in a time zone two hours east of the others, and libfaketime changes its clock. */
@FixMethodOrder(MethodSorters.NAME_ASCENDING)
@SpoilsServers("server 3 has another time zone")
public class WrongClockCases {

  @ClassRule public static final UserServers SHARED = SchedulesIT.SHARED;

  private static final ZoneOffset USUAL = OffsetDateTime.now(ZoneId.systemDefault()).getOffset();
  private static final ZoneOffset EAST = ZoneOffset.ofTotalSeconds(USUAL.getTotalSeconds() + 7_200);

  private static Optional<Path> library;
  private static RealCluster ann;

  @BeforeClass
  public static void restartServer3() throws Exception {
    try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
      library =
          folders
              .map(lib -> lib.resolve("faketime/libfaketimeMT.so.1"))
              .filter(Files::exists)
              .findAny();
    }
    List<String> start = new ArrayList<>(List.of("start", "3"));
    Stream.of(
            "_JAVA_OPTIONS=-Duser.timezone=" + ZoneId.ofOffset("GMT", EAST),
            "FAKETIME_TIMESTAMP_FILE=clock",
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
            "NO_FAKE_STAT=1")
        .forEach(variable -> start.addAll(List.of("--env", variable)));
    library.ifPresent(file -> start.addAll(List.of("--env", "LD_PRELOAD=" + file)));
    SHARED.cluster().script("kill", "3");
    SHARED.cluster().script(start.toArray(new String[0]));
    ann = SHARED.as("ann", "spring");
  }

  @Test
  public void aScheduleKeepsItsTimeZoneUnderALeaderWithAnother() throws Exception {
    ann.lead(1);
    ann.awaitHealth(1, "the time zone");
    String noon = schedule(1, "0 0 12 1 1 ? 2098");
    String due =
        LocalDateTime.of(2098, 1, 1, 12, 0).atZone(ZoneId.systemDefault()).toInstant().toString();
    awaitRuns(schedule(3, inHours(0, 1)));

    ann.lead(3);

    String ofLeader = schedule(3, inHours(2, 3));
    awaitRuns(schedule(3, inHours(0, 1)));
    assertEquals(0, runs(ofLeader));
    for (int server : List.of(1, 2, 3)) {
      ann.awaitText(due, () -> ann.raw(server, "/cluster/runs/" + noon), due);
    }
  }

  @Test
  public void aWrongClockNeitherStartsNorStopsASchedule() throws Exception {
    assumeTrue("libfaketime is not installed", library.isPresent());
    ann.lead(1);
    String other = schedule(3, inHours(4, 23));
    String always = schedule(3, "0/4 * * * * ?");

    setClock("+6h");
    awaitRuns(always);
    ann.awaitHealth(1, "is 6 h ahead.");
    ann.lead(3);
    awaitRuns(always);
    setClock("-6h");
    ann.awaitHealth(1, "is 6 h behind.");
    awaitRuns(always);

    assertEquals("runs at a wrong hour", 0, runs(other));
    setClock("+0");
    ann.await(
        "the end of the warning",
        () -> ann.findings(1),
        health -> !health.contains("The clock of"));
  }

  /** The file is in the working directory of the server. */
  private static void setClock(String offset) throws IOException {
    Files.move(
        Files.writeString(SHARED.dir().resolve("clock"), offset),
        SHARED.dir().resolve("n3/clock"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** A schedule for these hours, counted from the present one of servers 1 and 2. */
  private static String inHours(int first, int last) {
    int hour = LocalTime.now(USUAL).getHour();
    return "0/4 * " + (hour + first) % 24 + "-" + (hour + last) % 24 + " * * ?";
  }

  /** The note has no code, so its runs start no process. */
  private static String schedule(int owner, String cron) throws Exception {
    String id = ann.note(owner, "clock-" + System.nanoTime());
    ann.post(owner, "/notebook/cron/" + id, Map.of("cron", cron, "releaseResource", false));
    return id;
  }

  /** One run may have begun already, and one more until the servers see a new time. */
  private static void awaitRuns(String note) throws Exception {
    long before = runs(note);
    ann.await("scheduled runs", 60, 1_000, () -> runs(note), runs -> runs > before + 2);
  }

  private static long runs(String note) throws IOException {
    String logs = ann.log(1) + ann.log(2) + ann.log(3);
    return Pattern.compile("Run started run=\\w+ note=" + note).matcher(logs).results().count();
  }
}
