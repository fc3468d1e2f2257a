// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.web.HealthInput.Server;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** The part of {@link Health} about notes on the disks of the servers. Pure functions. */
final class NoteHealth {

  private NoteHealth() {}

  /** Returns nothing if the notes are complete, or in a shared storage. */
  static List<Statement> of(List<Server> servers) {
    List<Statement> statements = new ArrayList<>();
    int lost = 0;
    int toImport = 0;
    List<String> importing = new ArrayList<>();
    for (Server server : servers) {
      if (server.answers && server.notes.isPresent()) {
        NoteCopies notes = server.notes.get();
        lost = Math.max(lost, notes.getLostNotes());
        if (notes.getNotesToImport() > 0) {
          toImport += notes.getNotesToImport();
          importing.add(server.name);
        }
        if (!notes.isComplete()) {
          statements.add(incomplete(server.name, notes.getIncompleteNotes()));
        }
      }
    }
    if (lost > 0) {
      statements.add(lost(lost));
    }
    if (toImport > 0) {
      statements.add(importing(toImport, importing));
    }
    return statements;
  }

  /**
   * True if the servers keep the notes on their disks, and none has checked its disk or begun its
   * import.
   */
  static boolean isNew(List<Server> servers) {
    List<NoteCopies> reports = new ArrayList<>();
    servers.stream().filter(s -> s.answers).forEach(s -> s.notes.ifPresent(reports::add));
    return !reports.isEmpty()
        && reports.stream().noneMatch(notes -> notes.isComplete() || notes.isSetNotesToImport());
  }

  static Statement firstStart(List<String> missing) {
    if (missing.isEmpty()) {
      return Statement.of(
          Level.WARNING,
          "Notes cannot be used yet: the new cluster prepares their import.",
          "The list of notes is empty for some seconds.",
          "If this takes more than a minute, read the logs of the servers.");
    }
    String names = Words.names(missing, "and");
    return Statement.of(
        Level.ERROR,
        "Notes cannot be used yet: the new cluster waits for " + names + ".",
        "At the first start, all servers must be online. Later, a majority is enough.",
        "Start Zeppelin on " + names + ".",
        "If a server does not join, run 'zeppelin-cluster doctor' on its machine.");
  }

  private static Statement lost(int notes) {
    return Statement.of(
        Level.ERROR,
        "Parts of " + Words.count(notes, "note") + " are on no server.",
        (notes == 1 ? "This note opens at its" : "These notes open at their")
            + " newest whole state.",
        "Start all servers: one that is off can have the missing parts.",
        "Otherwise restore the notes from a backup. The logs of the servers name them"
            + " (\"Parts of notes are on no server\").");
  }

  private static Statement incomplete(String server, int notes) {
    String effect =
        "Users do not notice this. Wait until "
            + server
            + " has all notes before you stop another server.";
    return notes == 0
        ? Statement.of(
            Level.INFO, server + " compares its notes with those of the other servers.", effect)
        : Statement.of(
            Level.INFO,
            server + " copies missing parts of " + Words.count(notes, "note") + ".",
            effect);
  }

  private static Statement importing(int notes, List<String> servers) {
    return Statement.of(
        Level.INFO,
        "Notes are being imported: " + notes + " left on " + Words.names(servers, "and") + ".",
        "Users can work with the notes that are imported. They cannot remove notes yet.",
        "If the number does not change, read the log of "
            + servers.get(0)
            + ": it has the reason.");
  }
}
