// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Programs;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** The account and the files of a server, as a command finds them that root may have started. */
@TouchesZeppelin("check the settings without starting a server")
public final class ServerAccount {

  /** install.sh tries its settings in a temporary folder, and names the real one here. */
  private static final String REAL_CONF = "ZEPPELIN_REAL_CONF_DIR";

  private static final String ROOT = "root";
  private static final int HOME_FIELD = 5;

  private final String name;
  private final ServerFiles files;

  private ServerAccount(String name, ServerFiles files) {
    this.name = name;
    this.files = files;
  }

  /** For root, this is the owner of the server's data, notes or settings. */
  public static ServerAccount of(ZeppelinConfiguration zeppelin, Config settings) {
    Path conf = Path.of(System.getenv().getOrDefault(REAL_CONF, zeppelin.getConfDir()));
    ServerFiles own =
        new ServerFiles(zeppelin, settings, conf, ServerFiles.ownAccounts(), List.of());
    String user = System.getProperty("user.name");
    if (user.equals(ROOT)) {
      for (Path folder : List.of(settings.get(Settings.DIR), own.notebook().orElse(conf), conf)) {
        String[] entry = ownerOf(folder).split(":", -1);
        if (entry.length > HOME_FIELD && !entry[0].equals(ROOT)) {
          List<Path> home =
              entry[HOME_FIELD].matches("/.+") ? List.of(Path.of(entry[HOME_FIELD])) : List.of();
          return new ServerAccount(
              entry[0], new ServerFiles(zeppelin, settings, conf, home, List.of()));
        }
      }
    }
    return new ServerAccount(user, own);
  }

  /** The line of the owner in the list of users; an empty text if there is none. */
  private static String ownerOf(Path folder) {
    try {
      String owner = Files.getOwner(folder).getName();
      return Programs.output(List.of(Programs.find("getent"), "passwd", owner));
    } catch (IOException missing) {
      return "";
    }
  }

  public String name() {
    return name;
  }

  public ServerFiles files() {
    return files;
  }
}
