// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.hooks.Startup;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.LocalPlace;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.apache.zeppelin.clustering.install.OutsideEdits;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.storage.ConfigStorage;

/** Keeps Zeppelin's configuration as {@link OriginalFiles}, wherever Zeppelin stores it. */
@TouchesZeppelin("copy Zeppelin's configuration before the cluster changes it")
final class ConfigurationCopy {

  private static final String LOCAL = "org.apache.zeppelin.storage.LocalConfigStorage";

  private final ClusterServices services;
  private final ZeppelinConfiguration configuration;

  ConfigurationCopy(ClusterServices services) {
    this.services = services;
    this.configuration = services.settings().zeppelin();
  }

  /**
   * Copies the files of this machine. Call this before Zeppelin starts.
   *
   * @param first true if this server had no metadata
   * @throws IllegalStateException if the server must not start, with the remedy
   */
  void keepLocal(boolean first) {
    List<Path> files = new ArrayList<>();
    if (packagesFile().isPresent()) {
      watchHelium();
      files.add(packagesFile().get());
    }
    // With another storage, files with these names are out of date.
    if (isLocal()) {
      files.add(Path.of(configuration.getInterpreterSettingPath(true)));
      files.add(Path.of(configuration.getNotebookAuthorizationPath(true)));
      files.add(Path.of(configuration.getCredentialsPath(true)));
    }
    try {
      if (!first) {
        services.report().startsAsMember();
      }
      services.originals().keep(files);
    } catch (IOException e) {
      throw notKept(e);
    }
  }

  /** Copies the files of another storage, such as HDFS. Ends the JVM if this fails. */
  void keepRemote(ConfigStorage storage) {
    if (isLocal()) {
      return;
    }
    Map<String, OriginalFiles.Loader> files =
        Map.of(
            "interpreter.json",
            () -> Optional.ofNullable(storage.loadInterpreterSettings()).map(all -> all.toJson()),
            FormerPermissions.FILE,
            () -> Optional.ofNullable(storage.loadNotebookAuthorization()).map(all -> all.toJson()),
            "credentials.json",
            () -> Optional.ofNullable(storage.loadCredentials()));
    try {
      services.originals().keepLoaded(files);
    } catch (IOException | RuntimeException e) {
      // Zeppelin can catch an exception, and continue.
      Startup.refuse(notKept(e));
    }
  }

  OutsideEdits edits() {
    return services.edits();
  }

  private Optional<Path> packagesFile() {
    return Releases.present().packagesFile(configuration);
  }

  OutsideEdits.Watched watchHelium() {
    return edits()
        .watch(
            new LocalPlace(),
            LocalPlace.real(packagesFile().orElseThrow().toString()),
            "Change packages on Zeppelin's page Helium.");
  }

  private boolean isLocal() {
    return isLocal(configuration);
  }

  static boolean isLocal(ZeppelinConfiguration configuration) {
    return configuration.getString(ConfVars.ZEPPELIN_CONFIG_STORAGE_CLASS).equals(LOCAL);
  }

  private static IllegalStateException notKept(Exception cause) {
    return new IllegalStateException(
        "Zeppelin's files cannot be copied to zeppelin.cluster.dir before the cluster changes them ("
            + cause
            + "). Check the disk and the permissions of the files",
        cause);
  }
}
