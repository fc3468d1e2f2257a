// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges the health that servers have reported during a trial, in both directions. Times are those
 * of {@link System#nanoTime}. Has no clock; thread-safe.
 */
public final class HealthRules {

  /** After so long without an edit, a warning must have named a server that is involved. */
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** An operation can fail for a minute after a fault, and its report lasts for another one. */
  static final int RECOVERY_SECONDS = 120;

  /** After a longer gap between two samples, the server or the tool may not have run at all. */
  private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(12);

  /** These are true without a fault: trials overload schedules, and have small disks. */
  private static final String NO_OUTAGE =
      ".* (runs? (is overdue|are overdue|cannot start)|has little free disk space.*)\\.";

  private final List<String> servers;
  private final Map<String, List<Sample>> samples = new TreeMap<>();
  private final List<Period> faults = new ArrayList<>();

  private static final class Sample {
    private final long time;
    private final String warnings;
    private final long edits;

    Sample(long time, String warnings, long edits) {
      this.time = time;
      this.warnings = warnings;
      this.edits = edits;
    }
  }

  private static final class Period {
    private final long from;
    private final long until;
    private final Set<String> servers;

    Period(long from, long until, Set<String> servers) {
      this.from = from;
      this.until = until;
      this.servers = Set.copyOf(servers);
    }
  }

  /**
   * @param servers the ids of all servers
   */
  public HealthRules(List<String> servers) {
    this.servers = List.copyOf(servers);
  }

  /** The text of the statements that call an administrator; empty if health is green. */
  static String warnings(JsonArray health) {
    StringBuilder text = new StringBuilder();
    for (JsonElement each : health) {
      JsonObject statement = each.getAsJsonObject();
      if (statement.get("level").getAsString().matches("warning|error")
          && !statement.get("title").getAsString().matches(NO_OUTAGE)) {
        text.append(statement);
      }
    }
    return text.toString();
  }

  /**
   * @param health as an administrator gets it from this server
   * @param edits how many edits the server has acknowledged so far
   */
  public synchronized void sample(String server, long time, JsonArray health, long edits) {
    samples
        .computeIfAbsent(server, any -> new ArrayList<>())
        .add(new Sample(time, warnings(health), edits));
  }

  /** Records a fault of these servers. */
  public synchronized void fault(long from, long until, Set<String> hit) {
    faults.add(new Period(from, until + TimeUnit.SECONDS.toNanos(RECOVERY_SECONDS), hit));
  }

  /** Returns the first violation of each rule for each server. */
  public synchronized List<String> violations() {
    List<String> violations = new ArrayList<>();
    servers.stream()
        .filter(server -> !samples.containsKey(server))
        .forEach(server -> violations.add(server + " has never reported its health"));
    samples.forEach(
        (server, seen) -> {
          unnamed(server, seen)
              .ifPresent(
                  sample ->
                      violations.add(
                          server
                              + " acknowledged no edit for 30 s, and named no server that is involved: "
                              + sample.warnings));
          seen.stream()
              .filter(
                  sample -> !sample.warnings.isEmpty() && faultsAt(sample.time).findAny().isEmpty())
              .findFirst()
              .ifPresent(
                  sample -> violations.add(server + " warned without a fault: " + sample.warnings));
        });
    return violations;
  }

  private Optional<Sample> unnamed(String server, List<Sample> seen) {
    long since = seen.get(0).time;
    for (int i = 1; i < seen.size(); i++) {
      Sample before = seen.get(i - 1);
      Sample now = seen.get(i);
      Stream<String> involved =
          Stream.concat(
              Stream.of(server), faultsAt(now.time).flatMap(fault -> fault.servers.stream()));
      if (now.edits != before.edits
          || now.time - before.time > GAP_NANOS
          || involved.anyMatch(id -> names(now.warnings, id))) {
        since = now.time;
      } else if (now.time - since >= OUTAGE_NANOS) {
        return Optional.of(now);
      }
    }
    return Optional.empty();
  }

  private Stream<Period> faultsAt(long time) {
    return faults.stream().filter(fault -> time - fault.from >= 0 && fault.until - time >= 0);
  }

  /** Sentences have only the host of a server, unless another one has the same. */
  private boolean names(String text, String server) {
    String host = server.substring(0, server.lastIndexOf(':'));
    boolean shared = servers.stream().filter(id -> id.startsWith(host + ":")).count() > 1;
    return Pattern.compile(Pattern.quote(shared ? server : host) + "\\b").matcher(text).find();
  }
}
