// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.Scopes;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.HistoryCutEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.words.Words;

/** Describes the changes of a log entry in sentences. Pure functions. */
final class EventSentences {

  private static final String SERVER = "server";
  private static final String PROCESS = "process";
  private static final String STORAGE = "storage";

  private final LogStep step;
  private final UnaryOperator<String> names;
  private final Map<String, Long> silentSince;
  private final List<EventJson> events = new ArrayList<>();

  private EventSentences(LogStep step, UnaryOperator<String> names, Map<String, Long> silentSince) {
    this.step = step;
    this.names = names;
    this.silentSince = silentSince;
  }

  /**
   * @param names returns the name of a server for sentences
   * @param silentSince servers without a session, with the time when it ended
   */
  static List<EventJson> of(
      LogStep step, UnaryOperator<String> names, Map<String, Long> silentSince) {
    EventSentences sentences = new EventSentences(step, names, silentSince);
    for (LogStep.Change<ServerEntry> change : step.changes(Schema.SERVERS)) {
      sentences.server(change.id, change.before, change.after);
    }
    for (LogStep.Change<ProcessEntry> change : step.changes(Schema.PROCESSES)) {
      sentences.process(change.before, change.after);
    }
    for (LogStep.Change<StoreEntry> change : step.changes(Schema.NOTE_STORE)) {
      sentences.storage(change.before, change.after);
    }
    for (LogStep.Change<HistoryCutEntry> change : step.changes(Schema.HISTORY_CUT)) {
      change.after.ifPresent(what -> sentences.add(STORAGE, "", BackupHealth.deleted(what)));
    }
    for (LogStep.Change<String> change : step.changes(Schema.LEADER)) {
      change.after.ifPresent(after -> sentences.leader(change.before, after));
    }
    for (String id : step.addedMembers()) {
      sentences.add(SERVER, id, names.apply(id) + " was added to the cluster.");
    }
    for (String id : step.removedMembers()) {
      sentences.add(SERVER, id, names.apply(id) + " was removed from the cluster.");
    }
    return sentences.events;
  }

  private void add(String kind, String subject, String text) {
    events.add(new EventJson(step.index, step.timeMillis, kind, subject, text));
  }

  private void server(String id, Optional<ServerEntry> before, Optional<ServerEntry> after) {
    String name = names.apply(id);
    if (after.isEmpty()) {
      String reason = step.ended(id).orElse("");
      add(
          SERVER,
          id,
          reason.equals(LogStep.STOPPED)
              ? name + " was stopped." + notes(id)
              : name + " was marked as offline." + sentence(reason) + notes(id));
    } else if (before.isEmpty()) {
      Long since = silentSince.get(id);
      add(
          SERVER,
          id,
          since == null
              ? name + " joined the cluster."
              : name
                  + " works again. It was away for at least "
                  + Words.time(Duration.ofMillis(Math.max(0, step.timeMillis - since)))
                  + ".");
    } else if (before.get().getStartTimeMillis() != after.get().getStartTimeMillis()) {
      add(SERVER, id, name + " was started again.");
    } else if (before.get().getState() != after.get().getState()) {
      drain(id, name, after.get());
    }
  }

  private void leader(Optional<String> before, String id) {
    String former = before.map(it -> " instead of " + names.apply(it)).orElse("");
    add(SERVER, id, names.apply(id) + " became the leader" + former + ".");
  }

  private void drain(String id, String name, ServerEntry now) {
    if (now.getState() == ServerState.DRAINING) {
      add(
          SERVER,
          id,
          "The drain of "
              + name
              + " began. Its processes "
              + (now.isRestartProcesses() ? "end and start again on other servers." : "go on."));
    } else {
      add(SERVER, id, "The drain of " + name + " was cancelled. It accepts work again.");
    }
  }

  /** What happens to the open notes of a server whose session has ended. */
  private String notes(String server) {
    int open =
        (int)
            step.changes(Schema.NOTE_CLAIMS).stream()
                .filter(change -> change.after.isEmpty())
                .filter(
                    change -> change.before.filter(b -> b.getOwner().equals(server)).isPresent())
                .count();
    return open == 0 ? "" : " Other servers take over its " + Words.count(open, "open note") + ".";
  }

  private void process(Optional<ProcessEntry> before, Optional<ProcessEntry> after) {
    ProcessEntry process = after.or(() -> before).orElseThrow();
    String id = process.getInterpreterGroupId();
    String who = id.endsWith("-" + Scopes.SHARED) ? "all users" : process.getUserName();
    String what = process.getSettingName() + " of " + who;
    boolean ran = before.filter(b -> b.getState() != ProcessState.STARTING).isPresent();
    if (after.isEmpty()) {
      boolean lost = before.filter(ProcessEntry::isSetLost).isPresent();
      if (ran && !lost) {
        add(PROCESS, id, what + " on " + names.apply(process.getManager()) + " ended.");
      }
    } else if (process.isSetLost() && before.filter(ProcessEntry::isSetLost).isEmpty()) {
      // The field also has the reason of a stop that somebody has asked for.
      add(PROCESS, id, what + " ended." + sentence(process.getLost()));
    } else if (process.getState() == ProcessState.RUNNING && !ran) {
      add(PROCESS, id, what + " started on " + names.apply(process.getManager()) + ".");
    } else if (ran && !before.get().getManager().equals(process.getManager())) {
      add(
          PROCESS,
          id,
          names.apply(process.getManager())
              + " now manages "
              + what
              + " instead of "
              + names.apply(before.get().getManager())
              + ".");
    }
  }

  private void storage(Optional<StoreEntry> before, Optional<StoreEntry> after) {
    Optional<List<String>> replicas = after.map(StoreEntry::getReplicas);
    if (replicas.isPresent() && !replicas.equals(before.map(StoreEntry::getReplicas))) {
      List<String> servers = replicas.get().stream().map(names).collect(Collectors.toList());
      add(STORAGE, "", "Notes are stored on " + String.join(", ", servers) + ".");
    }
  }

  /** Returns the reason as a sentence after another one. */
  private static String sentence(String reason) {
    if (reason.isEmpty()) {
      return "";
    }
    String end = reason.endsWith(".") ? "" : ".";
    return " " + Character.toUpperCase(reason.charAt(0)) + reason.substring(1) + end;
  }
}
