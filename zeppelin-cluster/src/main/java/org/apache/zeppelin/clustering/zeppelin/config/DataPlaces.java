// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.transfer.BackupRestore;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * The directories that the settings name. Unlike {@link ClusterSettings}, this works without a
 * cluster, and with data that a server would refuse.
 */
@TouchesZeppelin("find the data of a stopped server")
public final class DataPlaces implements BackupRestore.Places {

  private static final String LOCAL = "org.apache.zeppelin.storage.LocalConfigStorage";

  private final ZeppelinConfiguration configuration;
  private final SettingReader reader;

  public DataPlaces(ZeppelinConfiguration configuration) {
    this.configuration = configuration;
    this.reader = new SettingReader(configuration);
  }

  @Override
  public Path home() {
    return Path.of(configuration.getZeppelinHome()).toAbsolutePath().normalize();
  }

  @Override
  public Path cluster() {
    return reader.get(Settings.DIR, home()).normalize();
  }

  @Override
  public Optional<Path> plainCopy() {
    return plainCopy(cluster());
  }

  /** The plain copy of a server with this zeppelin.cluster.dir. */
  public Optional<Path> plainCopy(Path cluster) {
    return reader.get(Settings.NOTES_COPY_DIR, cluster).map(Path::normalize);
  }

  @Override
  public Path notebook() {
    StorageChoice storage = new StorageChoice(reader, home());
    return (imports() ? storage.restoreDirectory() : storage.notebookDirectory())
        .orElseThrow(
            () ->
                notLocal(
                    "zeppelin.notebook.storage",
                    "use Zeppelin's default, or copy notebook and conf of the backup to this storage"))
        .normalize();
  }

  @Override
  public void requireLastingNotebook() throws IOException {
    Optional<Path> lost = new StorageChoice(reader, home()).lostCopyDirectory();
    if (imports() && lost.isPresent()) {
      throw new IOException(
          "Nothing was changed. "
              + lost.get()
              + " no longer has the copy of the notes. Mount it. If it is lost, set "
              + Settings.NOTES_REMOTE_COPY
              + " to true on all servers for a new copy there, or to false for none");
    }
  }

  /** Whether a new cluster would keep a copy in Zeppelin's remote storage. */
  public boolean keepsRemoteCopy() {
    return imports() && new StorageChoice(reader, home()).allowsCopy();
  }

  @Override
  public Path conf() {
    if (!reader.text("zeppelin.config.storage.class", LOCAL).equals(LOCAL)) {
      throw notLocal(
          "zeppelin.config.storage.class",
          "remove this setting and zeppelin.config.fs.dir on all servers, and restore the backup."
              + " Set both again when the cluster has imported the notes, but not for a rehearsal");
    }
    return home().resolve(configuration.getConfigFSDir(true)).normalize();
  }

  @Override
  public Path heliumConf() {
    return home().resolve(configuration.getConfDir()).normalize();
  }

  @Override
  public boolean imports() {
    return ClusterSettings.wanted(configuration);
  }

  @Override
  public FileNames fileNames() {
    return Releases.present().fileNames();
  }

  /** Zeppelin 0.12 also requires shiro.ini, but that is often copied after a restore. */
  public boolean runsSchedules() {
    return Boolean.parseBoolean(reader.text("zeppelin.notebook.cron.enable", "false"));
  }

  /** Whether the server is part of a cluster, and has a value for this setting. */
  public boolean uses(Setting<?> setting) {
    return ClusterSettings.wanted(configuration) && !reader.text(setting.key(), "").isEmpty();
  }

  private InvalidSettingException notLocal(String name, String remedy) {
    return new InvalidSettingException(
        name,
        reader.text(name, ""),
        "a backup can only be restored to a directory of this machine",
        remedy);
  }
}
