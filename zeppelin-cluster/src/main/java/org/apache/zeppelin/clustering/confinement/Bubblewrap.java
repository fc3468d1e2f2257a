// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Enforces the rules with mounts, in a user namespace. That namespace also closes the server's
 * entries in {@code /proc}. Pids and the network stay those of the machine.
 */
final class Bubblewrap implements Mechanism {

  @Override
  public String name() {
    return "bubblewrap";
  }

  @Override
  public boolean permitsNewFiles(FileRules rules, Path directory) {
    return rules.access(directory) == Access.WRITABLE;
  }

  @Override
  public List<String> command(FileRules rules) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(Programs.find("bwrap"), "--unshare-user", "--cap-drop", "ALL"));
    List<String> last = new ArrayList<>();
    for (Map.Entry<Path, Access> mount : mounts(rules).entrySet()) {
      Path path = mount.getKey();
      String name = path.toString();
      if (mount.getValue() == Access.HIDDEN && !isVisibleDirectory(rules, path)) {
        continue;
      }
      if (mount.getValue() == Access.HIDDEN || rules.isMasked(path)) {
        command.addAll(List.of("--tmpfs", name));
        last.addAll(List.of("--remount-ro", name));
      } else if (Files.isSymbolicLink(path)) {
        command.addAll(List.of("--symlink", Files.readSymbolicLink(path).toString(), name));
      } else {
        String option = mount.getValue() == Access.WRITABLE ? "--dev-bind-try" : "--ro-bind-try";
        command.addAll(List.of(option, name, name));
      }
    }
    command.addAll(last);
    command.add("--");
    return command;
  }

  /** A hidden file is missing in its masked directory, so only a directory needs a mount. */
  private static boolean isVisibleDirectory(FileRules rules, Path path) {
    return Files.isDirectory(path)
        && (path.getParent() == null || rules.access(path.getParent()) != Access.HIDDEN);
  }

  private static NavigableMap<Path, Access> mounts(FileRules rules) {
    NavigableMap<Path, Access> mounts = new TreeMap<>(Map.of(Path.of("/"), Access.WRITABLE));
    for (Map.Entry<Path, Access> rule : rules.all().entrySet()) {
      Path path = rule.getKey();
      Path parent = path.getParent();
      if (rule.getValue() != Access.READ_ONLY
          || parent == null
          || rules.access(parent) != Access.READ_ONLY
          || rules.isMasked(path)) {
        mounts.put(path, rule.getValue());
      }
      // A mount point cannot be renamed. Otherwise the process could put its own tree in its place.
      for (; parent != null && parent.getParent() != null; parent = parent.getParent()) {
        if (rules.access(parent) == Access.WRITABLE && Files.isWritable(parent.getParent())) {
          mounts.putIfAbsent(parent, Access.WRITABLE);
        }
      }
    }
    for (Path directory : rules.maskedDirectories()) {
      mounts.put(directory, rules.access(directory));
      FileRules.entries(directory).forEach(entry -> mounts.put(entry, rules.access(entry)));
    }
    return mounts;
  }
}
