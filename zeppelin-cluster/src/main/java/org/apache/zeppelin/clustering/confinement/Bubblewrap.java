// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Mounts the open folders in an empty root, in a user namespace. That namespace also closes the
 * server's entries in {@code /proc}. Pids and the network stay those of the machine.
 */
final class Bubblewrap implements Mechanism {

  @Override
  public String name() {
    return "bubblewrap";
  }

  @Override
  public List<String> command(OpenFolders folders) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(Programs.find("bwrap"), "--unshare-user", "--cap-drop", "ALL"));
    // Otherwise a write to a closed path would succeed, and vanish with the process.
    List<String> last = new ArrayList<>(List.of("--remount-ro", "/"));
    for (Map.Entry<Path, Access> mount : mounts(folders).entrySet()) {
      String name = mount.getKey().toString();
      if (mount.getValue() == Access.CLOSED) {
        command.addAll(List.of("--tmpfs", name));
        last.addAll(List.of("--remount-ro", name));
      } else {
        String option = mount.getValue() == Access.WRITABLE ? "--dev-bind-try" : "--ro-bind-try";
        command.addAll(List.of(option, name, name));
      }
    }
    // The machine's own links, such as /bin, so that open folders keep all their names.
    for (Map.Entry<Path, Path> link : folders.links().entrySet()) {
      if (folders.access(link.getKey()) == Access.CLOSED) {
        command.addAll(List.of("--symlink", link.getValue().toString(), link.getKey().toString()));
      }
    }
    folders.detours().stream()
        .filter(folder -> folders.access(folder) == Access.CLOSED)
        .forEach(folder -> command.addAll(List.of("--dir", folder.toString())));
    command.addAll(last);
    command.addAll(List.of("--chdir", "/", "--"));
    return command;
  }

  /**
   * Adds the folders between /tmp and a folder of the server in it. A mount point cannot be
   * renamed, so the process cannot put its own tree in the place of the server's.
   */
  private static NavigableMap<Path, Access> mounts(OpenFolders folders) {
    NavigableMap<Path, Access> mounts = new TreeMap<>(folders.rules());
    for (Path folder : folders.rules().keySet()) {
      Path parent = folder.getParent();
      while (folders.access(folder) != Access.WRITABLE
          && folders.access(parent) == Access.WRITABLE) {
        mounts.put(parent, Access.WRITABLE);
        parent = parent.getParent();
      }
    }
    return mounts;
  }
}
