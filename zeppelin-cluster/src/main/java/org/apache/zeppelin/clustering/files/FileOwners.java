// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds files that another user has left, as after one start as root. They look damaged. */
public final class FileOwners {

  private static final String USER = System.getProperty("user.name");

  private FileOwners() {}

  /**
   * Says whose files this process cannot use, and what to do; empty if there are none.
   *
   * @param parts the names in the directory that are checked with all their content
   */
  public static Optional<String> problem(Path directory, List<String> parts) {
    boolean locked = Files.isDirectory(directory) && !Files.isExecutable(directory);
    return (locked ? Stream.of(directory) : parts.stream().map(directory::resolve))
        .flatMap(part -> foreign(part).stream())
        .findFirst()
        .map(
            file ->
                String.format(
                    "%1$s belongs to the user %2$s, and the user %3$s cannot use it. The data are not"
                        + " damaged. Use the user that runs Zeppelin. If that is %3$s, run as root: chown"
                        + " -R %3$s %4$s (and the same for Zeppelin's conf, logs and notebook)",
                    file, owner(file).orElse("root"), USER, directory));
  }

  /** The first file or directory of another user that this process cannot read and write. */
  private static Optional<Path> foreign(Path file) {
    if (!Files.isReadable(file) || !Files.isWritable(file)) {
      return owner(file).filter(owner -> !owner.equals(USER)).map(owner -> file);
    }
    String[] names = Objects.requireNonNullElse(file.toFile().list(), new String[0]);
    // A mounted volume has this directory of root.
    return Stream.of(names)
        .filter(name -> !name.equals("lost+found"))
        .flatMap(name -> foreign(file.resolve(name)).stream())
        .findFirst();
  }

  /** Empty if the file does not exist. */
  private static Optional<String> owner(Path file) {
    try {
      return Optional.of(Files.getOwner(file).getName());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
