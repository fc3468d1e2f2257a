// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.metadata.FormatGuard;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.simulation.LifeServer.Way;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;

/**
 * Crashes a server after each step of each way to add a note, and then tries each other way with
 * the same id and other permissions. A step is a commit, or a segment on the disk of that server.
 * The argument is ignored.
 *
 * <ul>
 *   <li>The tables of notes obey their rules after each log entry.
 *   <li>A note has the text and all revisions of the way that has added it.
 *   <li>No text has a reader for whom it was not written.
 *   <li>What a crash has left keeps no other way from adding the note.
 * </ul>
 */
public final class LifeScenario implements LongConsumer {

  private static final long CALM_SECONDS = 120;
  private static final Pattern TEXT = Pattern.compile("\"([^\"]*) for (\\w+);");

  private final Scheduler scheduler = Scheduler.current();
  private final SimulatedLog log = new SimulatedLog(scheduler);
  private final Map<String, LifeServer> servers = new TreeMap<>();
  private MetadataView newest = MetadataState.empty();
  private int ids;

  /** The server that crashes, the note whose steps count, and how many it may still take. */
  private Machine victim;

  private String watched = "none";
  private int stepsLeft;

  @Override
  public void accept(long steps) {
    ServerDisks.mount();
    log.listen(this::committed);
    scheduler.disk().listen((file, content) -> stored(file), file -> {});
    ServerDisks.SERVERS.forEach(this::start);
    await("a server has not started", () -> servers.size() == ServerDisks.SERVERS.size());
    log.start();
    await(
        "a storage is not ready",
        () ->
            newest.format().keepsNotesWhole()
                && servers.values().stream().allMatch(it -> it.storage.isUsable()));
    victim = servers.get(ServerDisks.SERVERS.get(scheduler.random(servers.size()))).machine();
    for (Way first : Way.values()) {
      for (Way second : EnumSet.complementOf(EnumSet.of(first))) {
        for (int step = 1; interrupt(first, step, second); step++) {
          scheduler.count(first.name());
        }
      }
    }
  }

  private void start(String name) {
    scheduler.machine(name).start(() -> servers.put(name, new LifeServer(log, () -> newest)));
  }

  private void committed(List<Command> commands, MetadataView view) {
    boolean ofNote =
        commands.stream()
            .map(FormatGuard::key)
            .flatMap(Optional::stream)
            .anyMatch(key -> key.endsWith("/" + watched));
    newest = view;
    scheduler.inspect(() -> NoteRows.violations(view).forEach(scheduler::broken));
    if (ofNote) {
      step();
    }
  }

  private void stored(Path file) {
    if (victim != null
        && file.startsWith(ServerDisks.directory(victim.name()).resolve(watched))
        && ServerDisks.segment(file).isPresent()) {
      step();
    }
  }

  private void step() {
    if (--stepsLeft == 0) {
      victim.suspend(false);
    }
  }

  /** Returns false if the first way has fewer steps. */
  private boolean interrupt(Way first, int step, Way second) {
    String noteId = "n" + ++ids;
    // The file of a removed note gets its permissions, so it must not be more private.
    boolean open = first != Way.RESTORE_REMOVED && scheduler.random(3) > 0;
    String reader = open ? LifeServer.ALL : "ann";
    LifeServer other =
        servers.values().stream()
            .filter(it -> !it.machine().equals(victim))
            .findFirst()
            .orElseThrow();
    if (first == Way.RESTORE_REMOVED) {
      run(
          other,
          () -> {
            other.add(Way.RESTORE_FROM_BACKUP, noteId, reader);
            other.tree.removeNote(noteId);
          });
      await("a removed note stays claimed", () -> !newest.has(Schema.NOTE_CLAIMS, noteId));
    }
    boolean crashed = crashAfter(step, first, noteId, reader);
    await("a claim outlasts its server", () -> !newest.has(Schema.NOTE_CLAIMS, noteId));
    Way expected = first;
    if (!newest.has(Schema.PATHS, noteId)) {
      if (!crashed) {
        scheduler.broken(first + " has not added " + noteId);
      }
      boolean closed =
          second == Way.RESTORE_REMOVED
              || (newest.has(Schema.AWAITED_NOTES, noteId)
                  && (second == Way.IMPORT || second == Way.RESTORE_FROM_BACKUP));
      if (closed) {
        return true;
      }
      run(other, () -> other.add(second, noteId, open ? "bob" : LifeServer.ALL));
      expected = second;
    }
    Way way = expected;
    run(other, () -> check(other, noteId, way, first == Way.RESTORE_REMOVED));
    return crashed;
  }

  private boolean crashAfter(int step, Way way, String noteId, String reader) {
    LifeServer server = servers.get(victim.name());
    AtomicBoolean ended = new AtomicBoolean();
    watched = noteId;
    stepsLeft = step;
    victim.start(
        () -> {
          server.attempt(() -> server.add(way, noteId, reader));
          ended.set(true);
        });
    await(way + " does not end", () -> ended.get() || victim.suspended());
    watched = "none";
    if (!victim.suspended()) {
      return false;
    }
    Trace.say("CRASH after step " + step + " of " + way);
    servers.remove(victim.name());
    victim.crash();
    start(victim.name());
    await("a server has not started", () -> servers.containsKey(victim.name()));
    LifeServer next = servers.get(victim.name());
    victim = next.machine();
    run(next, () -> next.servers.requireSession(TimeUnit.SECONDS.toMillis(CALM_SECONDS)));
    return true;
  }

  private void check(LifeServer server, String noteId, Way way, boolean wasRemoved)
      throws IOException {
    Permission permission =
        Permission.of(server.metadata.latest().value(Schema.PERMISSIONS, noteId).orElseThrow());
    String kind = checkReaders(server.storage.read(noteId), permission);
    int revisions = 0;
    for (StoredRevision each : server.storage.history().list(noteId)) {
      checkReaders(server.storage.read(noteId, each.getId()), permission);
      revisions += each.isSetKind() ? 0 : 1;
    }
    Way origin = way == Way.RESTORE_REMOVED ? Way.RESTORE_FROM_BACKUP : way;
    int inherited =
        wasRemoved && origin != Way.RESTORE_FROM_BACKUP ? Way.RESTORE_FROM_BACKUP.revisions : 0;
    if (!kind.equals(origin.name()) || revisions != origin.revisions + inherited) {
      scheduler.broken(
          "Note "
              + noteId
              + " of "
              + way
              + " is not whole: "
              + kind
              + " with "
              + revisions
              + " revisions");
    }
  }

  /** Returns the kind of the text. */
  private String checkReaders(byte[] stored, Permission permission) {
    String text = new String(stored, UTF_8);
    Matcher parts = TEXT.matcher(text);
    if (!parts.find()) {
      scheduler.broken("Nobody has written " + text);
    }
    String reader = parts.group(2);
    if (!reader.equals(LifeServer.ALL)
        && permission.lock().isEmpty()
        && !permission.equals(Permission.privateTo(reader))) {
      scheduler.broken("A private text is open: " + text + " with " + permission);
    }
    return parts.group(1);
  }

  private void run(LifeServer server, OwnerAction action) {
    AtomicBoolean done = new AtomicBoolean();
    server
        .machine()
        .start(
            () -> {
              server.attempt(
                  () -> {
                    try {
                      action.run();
                    } catch (IOException e) {
                      scheduler.broken("Without a fault, an action has failed: " + e.getMessage());
                    }
                    done.set(true);
                  });
            });
    await("an action does not end", done::get);
  }

  private void await(String otherwise, BooleanSupplier condition) {
    if (!scheduler.await(condition, TimeUnit.SECONDS.toNanos(CALM_SECONDS))) {
      scheduler.broken("No faults for " + CALM_SECONDS + " s, but " + otherwise);
    }
  }
}
