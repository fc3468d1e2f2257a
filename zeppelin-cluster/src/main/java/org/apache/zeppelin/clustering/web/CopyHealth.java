// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.storage.remote.CopyStatus;
import org.apache.zeppelin.clustering.web.Statement.Level;
import org.apache.zeppelin.clustering.words.Words;

/** Tells administrators about the copy in the remote storage. Pure functions. */
final class CopyHealth {

  private static final String COPY = "The copy in zeppelin.notebook.storage";
  private static final Duration LATE = Duration.ofSeconds(10);

  private CopyHealth() {}

  /**
   * @param names of the servers of the cluster, by id
   */
  static List<Statement> of(CopyStatus copy, Map<String, String> names) {
    List<Statement> all = new ArrayList<>(List.of(lag(copy, names)));
    List<String> elsewhere =
        copy.elsewhere.stream()
            .filter(names::containsKey)
            .map(names::get)
            .collect(Collectors.toList());
    if (!elsewhere.isEmpty()) {
      all.add(
          Statement.of(
              Level.WARNING,
              Words.names(elsewhere, "and")
                  + " cannot write the copy in zeppelin.notebook.storage.",
              "The settings there name another bucket or folder than that of the copy.",
              "Correct them, and restart. To move the copy, give all servers the new settings."));
    }
    if (!copy.kept.isEmpty()) {
      all.add(
          Statement.of(
              Level.WARNING,
              "Users and another program have changed the same notes.",
              "The texts from zeppelin.notebook.storage are kept as "
                  + some(copy.kept, copy.kept.size()),
              "Let their users compare the texts. Then rename or remove these notes.",
              "After a rollback or a take-over, these notes can have the newer texts, and are locked. In unlock.json, the entry of a note also unlocks its other text."));
    }
    if (copy.outsideCount > 0) {
      all.add(
          Statement.of(
              Level.INFO,
              "Another program has changed "
                  + Words.count(copy.outsideCount, "file")
                  + " in zeppelin.notebook.storage.",
              "Users do not see these changes yet: " + some(copy.outside, copy.outsideCount),
              "Reload the notes on Zeppelin's start page. The log names files that are damaged."));
    }
    return all;
  }

  private static Statement lag(CopyStatus copy, Map<String, String> names) {
    String server = names.getOrDefault(copy.server, copy.server);
    String behind = COPY + " is " + Words.time(copy.lag) + " behind.";
    if (copy.problems.isEmpty() && copy.lag.compareTo(LATE) <= 0) {
      return Statement.of(
          Level.OK,
          copy.waiting == 0 ? COPY + " is up to date." : behind,
          server.isEmpty() ? "A server begins to write it." : server + " writes it.");
    }
    return Statement.of(
        Level.WARNING,
        copy.waiting == 0 ? COPY + " cannot be kept up to date." : behind,
        "Users can work. The copy lacks changes of "
            + Words.count(copy.waiting, "note")
            + "."
            + (copy.problems.isEmpty()
                ? ""
                : " The last attempt has failed on "
                    + server
                    + ". "
                    + String.join(". ", copy.problems)
                    + "."),
        "Check the storage, and its settings and keys on the servers.",
        "Keep the disks of the servers until the copy is up to date.");
  }

  private static String some(List<String> paths, int count) {
    List<String> named = paths.subList(0, Math.min(paths.size(), CopyStatus.NAMED));
    return Words.printable(String.join(", ", named))
        + (count > named.size() ? ", and " + (count - named.size()) + " more." : ".");
  }
}
