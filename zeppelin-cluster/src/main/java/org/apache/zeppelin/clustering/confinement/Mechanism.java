// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A way in which Linux keeps an unprivileged process in its {@link OpenFolders}. Thread-safe. */
public interface Mechanism {

  /**
   * Returns the mechanisms in the order of preference. With Landlock, {@code ssh}, {@code chgrp}
   * and renames between open folders work. Its older versions do not close a socket, such as those
   * at which the account's systemd and Docker start any program on request.
   */
  static List<Mechanism> all() {
    boolean hasServices =
        new File("/run/docker.sock").canWrite()
            || Stream.ofNullable(new File("/run/user").listFiles())
                .flatMap(Stream::of)
                .anyMatch(session -> new File(session, "systemd").canWrite());
    return hasServices
        ? List.of(new Landlock(Landlock.SOCKETS), new Bubblewrap(), new Landlock(Landlock.FILES))
        : List.of(new Landlock(Landlock.FILES), new Bubblewrap());
  }

  String name();

  /**
   * Returns the first words of a command, whose further words reach only the folders.
   *
   * @throws IOException if a program is missing, or this mechanism cannot enforce the list
   */
  List<String> command(OpenFolders folders) throws IOException;

  /**
   * Tries the mechanism, which takes some milliseconds.
   *
   * @throws IOException if it does not work for this user on this machine
   */
  default void check(OpenFolders folders) throws IOException {
    List<String> command = new ArrayList<>(command(folders));
    command.addAll(List.of(Programs.find("bash"), "-c", ":"));
    Programs.output(command);
  }

  /**
   * Returns the first mechanism that works.
   *
   * @throws IOException if none does, with a message for administrators
   */
  static Mechanism find(OpenFolders folders) throws IOException {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (Mechanism mechanism : all()) {
      try {
        mechanism.check(folders);
        return mechanism;
      } catch (IOException e) {
        reasons.put(mechanism.name(), mechanism.name() + ": " + e.getMessage());
      }
    }
    throw new IOException(
        "This machine cannot confine interpreter processes ("
            + String.join("; ", reasons.values())
            + "). It needs Linux 6.2 or newer with Landlock, perl and setpriv, or the package"
            + " bubblewrap and user namespaces. If all users may read all notes and secrets, set"
            + " zeppelin.cluster.interpreter.confine=false instead");
  }
}
