// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A feature of Linux with which an ordinary user can enforce {@link FileRules}. Thread-safe. */
public interface Mechanism {

  /** Returns the mechanisms in the order of preference. */
  static List<Mechanism> all() {
    return List.of(new Bubblewrap(), new Landlock());
  }

  String name();

  /**
   * Returns the first words of a command, whose further words run under the rules.
   *
   * @throws IOException if a program is missing
   */
  List<String> command(FileRules rules) throws IOException;

  /** Whether the rules let a process create files in this directory, which has no link. */
  boolean permitsNewFiles(FileRules rules, Path directory);

  /**
   * Tries the mechanism, which takes some milliseconds.
   *
   * @throws IOException if it does not work for this user on this machine
   */
  default void check() throws IOException {
    List<String> command = new ArrayList<>(command(new FileRules()));
    command.addAll(List.of(Programs.find("bash"), "-c", ":"));
    Programs.require(command);
  }

  /**
   * Returns the first mechanism that works.
   *
   * @throws IOException if none does, with a message for administrators
   */
  static Mechanism find() throws IOException {
    List<String> reasons = new ArrayList<>();
    for (Mechanism mechanism : all()) {
      try {
        mechanism.check();
        return mechanism;
      } catch (IOException e) {
        reasons.add(mechanism.name() + ": " + e.getMessage());
      }
    }
    throw new IOException(
        "This machine cannot confine interpreter processes ("
            + String.join("; ", reasons)
            + "). Install the package bubblewrap and permit user namespaces, or use Linux 6.2 or"
            + " newer with Landlock, perl and setpriv. If all users may read all notes and secrets,"
            + " set zeppelin.cluster.interpreter.confine=false instead");
  }
}
