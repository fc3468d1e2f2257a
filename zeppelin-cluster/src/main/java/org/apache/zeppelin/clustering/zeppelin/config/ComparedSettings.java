// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.access.StricterSettings;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/** The settings that must be the same on all servers, and the directories of an installation. */
@TouchesZeppelin("read the settings")
public final class ComparedSettings {

  private static final List<String> NAMES =
      List.of(
          "zeppelin.interpreter.output.limit",
          "zeppelin.notebook.cron.enable",
          "zeppelin.notebook.cron.folders",
          "zeppelin.notebook.default.owner.username",
          "zeppelin.notebook.public",
          "zeppelin.notebook.storage",
          "zeppelin.username.force.lowercase",
          "zeppelin.websocket.max.text.message.size");

  /** The settings that say where a plugin keeps the notes, by the name of its class. */
  private static final Map<String, List<ConfVars>> LOCATIONS =
      Map.of(
          "S3NotebookRepo",
              List.of(ConfVars.ZEPPELIN_NOTEBOOK_S3_BUCKET, ConfVars.ZEPPELIN_NOTEBOOK_S3_USER),
          "FileSystemNotebookRepo", List.of(ConfVars.ZEPPELIN_NOTEBOOK_DIR),
          "GCSNotebookRepo", List.of(ConfVars.ZEPPELIN_NOTEBOOK_GCS_STORAGE_DIR),
          "AzureNotebookRepo",
              List.of(
                  ConfVars.ZEPPELIN_NOTEBOOK_AZURE_SHARE, ConfVars.ZEPPELIN_NOTEBOOK_AZURE_USER));

  private final SettingReader reader;
  private final Path home;

  public ComparedSettings(ZeppelinConfiguration configuration) {
    this.reader = new SettingReader(configuration);
    this.home = Path.of(configuration.getAbsoluteDir("."));
  }

  /** Returns the values by name; empty for a setting with its default value. */
  public Map<String, String> values(Config module) {
    Map<String, String> values = new TreeMap<>();
    Settings.all().filter(Setting::isSameOnAllServers).forEach(each -> values.put(each.key(), ""));
    values.putAll(module.sameOnAllServers());
    NAMES.forEach(name -> values.put(name, reader.text(name, "")));
    return values;
  }

  /** This server's values for {@link StricterSettings}. */
  public static Map<String, String> ofRights(ClusterSettings settings) {
    ZeppelinConfiguration zeppelin = settings.zeppelin();
    return Map.of(
        StricterSettings.PUBLIC,
        String.valueOf(zeppelin.isNotebookPublic()),
        StricterSettings.OWNER_ROLE,
        Objects.toString(zeppelin.getString(ConfVars.ZEPPELIN_OWNER_ROLE), ""),
        StricterSettings.CRON_FOLDERS,
        Objects.toString(zeppelin.getZeppelinNotebookCronFolders(), ""),
        StricterSettings.LOGINS,
        zeppelin.getShiroPath().isBlank() ? "missing" : StricterSettings.PRESENT,
        Settings.ADMIN_ROLE.key(),
        settings.config().get(Settings.ADMIN_ROLE));
  }

  /** Where a remote storage has the notes: checksums by setting, as a URL can have a password. */
  public static Map<String, String> location(ZeppelinConfiguration configuration) {
    String storage = configuration.getString(ConfVars.ZEPPELIN_NOTEBOOK_STORAGE).trim();
    Map<String, String> values = new TreeMap<>();
    for (ConfVars each :
        LOCATIONS.getOrDefault(storage.substring(storage.lastIndexOf('.') + 1), List.of())) {
      values.put(each.getVarName(), OwnFacts.ofSecret(configuration.getString(each)));
    }
    return values;
  }

  /** The names of the installed interpreters. */
  public Set<String> interpreterNames() throws IOException {
    return foldersIn(home.resolve(reader.text("zeppelin.interpreter.dir", "interpreter")));
  }

  /** Empty if the directory is missing. */
  public static Set<String> foldersIn(Path directory) throws IOException {
    Set<String> names = new TreeSet<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> entries =
          Files.newDirectoryStream(directory, Files::isDirectory)) {
        entries.forEach(entry -> names.add(entry.getFileName().toString()));
      }
    }
    return names;
  }
}
