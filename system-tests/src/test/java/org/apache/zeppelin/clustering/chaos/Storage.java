// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills and damages the disks of servers, and carries out the repairs that their logs ask for. */
final class Storage {

  private static final int SYNC_SECONDS = 20;
  private static final int CATCH_UP_SECONDS = 60;
  private static final int NOTES_SECONDS = 180;
  private static final int LONGEST_CUT = 2_000;
  private static final int PATIENCE_SECONDS = 30;

  private final TestServers servers;
  private final Disks disks;
  private final Health health;
  private final Leader leader;
  private final Findings findings;

  Storage(TestServers servers, Disks disks, Health health, Leader leader, Findings findings) {
    this.servers = servers;
    this.disks = disks;
    this.health = health;
    this.leader = leader;
    this.findings = findings;
  }

  /** Returns why disks cannot be full on this machine; empty if they can. */
  String obstacle() {
    return disks.obstacle();
  }

  void fill(int server) throws IOException {
    disks.fill(servers.raftDir(server));
    findings.say("the disk of server " + server + " is full");
  }

  void free(int server) throws IOException {
    disks.free(servers.raftDir(server));
  }

  /** A server must resume by itself after its disk was full. Restarts it otherwise. */
  void recover(int server, IntConsumer restart) {
    try {
      if (servers.pid(server) != 0 && health.awaitMember(server, CATCH_UP_SECONDS)) {
        findings.count("full disks without a restart");
        servers.away().remove(server);
        return;
      }
      findings.count("full disks with a restart");
      findings.violation("a full disk heals", "server " + server + " is still offline");
      servers.kill(server);
      restart.accept(server);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the server writes a segment, so that a kill can interrupt that. */
  void awaitSave(int server) throws InterruptedException {
    new Segments(servers.raftDir(server)).awaitWrite();
  }

  /**
   * Damages a file of the stopped server and starts it. The server must either start, or log the
   * reason and the repair.
   */
  void damage(int server, Fault fault, IntConsumer restart) {
    Instant stopped = Instant.now();
    Segments segments = new Segments(servers.raftDir(server));
    try {
      // While another server lags behind, the only other copy of an entry may be in this file.
      if (!health.lag(others(server), SYNC_SECONDS).isEmpty()) {
        findings.count("damages left out");
        restart.accept(server);
        return;
      }
      String what = hurt(server, segments, fault);
      findings.say("server " + server + ": " + what);
      long position = servers.logLength(server);
      try {
        servers.start(server);
        findings.count("damaged files with which a server started");
      } catch (IOException e) {
        refused(server, servers.logSince(server, position) + e.getMessage(), what);
      }
      awaitWhole(server, stopped, segments, what);
    } catch (IOException e) {
      findings.violation(
          "a damaged server recovers", "server " + server + ": " + Findings.brief(e.toString()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts the stopped server without its data, and waits until the others have sent them. */
  void empty(int server) {
    Instant stopped = Instant.now();
    try {
      findings.say("server " + server + " starts with an empty disk");
      servers.wipe(server);
      servers.start(server);
      awaitWhole(server, stopped, new Segments(servers.raftDir(server)), "its disk was emptied");
    } catch (IOException e) {
      findings.violation(
          "an emptied server recovers", "server " + server + ": " + Findings.brief(e.toString()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until the server has all data again. Until then, it must not be needed for a majority.
   *
   * @param segments those that were damaged
   */
  private void awaitWhole(int server, Instant stopped, Segments segments, String what)
      throws InterruptedException {
    long started = findings.millis();
    String lag = health.lag(List.of(server), CATCH_UP_SECONDS);
    findings.most("longest wait for metadata after a repair, ms", findings.millis() - started);
    String lacking = "";
    if (!lag.isEmpty()) {
      lacking = "metadata (" + lag + ")";
    } else if (!health.awaitNotes(List.of(server), stopped, NOTES_SECONDS)) {
      // First: a server that has started compares all notes with its disk, which can take minutes.
      lacking = "notes";
    } else if (!Health.await(CATCH_UP_SECONDS, segments::replaced)) {
      lacking = "undamaged segments";
    }
    if (!lacking.isEmpty()) {
      findings.violation(
          "a repaired server gets all data",
          "server " + server + " lacks " + lacking + " after this: " + what);
      return;
    }
    servers.away().remove(server);
    findings.say("server " + server + " counts as available again");
  }

  private List<Integer> others(int server) {
    return servers.all().stream().filter(n -> n != server).collect(Collectors.toList());
  }

  private void refused(int server, String said, String what)
      throws IOException, InterruptedException {
    findings.count("damaged files with which a server did not start");
    String why = Findings.brief(said);
    findings.say("server " + server + " did not start: " + why);
    if (!said.contains("does not start")
        || !said.contains("empty") && !said.contains("backup") && !said.contains("Restore")) {
      findings.violation(
          "a failed start logs the repair", "server " + server + " after " + what + ": " + why);
    }
    // The repair that the log asks for: start without metadata while a majority of the others runs.
    servers.kill(server);
    servers.wipe(server);
    ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
    try {
      // The leader may not send all missing entries again. Then another leader does.
      later.scheduleWithFixedDelay(
          () -> lead(server), PATIENCE_SECONDS, PATIENCE_SECONDS, TimeUnit.SECONDS);
      servers.start(server);
    } finally {
      later.shutdownNow();
    }
  }

  private void lead(int server) {
    try {
      if (leader.change(server)) {
        findings.count("leader changes for an emptied server");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String hurt(int server, Segments segments, Fault fault) throws IOException {
    switch (fault.kind) {
      case FLIP_SEGMENTS:
        return segments.flip(fault.choice);
      case LOSE_SEGMENT:
        return segments.delete(fault.choice);
      default:
        return hurt(server, fault.choice);
    }
  }

  private String hurt(int server, long choice) throws IOException {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> all = Files.walk(servers.raftDir(server))) {
      all.filter(Files::isRegularFile)
          .filter(f -> f.getFileName().toString().matches("log_.*|snapshot\\.[0-9_]+"))
          .sorted()
          .forEach(files::add);
    }
    if (files.isEmpty()) {
      return "there is nothing to damage";
    }
    Path file = files.get((int) (choice % files.size()));
    try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
      long used = used(bytes);
      String name = file.getFileName() + " of " + bytes.length() + " bytes, " + used + " used";
      if (choice / 8 % 3 == 0) {
        long left = Math.max(0, used - 1 - choice % LONGEST_CUT);
        bytes.setLength(left);
        return "truncated " + name + ", to " + left;
      }
      long position = used == 0 ? 0 : choice * 7919 % used;
      bytes.seek(position);
      int turned = bytes.read() ^ 1 << (int) (choice % 8);
      bytes.seek(position);
      bytes.write(turned);
      return "flipped a bit at " + position + " of " + name;
    }
  }

  /** Returns the length of the file without the zeros at its end. */
  private static long used(RandomAccessFile file) throws IOException {
    byte[] all = new byte[(int) file.length()];
    file.readFully(all);
    int used = all.length;
    while (used > 0 && all[used - 1] == 0) {
      used--;
    }
    return used;
  }
}
