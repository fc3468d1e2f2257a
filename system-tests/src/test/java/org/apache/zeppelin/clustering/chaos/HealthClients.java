// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Two users at each server who edit a note, and an administrator who reads the health there. Nobody
 * else uses the note, so this server owns it. {@link Outages} compares what they have seen.
 */
final class HealthClients {

  private static final String TRUE =
      "health names a server of each outage, and warns only of faults";
  private static final long PAUSE_MILLIS = 1_000;

  /** One user retries soon, so that a lost request is no outage. */
  private static final int RETRY_SECONDS = 2;

  /** The other one waits, so that a busy machine is none. */
  private static final int CALL_SECONDS = 10;

  private final Api api;
  private final Findings findings;
  private final Map<Integer, List<Outages.Sample>> samples = new TreeMap<>();
  private final HealthRules rules;

  HealthClients(Api api, Findings findings) {
    this.api = api;
    this.findings = findings;
    this.rules =
        new HealthRules(
            api.servers().all().stream().map(api.servers()::id).collect(Collectors.toList()));
  }

  /** All servers must be online, and the pauses of {@code work} must have no factor. */
  void start(Work work) throws IOException, InterruptedException {
    for (int server : api.servers().all()) {
      String path = createParagraph(server);
      AtomicLong edits = new AtomicLong();
      AtomicLong editedOn = new AtomicLong(api.servers().pid(server));
      List<Outages.Sample> seen = new CopyOnWriteArrayList<>();
      samples.put(server, seen);
      for (int seconds : List.of(RETRY_SECONDS, CALL_SECONDS)) {
        work.repeat(
            "health-edits-" + server,
            2 * PAUSE_MILLIS,
            () -> {
              Map<String, String> edit = Map.of("text", "edit " + System.nanoTime());
              if (api.call(server, "PUT", path, edit, seconds).ok()) {
                edits.incrementAndGet();
                editedOn.set(api.servers().pid(server));
              }
            });
      }
      work.repeat(
          "health-" + server,
          PAUSE_MILLIS,
          () -> {
            String level = level(server, edits);
            String judged = isStarting(server, editedOn.get()) ? "" : level;
            seen.add(new Outages.Sample(System.nanoTime(), judged, edits.get()));
          });
    }
  }

  /**
   * A new process answers for its health before Zeppelin has built the services for an edit, which
   * takes over 10 s on a busy machine. So its outage begins when it counts as available again.
   */
  private boolean isStarting(int server, long pidOfLastEdit) {
    return api.servers().away().contains(server) && api.servers().pid(server) != pidOfLastEdit;
  }

  private String createParagraph(int server) throws IOException, InterruptedException {
    String note = api.note(server, "health-" + server);
    String path = "/notebook/" + note + "/paragraph";
    Api.Answer added = api.call(server, "POST", path, Map.of("text", "edit"), 2 * CALL_SECONDS);
    if (!added.ok()) {
      throw new IOException("cannot create a note on server " + server + ": " + added);
    }
    return path + "/" + added.body().getAsString();
  }

  /** Returns the level of the cluster; empty without an answer. */
  private String level(int server, AtomicLong edits) throws InterruptedException {
    Api.Answer answer = api.call(server, "GET", "/cluster/status", null, CALL_SECONDS);
    if (!answer.ok()) {
      findings.count("health, no answer");
      return "";
    }
    JsonArray health = answer.body().getAsJsonObject().getAsJsonArray("health");
    JsonObject first = health.get(0).getAsJsonObject();
    String level = first.get("level").getAsString();
    String title = first.get("title").getAsString().replaceAll("[0-9]+([.:][0-9]+)*", "N");
    findings.count("health, " + level + ": " + title);
    long now = System.nanoTime();
    rules.sample(api.servers().id(server), now, health, edits.get());
    // The restart and the repair after a fault can take minutes on a busy machine.
    api.servers().away().forEach(each -> rules.fault(now, now, Set.of(api.servers().id(each))));
    return HealthRules.warnings(health).isEmpty() ? "ok" : "warning";
  }

  /** Call this after the faults, while the clients still work. */
  void awaitGreen() throws InterruptedException {
    if (!Health.await(
        HealthRules.RECOVERY_SECONDS,
        () -> samples.values().stream().allMatch(seen -> seen.get(seen.size() - 1).ok))) {
      findings.violation(TRUE, "health is not green again after the faults");
    }
  }

  void check(Disturbances faults) {
    faults.spans().forEach(span -> rules.fault(span.from, span.to, span.servers));
    rules.violations().forEach(what -> findings.violation(TRUE, what));
    samples.forEach(
        (server, seen) ->
            Outages.unreported(seen, faults).forEach((from, nanos) -> judge(server, from, nanos)));
  }

  private void judge(int server, long from, long nanos) {
    findings.most(
        "longest time without an edit or a warning, ms", TimeUnit.NANOSECONDS.toMillis(nanos));
    if (nanos >= Outages.LIMIT_NANOS) {
      findings.violation(
          Outages.REPORTED,
          String.format(
              "from %.1f s on, server %d acknowledged no edit for %.1f s, and gave no warning",
              findings.millis(from) / 1e3, server, nanos / 1e9));
    }
  }
}
