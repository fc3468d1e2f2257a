// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.storage.transfer.ImportMarker;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;

/**
 * Decides what becomes of the storage that Zeppelin's settings name: the cluster only imports it,
 * or also keeps its copy there. Immutable.
 */
public final class StorageChoice {

  private static final String STORAGE = "zeppelin.notebook.storage";
  private static final String PLUGINS = "org.apache.zeppelin.notebook.repo.";
  private static final String GIT = PLUGINS + "GitNotebookRepo";
  private static final String FILES = PLUGINS + "VFSNotebookRepo";
  private static final String GITHUB = PLUGINS + "GitHubNotebookRepo";

  /** Why a copy does harm with a plugin, by its class. */
  private static final Map<String, String> UNFIT =
      Map.of(
          PLUGINS + "OSSNotebookRepo",
          "a copy would delete the revisions in OSS of each note that is renamed",
          PLUGINS + "AzureNotebookRepo",
          "a copy adds folders, and Zeppelin's plugin for Azure cannot list a share with a folder");

  /** A folder in a directory of notes that all servers of a cluster have mounted. */
  private static final String MOUNTED_BY_ALL = ".zeppelin-cluster";

  /**
   * An empty file in zeppelin.cluster.dir that says the same. Without it, a directory that is not
   * mounted would look like a local one.
   */
  private static final String WAS_MOUNTED_BY_ALL = "uses-shared-storage";

  /** An empty file in zeppelin.cluster.dir. See {@link #beganOwn}. */
  private static final String BEGAN_OWN = "began-with-own-storage";

  private final SettingReader reader;
  private final Path home;
  private final Path cluster;
  private final String storage;
  private final String copy;
  private final OptionalInt format;

  /** The classes of the storages that Zeppelin uses: one or two. */
  private final List<String> plugins;

  private final Optional<Path> copyDirectory;

  StorageChoice(SettingReader reader, Path home) {
    this.reader = reader;
    this.home = home;
    this.cluster = reader.get(Settings.DIR, home);
    this.storage = reader.get(Settings.NOTES_STORAGE, home);
    this.copy = reader.get(Settings.NOTES_REMOTE_COPY, home);
    this.format = MetadataServer.storedFormat(cluster);
    List<String> named =
        Stream.of(reader.text(STORAGE, GIT).split(","))
            .limit(2)
            .map(String::trim)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toList());
    this.plugins = named.isEmpty() ? List.of(GIT) : named;
    this.copyDirectory = notebookDirectory().flatMap(any -> usedDirectory()).filter(this::getsCopy);
  }

  private boolean getsCopy(Path directory) {
    if (copy.equals("false") || new ImportMarker(directory).exists()) {
      return false;
    }
    return copy.equals("true")
        || OldFormats.hasSharedData(format, beganOwn())
        || Files.exists(cluster.resolve(WAS_MOUNTED_BY_ALL))
        || Files.exists(directory.resolve(MOUNTED_BY_ALL));
  }

  private boolean hasOwnData() {
    return OldFormats.hasOwnNotes(format.orElse(0));
  }

  /**
   * Checks what only the administrator can decide. Changes nothing.
   *
   * @throws StorageRefusedException with the steps
   */
  void requireDecided() {
    if (OldFormats.hasSharedData(format, beganOwn())) {
      requireConsent();
    } else if (storage.equals("shared")) {
      throw new StorageRefusedException(
          Settings.NOTES_STORAGE
              + " is shared, but every cluster keeps its notes on the disks of its servers. Remove"
              + " the setting. To keep a copy in a directory that all servers mount, set "
              + Settings.NOTES_REMOTE_COPY
              + "=true. If the other servers share a storage, follow \"From a shared storage\" in"
              + " docs/upgrade.md first.");
    }
    // A running cluster only reports this, so that its upgrade needs no stop.
    if (!hasOwnData() && openChoice().isPresent()) {
      throw new StorageRefusedException(openChoice().get());
    }
  }

  /**
   * Call this if the cluster of this server has a shared storage.
   *
   * @throws StorageRefusedException unless the administrator has asked for the change
   */
  public void requireConsent() {
    if (!storage.equals("own")) {
      throw new StorageRefusedException(
          "This cluster has a shared storage, which this release does not support. It can move the"
              + " notes to the disks of the servers, but that cannot be undone."
              + " 1. With the earlier release, run 'zeppelin-cluster backup', and back up the storage."
              + " 2. Stop all servers."
              + " 3. On each, run install.sh with --set "
              + Settings.NOTES_STORAGE
              + "=own, and keep the settings of the storage."
              + " 4. Start all servers. See \"From a shared storage\" in docs/upgrade.md."
              + openChoice().map(choice -> " " + choice).orElse(""));
    }
  }

  /** Sentences for a storage that gets no changes, although nobody has chosen that. */
  Optional<String> openChoice() {
    boolean chosen =
        allowsCopy()
            || copy.equals("false")
            || !reader.text(Settings.MIRROR_URL.key(), "").isEmpty();
    return obstacle()
        .filter(any -> !chosen)
        .map(
            why ->
                "The cluster keeps no copy in "
                    + STORAGE
                    + ": "
                    + why
                    + ". The notes there get no changes. Choose one of these on all servers."
                    + " For a copy, set "
                    + copySettings()
                    + ". For a Git mirror, set "
                    + mirrorSettings()
                    + ". For neither, set "
                    + Settings.NOTES_REMOTE_COPY
                    + "=false, and make backups.");
  }

  private Optional<String> obstacle() {
    if (plugins.size() > 1) {
      return Optional.of("it names several storages, and the cluster imports only the first");
    }
    return plugins.contains(GITHUB)
        ? Optional.of("Zeppelin's plugin for GitHub pushes only revisions, and a copy has none")
        : Optional.ofNullable(UNFIT.get(plugins.get(0)));
  }

  private String copySettings() {
    String first = plugins.get(0).equals(GITHUB) ? GIT : plugins.get(0);
    return (plugins.equals(List.of(first)) ? "" : STORAGE + "=" + first + " and ")
        + Settings.NOTES_REMOTE_COPY
        + "=true"
        + (Set.of(GIT, FILES).contains(first)
            ? ", and mount the same zeppelin.notebook.dir on all servers"
            : "");
  }

  private String mirrorSettings() {
    boolean github = plugins.contains(GITHUB);
    String url = github ? reader.text("zeppelin.notebook.git.remote.url", "URL") : "URL";
    String user = github ? reader.text("zeppelin.notebook.git.remote.username", "token") : "USER";
    return Settings.MIRROR_URL
        + "="
        + url.replaceFirst("(?i)^(https?://)[^/]*@", "$1")
        + ", "
        + Settings.MIRROR_USER
        + "="
        + user
        + " and "
        + Settings.MIRROR_PASSWORD_FILE
        + " to a file with the access token";
  }

  /** A sentence if the settings ask for a copy in a directory whose notes are out of date. */
  Optional<String> ignoredCopy() {
    return notebookDirectory()
        .filter(any -> copy.equals("true") && !allowsCopy())
        .map(
            directory ->
                Settings.NOTES_REMOTE_COPY
                    + " has no effect, because a cluster has imported "
                    + directory
                    + " without a copy. Set zeppelin.notebook.dir to an empty directory that all"
                    + " servers mount.");
  }

  /** Whether the cluster may keep a copy in Zeppelin's storage. */
  public boolean allowsCopy() {
    return copyDirectory.isPresent()
        || (isRemote() && (copy.equals("true") || (copy.equals("auto") && obstacle().isEmpty())));
  }

  /** Whether Zeppelin's only storage is a plugin such as that for S3 or HDFS, or behind a URL. */
  public boolean isRemote() {
    return plugins.size() == 1 && !plugins.contains(GITHUB) && notebookDirectory().isEmpty();
  }

  /** Present if the copy is in a directory, which must be the same on all servers. */
  public Optional<Path> copyDirectory() {
    return copyDirectory;
  }

  /** The directory of the copy, if only the data in zeppelin.cluster.dir say that it is one. */
  Optional<Path> lostCopyDirectory() {
    return copyDirectory.filter(
        directory -> !copy.equals("true") && !Files.exists(directory.resolve(MOUNTED_BY_ALL)));
  }

  /** The directory from which this server alone imports notes: its own, or a restored backup. */
  public Optional<Path> formerDirectory() {
    return allowsCopy() ? restoreDirectory().filter(StorageChoice::isFilled) : notebookDirectory();
  }

  /** Where "restore" puts the notes; empty if that is impossible. It never changes a copy. */
  Optional<Path> restoreDirectory() {
    return allowsCopy() ? Optional.of(cluster.resolve("restored-notebook")) : notebookDirectory();
  }

  /** False after "restore --empty", which leaves only the folder with the former data. */
  private static boolean isFilled(Path restored) {
    String[] names = restored.toFile().list((parent, name) -> !name.startsWith(NoteFiles.ASIDE));
    return names != null && names.length > 0;
  }

  /** Empty unless Zeppelin's only storage is a directory of this machine. */
  Optional<Path> notebookDirectory() {
    String directory = reader.text("zeppelin.notebook.dir", "notebook").replaceFirst("^file:", "");
    boolean files = plugins.equals(List.of(GIT)) || plugins.equals(List.of(FILES));
    return files && !directory.contains(":")
        ? Optional.of(home.resolve(directory))
        : Optional.empty();
  }

  /** The directory of this machine that Zeppelin opens at its start, for any of its storages. */
  public Optional<Path> usedDirectory() {
    if (plugins.stream().noneMatch(Set.of(GIT, FILES, GITHUB)::contains)) {
      return Optional.empty();
    }
    String directory = reader.text("zeppelin.notebook.dir", "notebook");
    try {
      // Zeppelin reads the value as a URI.
      URI uri = new URI(directory);
      boolean local = uri.getScheme() == null || uri.getScheme().equals("file");
      return Optional.ofNullable(local ? uri.getPath() : null).map(home::resolve);
    } catch (URISyntaxException e) {
      return directory.contains(":") ? Optional.empty() : Optional.of(home.resolve(directory));
    }
  }

  /** False if the metadata of this server had notes before the cluster imported any. */
  public boolean beganOwn() {
    return Files.exists(cluster.resolve(BEGAN_OWN));
  }

  /**
   * Keeps the choice for later starts. Call this before the metadata is created: without a mark,
   * new metadata looks like that of the first release ({@link OldFormats#hasSharedData}).
   */
  public void record() {
    if (format.isEmpty()) {
      mark(BEGAN_OWN);
    }
    if (copyDirectory.isPresent()) {
      mark(WAS_MOUNTED_BY_ALL);
    }
  }

  /** Lets servers without data find the copy. Call this when the directory has passed its check. */
  public void markCopyDirectory() {
    // Health reports a directory that cannot be written.
    copyDirectory.ifPresent(directory -> directory.resolve(MOUNTED_BY_ALL).toFile().mkdirs());
  }

  private void mark(String name) {
    Path file = cluster.resolve(name).toAbsolutePath();
    if (Files.exists(file)) {
      return;
    }
    try {
      if (!Files.exists(file.getParent())) {
        PrivateFiles.make(Files.createDirectories(file.getParent()));
      }
      DurableFiles disk = new DurableFiles();
      disk.write(file, new byte[0]);
      disk.flushNames(file.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cannot write to " + file.getParent() + ": check its disk and permissions", e);
    }
  }
}
