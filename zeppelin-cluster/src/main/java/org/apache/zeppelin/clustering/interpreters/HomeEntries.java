// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries {@code home/<name>}, as the import and administrators change them. {@link Homes}
 * decides with them. Thread-safe; changes block, except {@link #forget}.
 */
public final class HomeEntries {

  private static final Logger LOGGER = LoggerFactory.getLogger(HomeEntries.class);

  /** One entry for all notes of a machine: those whose permissions are older than the entry. */
  private static final String BROUGHT = "brought/";

  /**
   * A restore does not keep the age of entries. If several machines have brought notes, this entry
   * therefore holds the name of the first {@link #BROUGHT} entry in place of a machine. Followed by
   * the id of a note, it holds that of a later one.
   */
  private static final String ORIGIN = "origin/";

  /** Of the homes of users and notes, only so many stay: those that have changed last. */
  private static final int MOST_SCOPES = 10_000;

  /** So many of the longest keys fit into the smallest message that the settings allow. */
  private static final int COMMITTED_TOGETHER = 32;

  private final Metadata metadata;

  public HomeEntries(Metadata metadata) {
    this.metadata = metadata;
  }

  /** The home of an entry, then the machines that have stood in for it. */
  public static List<String> machines(MetadataView view, String name) {
    return view.row(Schema.HOMES, name).map(HomeEntries::machines).orElse(List.of());
  }

  static List<String> machines(Row<HomeEntry> entry) {
    return List.copyOf(entry.value().getMachines());
  }

  /** The homes of the notes that are older than the cluster. */
  public static List<String> ofBroughtNotes(MetadataView view) {
    return view.rows(Schema.HOMES, BROUGHT).stream()
        .map(entry -> machines(entry).get(0))
        .distinct()
        .collect(Collectors.toList());
  }

  /** The name of the entry for the machine that has brought the note. */
  static Optional<String> origin(MetadataView view, String noteId) {
    long created = NoteRows.permission(view, noteId).map(Row::epoch).orElse(Long.MAX_VALUE);
    List<String> newer = broughtAfter(view, created);
    return Stream.of(machines(view, ORIGIN + noteId), machines(view, ORIGIN), newer)
        .flatMap(List::stream)
        .filter(newer::contains)
        .findFirst();
  }

  /** The oldest first. */
  private static List<String> broughtAfter(MetadataView view, long index) {
    return view.rows(Schema.HOMES, BROUGHT).stream()
        .filter(entry -> entry.epoch() > index)
        .sorted(Comparator.comparingLong(Row::epoch))
        .map(Row::id)
        .collect(Collectors.toList());
  }

  /** Describes for people whose home an entry has. */
  public static String describe(MetadataView view, String name) {
    if (name.equals(Scopes.SHARED)) {
      return "the shared processes";
    }
    if (name.startsWith(BROUGHT)) {
      return "the notes that " + name.substring(BROUGHT.length()) + " has brought";
    }
    if (name.startsWith(Scopes.NOTE)) {
      String noteId = name.substring(Scopes.NOTE.length());
      return "note " + view.notes().path(noteId).orElse(noteId);
    }
    int dash = name.lastIndexOf('-');
    return view.notes()
        .path(name.substring(dash + 1))
        .map(
            path ->
                dash < 0
                    ? "note " + path + " with its scheduled runs"
                    : "user " + name.substring(0, dash) + " in note " + path)
        .orElse("user " + name);
  }

  /**
   * Makes the machine of a server the home of its notes, of their users, and of the shared
   * processes. A server that has brought notes earlier keeps its homes. Can be repeated.
   *
   * @param noteIds their permissions must be committed
   * @param users in addition to those that the permissions name
   */
  public void bring(String server, Collection<String> noteIds, Collection<String> users) {
    if (noteIds.isEmpty()) {
      return;
    }
    MetadataView view = metadata.latest();
    String machine = Membership.host(server);
    Set<String> names = new LinkedHashSet<>(List.of(Scopes.SHARED));
    names.addAll(users);
    for (String noteId : noteIds) {
      NoteRows.permission(view, noteId).ifPresent(entry -> names.addAll(users(entry.value())));
    }
    names.add(BROUGHT + machine);
    List<String> earlier = ofBroughtNotes(view);
    names.removeIf(
        name ->
            !isName(name) || machines(view, name).stream().limit(1).anyMatch(earlier::contains));
    recordOrigins(view, BROUGHT + machine, noteIds);
    commit(names.stream().map(name -> put(name, machine)));
    if (!earlier.contains(machine)) {
      LOGGER.info(
          "Work is held on this machine, because its notes may need its files and packages."
              + " See 'zeppelin-cluster homes' machine={} notes={}",
          machine,
          noteIds.size());
    }
  }

  private void recordOrigins(MetadataView view, String brought, Collection<String> noteIds) {
    List<String> earlier = broughtAfter(view, 0);
    if (!earlier.isEmpty() && !earlier.contains(brought)) {
      commit(
          Stream.concat(
              noteIds.stream()
                  .filter(id -> isName(ORIGIN + id) && origin(view, id).isEmpty())
                  .map(id -> put(ORIGIN + id, brought)),
              Stream.of(put(ORIGIN, earlier.get(0)))));
    }
  }

  private static List<String> users(PermissionEntry note) {
    List<String> owners = note.getOwners().isEmpty() ? List.of("anonymous") : note.getOwners();
    return Stream.of(owners, note.getWriters(), note.getRunners())
        .flatMap(List::stream)
        // A locked note has such a name.
        .filter(name -> !name.startsWith("nobody: "))
        .collect(Collectors.toList());
  }

  /**
   * Changes or creates a home. Running processes stay where they are.
   *
   * @param name of an entry or a user, or the id of a note
   * @return the name of the entry
   * @throws IllegalArgumentException with a message for the administrator
   */
  public String set(String name, String machine) {
    MetadataView view = metadata.latest();
    String noteId = name.startsWith(Scopes.NOTE) ? name.substring(Scopes.NOTE.length()) : name;
    boolean exists = !machines(view, name).isEmpty();
    boolean note = view.notes().path(noteId).isPresent();
    if (!exists && !note && (!isName(name) || name.contains("/"))) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is no user, no id of a note, and no name that 'zeppelin-cluster homes' lists");
    }

    String entry = named(view, name);
    commit(Stream.of(put(entry, machine)));
    return entry;
  }

  /** The entry that an administrator means by a name, which can be the id of a note. */
  public static String named(MetadataView view, String name) {
    return machines(view, name).isEmpty() && view.notes().path(name).isPresent()
        ? Scopes.NOTE + name
        : name;
  }

  /** Says for people which homes come before that of the entry; empty if none does. */
  public static String precedence(String name) {
    return name.equals(Scopes.SHARED)
        ? ""
        : ". It applies to isolated interpreters. A note with a shared or scoped one follows "
            + Scopes.SHARED
            + ", and the home of a user comes before that of a note";
  }

  /** Deletes the entries with such a name, and returns the number of homes among them. */
  public int release(Predicate<String> named) {
    MetadataView view = metadata.latest();
    commit(removals(view, named).stream());
    return removals(view, named.and(name -> !name.startsWith(ORIGIN))).size();
  }

  /** Deletes the entries of a removed note. */
  @SuppressWarnings("FutureReturnValueIgnored") // If the commit fails, newer entries displace them.
  void forget(String noteId) {
    List<Command> commands =
        removals(
            metadata.local(),
            name ->
                name.equals(noteId)
                    || name.equals(Scopes.NOTE + noteId)
                    || name.equals(ORIGIN + noteId)
                    || name.endsWith("-" + noteId));
    if (!commands.isEmpty()) {
      metadata.commit(commands);
    }
  }

  /** Replaces that version of an entry, and deletes the oldest ones if there are too many. */
  static List<Command> replace(
      MetadataView view, String name, long version, List<String> machines) {
    List<Command> commands = new ArrayList<>();
    commands.add(Schema.HOMES.set(name, version, new HomeEntry(machines)));
    view.versions(Schema.HOMES).entrySet().stream()
        .filter(other -> !other.getKey().equals(name) && !other.getKey().equals(Scopes.SHARED))
        .filter(other -> !other.getKey().startsWith(BROUGHT) && !other.getKey().startsWith(ORIGIN))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .skip(MOST_SCOPES - 1)
        .limit(COMMITTED_TOGETHER)
        .forEach(old -> commands.add(Schema.HOMES.remove(old.getKey())));
    return commands;
  }

  private static List<Command> removals(MetadataView view, Predicate<String> named) {
    return view.versions(Schema.HOMES).keySet().stream()
        .filter(named)
        .map(name -> Schema.HOMES.remove(name))
        .collect(Collectors.toList());
  }

  private static boolean isName(String name) {
    return !name.isBlank() && Schema.HOMES.fits(name);
  }

  private static Command put(String name, String machine) {
    return Schema.HOMES.put(name, new HomeEntry(List.of(machine)));
  }

  private void commit(Stream<Command> commands) {
    for (List<Command> part :
        Lists.partition(commands.collect(Collectors.toList()), COMMITTED_TOGETHER)) {
      Result result = Blocking.await(metadata.commit(part));
      if (result.getCode() != ResultCode.OK) {
        throw new MetadataException("Not all homes were changed: " + result.getMessage());
      }
    }
  }
}
