// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.servers.ClusterStatus;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.servers.wire.ProcessDetails;
import org.apache.zeppelin.clustering.storage.HistorySpace;

/**
 * Answers {@code GET /api/cluster/status}. Without a majority, the answer has the last state that
 * this server has received. Thread safe; methods block for a short time.
 */
public final class StatusApi {

  private static final Gson GSON = new Gson();
  private static final int NEWEST = 50;

  private final Metadata metadata;
  private final Servers servers;
  private final Permitted readers;
  private final Function<String, Optional<String>> paths;
  private final HealthReport health;
  private final Timeline timeline;
  private final Notices notices;
  private final HomeRequests homes;
  private final Supplier<HistorySpace.Share> history;
  private final BooleanSupplier stillLoggedIn;
  private final String adminRole;

  private final LongSupplier wallMillis;

  /**
   * @param readers selects the notes that a user may read
   * @param paths returns the path of a note; must not block
   * @param timeline latest events of the cluster
   * @param notices has the message of the administrators
   * @param history the disk space of versions and removed notes
   * @param stillLoggedIn returns whether the login of the present call has not ended meanwhile
   * @param adminRole name of the administrators' role
   * @param wallMillis wall clock
   */
  public StatusApi(
      Metadata metadata,
      Servers servers,
      Permitted readers,
      Function<String, Optional<String>> paths,
      HealthReport health,
      Timeline timeline,
      Notices notices,
      HomeRequests homes,
      Supplier<HistorySpace.Share> history,
      BooleanSupplier stillLoggedIn,
      String adminRole,
      LongSupplier wallMillis) {
    this.metadata = metadata;
    this.servers = servers;
    this.readers = readers;
    this.paths = paths;
    this.health = health;
    this.timeline = timeline;
    this.notices = notices;
    this.homes = homes;
    this.history = history;
    this.stillLoggedIn = stillLoggedIn;
    this.adminRole = adminRole;

    this.wallMillis = wallMillis;
  }

  Outcome status(Request request) {
    return ifLoggedIn(state(request.asker, request.admin));
  }

  Outcome events(Request request) {
    return ifLoggedIn(
        GSON.toJsonTree(timeline.after(index(request.parameter("after").orElse("0")))));
  }

  private Outcome ifLoggedIn(JsonElement body) {
    // Without a majority, a login is accepted that may have ended. If this answer is newer than the
    // end of the login, this server has received the end, too.
    return stillLoggedIn.getAsBoolean() ? Outcome.done("", body) : Outcome.NOT_LOGGED_IN;
  }

  private static long index(String after) {
    try {
      return Long.parseLong(after);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("Invalid value of after: '" + after + "'. Use an id", e);
    }
  }

  private JsonObject state(Asker asker, boolean admin) {
    ClusterStatus status = servers.status();
    MetadataStatus raft = metadata.status();
    long now = wallMillis.getAsLong();
    StatusLists lists = new StatusLists(status, viewer(asker, admin, status));

    JsonObject body = new JsonObject();
    body.addProperty("user", asker.name());
    body.addProperty("admin", admin);
    body.addProperty("adminRole", adminRole);
    body.addProperty("majority", status.majority());
    status
        .age()
        .ifPresent(
            age -> body.addProperty("asOf", Instant.ofEpochMilli(now - age.toMillis()).toString()));
    body.add("health", GSON.toJsonTree(health.of(status, raft, admin, now)));
    if (admin) {
      // Last, because the first statement is the verdict.
      homes
          .busy(status)
          .or(() -> homes.held(status.metadata()))
          .ifPresent(held -> body.getAsJsonArray("health").add(GSON.toJsonTree(held)));
      body.addProperty("server", servers.id());
      body.add("servers", lists.servers(raft, timeline, now));
      body.add("unused", lists.unused());
      body.add("history", GSON.toJsonTree(history.get()));
      body.add("events", GSON.toJsonTree(timeline.newest(NEWEST)));
    }
    body.add("homes", GSON.toJsonTree(homes.of(status.metadata(), asker.name())));
    body.add("processes", lists.processes(paths));
    body.add("waiting", lists.waiting());
    body.add("notes", lists.notes(paths));
    notices.current().ifPresent(notice -> body.add("notice", GSON.toJsonTree(notice)));
    return body;
  }

  private Viewer viewer(Asker asker, boolean admin, ClusterStatus status) {
    if (admin) {
      return new Viewer(asker.name(), true, Set.of());
    }
    Set<String> noteIds = new HashSet<>();
    status.metadata().rows(Schema.NOTE_CLAIMS).forEach(entry -> noteIds.add(entry.id()));
    status.metadata().rows(Schema.PROCESSES).stream()
        .map(entry -> ProcessEnds.usage(status.metadata(), entry))
        .filter(usage -> usage.getUserNames().contains(asker.name()))
        .forEach(usage -> noteIds.addAll(usage.getNoteIds()));
    status.loads().stream()
        .filter(load -> load.isSetDetails() && load.getDetails().isSetProcesses())
        .flatMap(load -> load.getDetails().getProcesses().values().stream())
        .filter(ProcessDetails::isSetNoteIds)
        .forEach(process -> noteIds.addAll(process.getNoteIds()));
    return new Viewer(asker.name(), false, readable(noteIds, Rights.names(asker), status));
  }

  private Collection<String> readable(
      Set<String> noteIds, Set<String> names, ClusterStatus status) {
    if (!status.majority()) {
      return knownReadable(status.metadata(), noteIds, names);
    }
    try {
      return readers.allowed(Right.READ, noteIds, names);
    } catch (IOException e) {
      // The majority was lost in this moment. The next answer has the last known state.
      return List.of();
    }
  }

  /**
   * Selects the notes that a user could read at the time of a state of the metadata. Used only to
   * show this same state while the latest permissions cannot be read.
   */
  private static Collection<String> knownReadable(
      MetadataView view, Collection<String> noteIds, Set<String> names) {
    return noteIds.stream()
        .filter(
            id ->
                view.value(Schema.PERMISSIONS, id).map(note -> mayRead(note, names)).orElse(false))
        .collect(Collectors.toList());
  }

  /** An empty list of readers allows everybody. */
  private static boolean mayRead(PermissionEntry note, Set<String> names) {
    return note.getReaders().isEmpty()
        || Stream.of(note.getReaders(), note.getRunners(), note.getWriters(), note.getOwners())
            .anyMatch((List<String> allowed) -> !Collections.disjoint(allowed, names));
  }
}
