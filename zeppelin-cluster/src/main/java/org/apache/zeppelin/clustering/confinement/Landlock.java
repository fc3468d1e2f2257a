// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Enforces the rules with Landlock, which also works in a container without privileges. It closes
 * the server's entries in {@code /proc}, too.
 *
 * <p>Landlock can only grant access to whole trees. So each directory above a rule is frozen, and
 * one above a hidden path cannot be listed. Perl makes the system calls, because Java cannot, and
 * Debian and Ubuntu always have it.
 */
final class Landlock implements Mechanism {

  /**
   * The arguments are paths, each after an "r" or a "w", then "--" and the command. The numbers are
   * those of linux/landlock.h; the three system calls have the same ones on all processors.
   */
  private static final String SCRIPT =
      String.join(
          " ",
          "my $abi = syscall(444, 0, 0, 1);",
          // Before version 3, it does not prevent the truncation of a file.
          "$abi >= 3 or die qq(the kernel does not offer its version 3\\n);",
          // Version 9 adds connections to the sockets in a directory.
          "my $all = 0x7fff | ($abi >= 9) << 16;",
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

  @Override
  public String name() {
    return "Landlock";
  }

  @Override
  public boolean permitsNewFiles(FileRules rules, Path directory) {
    return rules.access(directory) == Access.WRITABLE && rules.below(directory).isEmpty();
  }

  @Override
  public List<String> command(FileRules rules) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(Programs.find("setpriv"), "--no-new-privs"));
    command.addAll(List.of(Programs.find("perl"), "-e", SCRIPT));
    grant(rules, Path.of("/"), false, command);
    command.add("--");
    return command;
  }

  /**
   * @param readable whether a directory above the path already grants that
   */
  private static void grant(FileRules rules, Path path, boolean readable, List<String> grants) {
    Access access = rules.access(path);
    Map<Path, Access> below = rules.below(path);
    if (access == Access.WRITABLE && below.isEmpty()) {
      grants.add("w" + path);
      return;
    }
    boolean read = access != Access.HIDDEN && !below.containsValue(Access.HIDDEN);
    if (read && !readable) {
      grants.add("r" + path);
    }
    Set<Path> entries = new TreeSet<>();
    if (access == Access.WRITABLE || (access == Access.READ_ONLY && !read)) {
      entries.addAll(FileRules.entries(path));
    }
    below.keySet().forEach(rule -> entries.add(path.resolve(rule.getName(path.getNameCount()))));
    entries.forEach(entry -> grant(rules, entry, read, grants));
  }
}
