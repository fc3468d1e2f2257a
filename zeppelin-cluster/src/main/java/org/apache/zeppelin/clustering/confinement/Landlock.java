// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Opens the folders with Landlock, which also works in a container without privileges. It closes
 * the server's entries in {@code /proc}, too.
 *
 * <p>Landlock can only grant access to whole trees, so it cannot close a folder inside an open one.
 * Perl makes the system calls, because Java cannot, and Debian and Ubuntu always have it.
 */
final class Landlock implements Mechanism {

  /** The first version that prevents the truncation of a file. */
  static final int FILES = 3;

  /** The first version that prevents connections to the sockets in a folder. */
  static final int SOCKETS = 9;

  /**
   * The arguments are the lowest version, paths, each after an "r" or a "w", then "--" and the
   * command. The numbers are those of linux/landlock.h; the three system calls have the same ones
   * on all processors.
   */
  private static final String SCRIPT =
      String.join(
          " ",
          "my $abi = syscall(444, 0, 0, 1);",
          "my $lowest = shift;",
          "$abi >= $lowest or die qq(the kernel does not offer its version $lowest\\n);",
          "my $all = 0x7fff | ($abi >= " + SOCKETS + ") << 16;",
          "my ($read, $of_files) = (0x1000d, 0x14007);",
          "my $handled = pack(q(Q), $all);",
          "my $rules = syscall(444, $handled, 8, 0);",
          "$rules >= 0 or die qq(cannot create rules: $!\\n);",
          "while ((my $path = shift) ne q(--)) {",
          "my $access = substr($path, 0, 1, q()) eq q(w) ? $all : $all & $read;",
          "next if -l $path;",
          "$access &= $of_files unless -d _;",
          // O_PATH, which opens no device or pipe.
          "sysopen(my $file, $path, 010000000) or next;",
          "my $rule = pack(q(Ql), $access, fileno $file);",
          "syscall(445, $rules, 1, $rule, 0);",
          "}",
          "syscall(446, $rules, 0) == 0 or die qq(cannot enforce rules: $!\\n);",
          "exec { $ARGV[0] } @ARGV or die qq(cannot execute $ARGV[0]: $!\\n);");

  private final int lowestVersion;

  Landlock(int lowestVersion) {
    this.lowestVersion = lowestVersion;
  }

  @Override
  public String name() {
    return "Landlock";
  }

  @Override
  public List<String> command(OpenFolders folders) throws IOException {
    Optional<String> exception = folders.exception();
    if (exception.isPresent()) {
      throw new IOException(exception.get() + ". Move that to another place");
    }
    List<String> command = new ArrayList<>();
    command.addAll(List.of(Programs.find("setpriv"), "--no-new-privs"));
    command.addAll(List.of(Programs.find("perl"), "-e", SCRIPT, String.valueOf(lowestVersion)));
    folders
        .rules()
        .forEach((path, access) -> command.add((access == Access.WRITABLE ? "w" : "r") + path));
    command.add("--");
    return command;
  }
}
