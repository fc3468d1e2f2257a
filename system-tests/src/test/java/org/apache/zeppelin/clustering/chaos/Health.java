// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/** Waits until servers have all notes and the same metadata. */
final class Health {

  /** The digest of the metadata of 20,000 notes takes seconds on a busy machine. */
  private static final int ANSWER_MILLIS = 20_000;

  private static final long POLL_MILLIS = 300;

  /** How many notes a server imports, or reads from others, at least. */
  private static final int NOTES_PER_SECOND = 20;

  private final TestServers servers;
  private final Api api;

  Health(TestServers servers, Api api) {
    this.servers = servers;
    this.api = api;
  }

  /** A condition to wait for. */
  interface Question {
    boolean ask() throws InterruptedException;
  }

  static boolean await(int seconds, Question question) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!question.ask()) {
      if (end - System.nanoTime() < 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }

  /** Waits until the server reports itself as online. Returns false after the time limit. */
  boolean awaitMember(int server, int seconds) throws InterruptedException {
    return await(
        seconds, () -> reports(server, s -> s.get("state").getAsString().equals("ONLINE")));
  }

  /** Returns true if the server's entry in its own list of servers has this property. */
  private boolean reports(int server, Predicate<JsonObject> property) throws InterruptedException {
    List<JsonObject> all = api.list(server, "/cluster/servers");
    return all != null
        && all.stream()
            .filter(s -> s.get("id").getAsString().equals(servers.id(server)))
            .anyMatch(property);
  }

  /**
   * Waits until each of these servers has reported that it has all notes on its disk. Returns false
   * after the time limit, which is longer if there are many notes, and true at once if the servers
   * share a storage.
   *
   * @param since reports of servers that were started earlier do not count
   */
  boolean awaitNotes(List<Integer> asked, Instant since, int seconds) throws InterruptedException {
    return await(
        seconds + servers.existingNotes() / NOTES_PER_SECOND,
        () -> {
          for (int server : asked) {
            if (!reports(server, s -> hasNotes(s, since))) {
              return false;
            }
          }
          return true;
        });
  }

  /**
   * @param server entry in the list of servers
   */
  static boolean hasNotes(JsonObject server, Instant since) {
    if (!(server.get("notes") instanceof JsonObject)) {
      return false;
    }
    JsonObject notes = server.getAsJsonObject("notes");
    Instant start = Instant.parse(server.get("startTime").getAsString());
    // After a restart, the list has the last heartbeat of the former process for a moment.
    return start.isAfter(since)
        && Instant.parse(server.get("heartbeat").getAsString()).isAfter(start)
        && notes.get("complete").getAsBoolean()
        && notes.has("notesToImport")
        && notes.get("notesToImport").getAsInt() == 0
        && notes.get("lostNotes").getAsInt() == 0;
  }

  /** Returns the words of the answer of the server's agent; null without an answer. */
  private String[] ask(int server, String question) {
    try (AgentClient agent = new AgentClient(servers.agentAddress(server), ANSWER_MILLIS)) {
      String[] answer = agent.open() ? agent.ask(question) : new String[] {"ERR"};
      return answer[0].equals("OK") ? answer : null;
    }
  }

  /**
   * Waits until these servers have applied the highest log index that a majority reports at the
   * start. Returns what is missing after the time limit; empty if nothing is.
   */
  String lag(List<Integer> awaited, int seconds) throws InterruptedException {
    return lag(servers.all(), awaited, seconds, server -> ask(server, "INDEX"));
  }

  static String lag(
      List<Integer> all, List<Integer> awaited, int seconds, IntFunction<String[]> agents)
      throws InterruptedException {
    Map<Integer, Long> indexes = new TreeMap<>();
    Consumer<Integer> read =
        server -> {
          String[] answer = agents.apply(server);
          if (answer != null) {
            indexes.put(server, Long.valueOf(answer[1]));
          }
        };
    Question answered =
        () -> {
          all.forEach(read);
          return indexes.size() > all.size() / 2 && indexes.keySet().containsAll(awaited);
        };
    if (!await(seconds, answered)) {
      return "only the servers " + indexes.keySet() + " answer";
    }
    long wanted = Collections.max(indexes.values());
    Question reached =
        () -> {
          awaited.forEach(read);
          return awaited.stream().allMatch(server -> indexes.get(server) >= wanted);
        };
    return await(seconds, reached) ? "" : "log index " + wanted + " is not reached: " + indexes;
  }

  /**
   * Waits until all servers have applied the same log index, and then compares their metadata.
   * Returns the difference; empty if there is none.
   */
  String disagreement(int seconds) throws InterruptedException {
    return disagreement(servers.all(), seconds, server -> ask(server, "STATE"));
  }

  static String disagreement(List<Integer> all, int seconds, IntFunction<String[]> agents)
      throws InterruptedException {
    Map<Integer, String> indexes = new TreeMap<>();
    Map<Integer, Set<String>> states = new TreeMap<>();
    boolean level =
        await(
            seconds,
            () -> {
              for (int server : all) {
                String[] state = agents.apply(server);
                indexes.put(server, state == null ? "does not answer" : state[1]);
                if (state == null) {
                  return false;
                }
                states.put(server, new TreeSet<>(List.of(state).subList(2, state.length)));
              }
              return Set.copyOf(indexes.values()).size() == 1;
            });
    if (!level) {
      return "the servers did not reach the same log index: " + indexes;
    }
    Set<String> common = new HashSet<>(states.get(all.get(0)));
    states.values().forEach(common::retainAll);
    states.values().forEach(state -> state.removeAll(common));
    return states.values().stream().allMatch(Set::isEmpty)
        ? ""
        : "the metadata of the servers differs in these entries: " + states;
  }

  /**
   * Names the entries that the schema does not declare or cannot decode; empty if there are none.
   * Asks the first server, because the last one can run a release without a schema.
   */
  String schemaFaults() {
    String[] answer = ask(1, "SCHEMA");
    return answer == null
        ? "server 1 does not answer"
        : String.join(" ", List.of(answer).subList(1, answer.length));
  }
}
