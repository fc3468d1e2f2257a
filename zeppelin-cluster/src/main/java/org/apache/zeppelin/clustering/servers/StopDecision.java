// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Decides whether a server can be stopped. Every command, page and check that answers this question
 * uses it. Pure function; immutable.
 */
public final class StopDecision {

  /** The answers. Their names are part of the REST API. */
  public enum Verdict {
    SAFE,
    /** All members are there, but the reason names a condition or a consequence. */
    CAREFUL,
    /** The server has work, or is not drained. */
    BUSY,
    /** Other servers still copy notes. */
    EARLY,
    /** Members are missing, so the stop would end the majority. */
    UNSAFE
  }

  private final Verdict verdict;
  private final String reason;

  private StopDecision(Verdict verdict, String reason) {
    this.verdict = verdict;
    this.reason = reason;
  }

  /**
   * @param running the servers that answer; the one to stop need not be among them
   * @param members the members after the stop: for a removal, those without this server
   * @param names gives the name of a server in the reason
   */
  public static StopDecision of(
      String server,
      Collection<ServerView> running,
      Membership members,
      RemainingWork work,
      UnaryOperator<String> names) {
    Map<String, ServerView> byId = Maps.uniqueIndex(running, ServerView::id);
    List<String> others = new ArrayList<>(members.voters());
    others.remove(server);
    int spare = others.size() - members.majority();
    List<String> missing = select(others, id -> !byId.containsKey(id), names);
    if (!missing.isEmpty() && missing.size() > spare) {
      return new StopDecision(
          Verdict.UNSAFE,
          "no majority of the voters would be online, because "
              + subject(missing, "does not answer", "do not answer"));
    }
    Optional<String> use = Optional.ofNullable(byId.get(server)).flatMap(own -> use(own, work));
    if (use.isPresent()) {
      return new StopDecision(Verdict.BUSY, use.get());
    }
    if (!members.votes(server)) {
      return new StopDecision(Verdict.SAFE, "");
    }
    others.retainAll(byId.keySet());
    return ofEmptyVoter(others, spare - missing.size(), byId, names);
  }

  /**
   * @param others the other voters that answer
   * @param spare by how many they exceed a majority
   */
  private static StopDecision ofEmptyVoter(
      List<String> others, int spare, Map<String, ServerView> byId, UnaryOperator<String> names) {
    List<String> copying = select(others, id -> !hasNotes(byId.get(id)), names);
    if (copying.size() > Math.max(0, spare)) {
      return new StopDecision(
          Verdict.EARLY,
          "no majority of the voters would have all notes, because "
              + subject(copying, "still copies some", "still copy some"));
    }
    if (spare < 0) {
      return new StopDecision(
          Verdict.CAREFUL,
          "no majority of the voters would be online: nobody can save or run anything until it"
              + " runs again");
    }
    List<String> drained =
        select(others, id -> hasNotes(byId.get(id)) && byId.get(id).drain().isPresent(), names);
    if (copying.size() + drained.size() > spare) {
      return new StopDecision(
          Verdict.CAREFUL,
          subject(drained, "is", "are")
              + " drained too, and no majority of the voters would be online if all drained servers"
              + " stop");
    }
    return new StopDecision(Verdict.SAFE, "");
  }

  private static Optional<String> use(ServerView server, RemainingWork work) {
    if (server.state() != ServerState.DRAINING) {
      return Optional.of("it is in use: drain it first");
    }
    int notes = work.notes(server.id());
    int processes = work.processes(server.id());
    return notes + processes + server.runs() == 0
        ? Optional.empty()
        : Optional.of(
            "it still has "
                + Words.count(notes, "note")
                + ", "
                + Words.count(processes, "process")
                + " and "
                + Words.count(server.runs(), "running paragraph"));
  }

  /** No wait brings back lost notes. */
  private static boolean hasNotes(ServerView server) {
    return server.load().isPresent()
        && server
            .load()
            .map(Load::getNotes)
            .map(
                notes ->
                    notes.isComplete()
                        || (notes.getLostNotes() > 0
                            && notes.getIncompleteNotes() <= notes.getLostNotes()))
            .orElse(true);
  }

  private static List<String> select(
      List<String> ids, Predicate<String> which, UnaryOperator<String> names) {
    return ids.stream().filter(which).map(names).collect(Collectors.toList());
  }

  private static String subject(List<String> servers, String singular, String plural) {
    return Words.names(servers, "and") + " " + (servers.size() == 1 ? singular : plural);
  }

  /** Like {@link #of}, for the servers that have a session. The reason names them by id. */
  static StopDecision of(
      String server, List<ServerView> all, Membership members, RemainingWork work) {
    List<ServerView> running = new ArrayList<>(all);
    running.removeIf(view -> view.state() == ServerState.OFFLINE);
    return of(server, running, members, work, id -> id);
  }

  public Verdict verdict() {
    return verdict;
  }

  /** True if an administrator may stop the server now. */
  public boolean allows() {
    return verdict == Verdict.SAFE || verdict == Verdict.CAREFUL;
  }

  /** A clause in which "it" is the server; empty if the stop is safe. */
  public String reason() {
    return reason;
  }
}
