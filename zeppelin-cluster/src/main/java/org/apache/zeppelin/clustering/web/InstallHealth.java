// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.install.PublishedLines;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.migration.OldNoteParts;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/**
 * The part of {@link Health} about the installation: what was left behind, and ignored settings.
 * Thread-safe.
 */
final class InstallHealth {

  private final Set<String> lockedNotes = new HashSet<>();
  private final Set<String> unfinishedRestores = new TreeSet<>();

  /** The view of the last call; null before the first. */
  private MetadataView seen;

  /**
   * Only the steps name files and users, because only administrators see the steps.
   *
   * @param names names of the members in sentences, by id
   */
  synchronized List<Statement> of(MetadataView view, Map<String, String> names) {
    List<Statement> statements = new ArrayList<>();
    Set<String> changed = new HashSet<>();
    NoteRows.WITH_PERMISSIONS.forEach(table -> changed.addAll(view.changedSince(seen, table)));
    changed.forEach(lockedNotes::remove);
    changed.stream().filter(id -> FormerPermissions.isLocked(view, id)).forEach(lockedNotes::add);
    ofUnfinishedRestores(view).ifPresent(statements::add);
    seen = view;
    long locked = lockedNotes.size();
    if (locked > 0) {
      statements.add(
          Statement.of(
              Level.WARNING,
              Words.count(locked, "note")
                  + (locked == 1 ? " is" : " are")
                  + " locked: the permissions are unknown.",
              "Nobody can open a locked note, because it may be private.",
              "If the former server has not joined the cluster yet, start it.",
              "Otherwise copy a current "
                  + FormerPermissions.FILE
                  + " to "
                  + OriginalFiles.DIRECTORY
                  + "/"
                  + FormerPermissions.UNLOCK
                  + " in zeppelin.cluster.dir of one server, and restart this server.",
              "To make all locked notes public, create the empty file "
                  + FormerPermissions.MAKE_PUBLIC
                  + " in that folder, and restart the server."));
    }
    new TreeMap<>(names)
        .forEach(
            (server, name) -> {
              List<String> steps = new ArrayList<>(PublishedLines.REPORT.of(view, server));
              if (!steps.isEmpty()) {
                steps.add(
                    "To end this warning, rename "
                        + PublishedLines.REPORT.file(view, server)
                        + " on "
                        + name
                        + ".");
                statements.add(
                    Statement.of(
                        Level.WARNING,
                        "The cluster did not take over everything from " + name + ".",
                        "Users can miss some notes or settings. The files are still on that server.",
                        steps.toArray(new String[0])));
              }
            });
    statements.addAll(ofSettings(view, names));
    ofLogins(view, names.keySet()).ifPresent(statements::add);
    return statements;
  }

  private Optional<Statement> ofUnfinishedRestores(MetadataView view) {
    for (String noteId : view.changedSince(seen, Schema.REMOVED_NOTES)) {
      unfinishedRestores.remove(noteId);
      view.value(Schema.REMOVED_NOTES, noteId)
          .filter(OldNoteParts::isUnfinishedRestore)
          .ifPresent(any -> unfinishedRestores.add(noteId));
    }
    if (unfinishedRestores.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Statement.of(
            Level.WARNING,
            "An earlier release did not finish the restore of "
                + Words.count(unfinishedRestores.size(), "note")
                + ".",
            "Such a note is a locked removed note, and expires after zeppelin.cluster.history.removed.ms.",
            "Repeat 'zeppelin-cluster restore BACKUP --only ID' for each of these ids: "
                + String.join(", ", unfinishedRestores)
                + ".",
            "Without a backup, run 'zeppelin-cluster removed --restore ID' as the user in "
                + StricterSettings.OWNER_ROLE
                + ", which all servers must set. This user can also delete the note with --purge.",
            "The note comes back locked. Unlock it with "
                + FormerPermissions.UNLOCK
                + ", as the warning about locked notes then describes."));
  }

  private static Optional<Statement> ofLogins(MetadataView view, Set<String> servers) {
    Set<String> steps = new TreeSet<>();
    servers.forEach(server -> steps.addAll(PublishedLines.UNSHARED_LOGINS.of(view, server)));
    if (steps.isEmpty()) {
      return Optional.empty();
    }
    List<String> all = new ArrayList<>(steps);
    all.add("Then restart the servers. Until then, give the load balancer sticky sessions.");
    return Optional.of(
        Statement.of(
            Level.WARNING,
            "Some logins are valid on one server only.",
            "The other servers ask these users to log in again.",
            all.toArray(new String[0])));
  }

  /** Servers with the same problems share a statement. */
  private static List<Statement> ofSettings(MetadataView view, Map<String, String> names) {
    Map<List<String>, List<String>> servers = new LinkedHashMap<>();
    new TreeMap<>(names)
        .forEach(
            (server, name) ->
                servers
                    .computeIfAbsent(
                        PublishedLines.SETTINGS.of(view, server), any -> new ArrayList<>())
                    .add(name));
    servers.remove(List.<String>of());
    List<Statement> statements = new ArrayList<>();
    servers.forEach(
        (problems, those) ->
            statements.add(
                Statement.of(
                    Level.WARNING,
                    "A setting of "
                        + Words.names(those, "and")
                        + " does not have the expected effect.",
                    "Users can miss a limit or a feature, or cannot reach the server.",
                    problems.toArray(new String[0]))));
    return statements;
  }
}
