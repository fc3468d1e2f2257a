// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.ServerIds;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.migration.OldFormats;

/**
 * Checks whether a server can start from its storage directory without losing metadata.
 *
 * <p>Ratis formats an empty directory even if it is told to recover. The server has then lost its
 * votes and the entries that it acknowledged. If it votes again, committed metadata can be lost.
 * The file {@code member} is written when the server has run, and distinguishes an emptied
 * directory from a new one. It also contains the format of the metadata, so that an older release
 * does not start with them.
 */
final class StorageDirectory {

  static final String MARKER = "member";
  private static final String JOINING = "joining";

  /** Has this server's id as the members spell it, until the file {@code member} has it. */
  private static final String SPELLING = "spelling";

  /** Prefix of a {@link Format}. */
  private static final String FORMAT = "format=";

  private static final Pattern FORMAT_LINE =
      Pattern.compile(FORMAT + "(\\d+) \\(zeppelin-cluster (.*) or later\\)");

  private static final Pattern SERVER_LINE = Pattern.compile("(?m)^server=(.*)$");

  private final Path home;
  private final Path group;
  private final List<String> identity;
  private final int understood;
  private final DurableFiles disk;
  private final RaftFiles raftFiles;
  private Format format = OldFormats.UNNAMED;

  StorageDirectory(Config settings, RaftGroupId groupId, DurableFiles disk) {
    this.disk = disk;
    home = settings.get(Settings.DIR).toAbsolutePath().normalize();
    group = raftDir().resolve(groupId.getUuid().toString());
    raftFiles = new RaftFiles(logDir(), disk);
    identity =
        List.of(
            "cluster=" + settings.get(Settings.NAME), "server=" + settings.get(Settings.SERVER));
    understood = settings.get(Format.ACCEPTED);
  }

  /** The format in the file {@code member}; empty if there is no such file. */
  static OptionalInt storedFormat(Path home) {
    Path marker = home.resolve(MARKER);
    if (!Files.exists(marker)) {
      return OptionalInt.empty();
    }
    try {
      Matcher line = FORMAT_LINE.matcher(Files.readString(marker));
      return OptionalInt.of(
          line.find() ? Integer.parseInt(line.group(1)) : OldFormats.UNNAMED.number());
    } catch (IOException e) {
      throw new MetadataException(
          "Cannot read the file " + marker + ": " + e + ". Check its disk and permissions.", e);
    }
  }

  /** Returns the content of the file {@code member} for a server with another address. */
  static byte[] renamed(Path marker, String server) throws IOException {
    return SERVER_LINE
        .matcher(Files.readString(marker))
        .replaceFirst(Matcher.quoteReplacement("server=" + server))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** The server that has run in the directory, according to the file {@code member}. */
  static Optional<String> storedServer(Path home) throws IOException {
    Path marker = home.resolve(MARKER);
    Matcher line = SERVER_LINE.matcher(Files.exists(marker) ? Files.readString(marker) : "");
    return line.find() ? Optional.of(line.group(1)) : Optional.empty();
  }

  /** See {@link MetadataServer#ownId}. */
  String ownId(String id) {
    try {
      Path spelling = home.resolve(SPELLING);
      Optional<String> stored =
          Files.exists(spelling)
              ? Optional.of(Files.readString(spelling))
              : storedServer(home).filter(any -> hasLog());
      return stored.filter(former -> ServerIds.same(former, id)).orElse(id);
    } catch (IOException e) {
      throw new MetadataException("Cannot read the directory " + home + ": " + e, e);
    }
  }

  /** The next start uses this spelling of the server's id. */
  void respell(String id) {
    try {
      makeHome();
      disk.replace(home.resolve(SPELLING), id.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new MetadataException("Cannot write the file " + home.resolve(SPELLING) + ": " + e, e);
    }
  }

  /** The directory of Ratis's groups. */
  Path raftDir() {
    return home.resolve("raft");
  }

  /** The directory in which Ratis keeps the log. */
  Path logDir() {
    return group.resolve("current");
  }

  /** True if Ratis has run in this directory. */
  boolean isFormatted() {
    return Files.exists(logDir().resolve("raft-meta"));
  }

  /** True if there is a file of the log or a snapshot. */
  boolean hasLog() {
    return has(logDir(), "log_") || has(group.resolve("sm"), "snapshot.");
  }

  private static boolean has(Path directory, String prefix) {
    String[] names = directory.toFile().list((folder, name) -> name.startsWith(prefix));
    return names != null && names.length > 0;
  }

  RaftFiles files() {
    return raftFiles;
  }

  /**
   * Checks the content of the directory.
   *
   * @throws MetadataException if a start could lose metadata; the message names the directory and
   *     what to do
   */
  synchronized RaftStorage.StartupOption startupOption() {
    try {
      makeHome();
      Files.createDirectories(raftDir());
      PrivateFiles.make(raftDir());
      boolean formatted = isFormatted();
      if (Files.exists(home.resolve(MARKER))) {
        if (!checkIdentity()) {
          writeMarker(format);
        }
        if (!formatted) {
          throw new MetadataException(
              "The metadata of this server is gone from "
                  + group
                  + ": restore it from a backup. Or, while a majority of the other servers runs and"
                  + " the old metadata is lost for good, move aside "
                  + home
                  + " to start without metadata.");
        }
      }
      if (!formatted && Files.exists(group)) {
        removeAbandoned();
      }
      return formatted ? RaftStorage.StartupOption.RECOVER : RaftStorage.StartupOption.FORMAT;
    } catch (IOException e) {
      throw new MetadataException(
          "The metadata directory "
              + home
              + " cannot be used: "
              + e
              + ". Make it a directory that this server can write to.",
          e);
    }
  }

  /**
   * The permissions of an existing directory are not changed, because it can contain other files.
   */
  private void makeHome() throws IOException {
    if (!Files.exists(home)) {
      Files.createDirectories(home);
      PrivateFiles.make(home);
    }
    // Also if it exists: an installation or an interrupted start can have created it.
    disk.flushPath(home);
  }

  /** Records that this server waits for the leader of an existing cluster, also after a restart. */
  void markJoining() {
    try {
      makeHome();
      if (!joining()) {
        PrivateFiles.make(Files.createFile(home.resolve(JOINING)));
        disk.flushNames(home);
      }
    } catch (IOException e) {
      throw new MetadataException("Cannot create the file " + home.resolve(JOINING) + ": " + e, e);
    }
  }

  /** True if {@link #markJoining} was called, in this run or an earlier one. */
  boolean joining() {
    return Files.exists(home.resolve(JOINING));
  }

  /** From this call on, the server does not start if the directory has been emptied. */
  synchronized void markUsed() {
    try {
      // Includes the files that Ratis has created.
      PrivateFiles.make(raftDir());
    } catch (IOException e) {
      throw new MetadataException("Cannot set the permissions in " + raftDir() + ": " + e, e);
    }
    if (!Files.exists(home.resolve(MARKER))) {
      try {
        disk.flushNames(group);
        disk.flushNames(raftDir());
      } catch (IOException e) {
        throw new MetadataException("Cannot write " + raftDir() + " to disk: " + e, e);
      }
      writeMarker(format);
    }
  }

  /**
   * From this call on, only a release that understands the format can start with this directory.
   */
  synchronized void markFormat(Format agreed) {
    if (agreed.number() > format.number()) {
      writeMarker(agreed);
      format = agreed;
    }
  }

  private void writeMarker(Format marked) {
    Path marker = home.resolve(MARKER);
    try {
      Path unfinished = home.resolve(MARKER + ".unfinished");
      String text = String.join("\n", identity) + "\n";
      if (OldFormats.isNamed(marked)) {
        text += FORMAT + marked + "\n";
      }
      disk.write(unfinished, text.getBytes(StandardCharsets.UTF_8));
      PrivateFiles.make(unfinished);
      disk.move(unfinished, marker);
      Files.deleteIfExists(home.resolve(SPELLING));
    } catch (IOException e) {
      throw new MetadataException("Cannot write the file " + marker + ": " + e, e);
    }
  }

  /**
   * Changes no file.
   *
   * @return false if the file {@code member} has this server's id in another spelling
   * @throws MetadataException if the data are those of another server, or of a newer release
   */
  synchronized boolean checkIdentity() throws IOException {
    List<String> found = Files.readAllLines(home.resolve(MARKER), StandardCharsets.UTF_8);
    if (found.size() > identity.size()) {
      Matcher line = FORMAT_LINE.matcher(found.get(identity.size()));
      if (line.matches()) {
        found = found.subList(0, identity.size());
        format = new Format(Integer.parseInt(line.group(1)), line.group(2));
      }
    }
    if (found.size() != identity.size()
        || !found.get(0).equals(identity.get(0))
        || !ServerIds.same(
            found.get(1).replace("server=", ""), identity.get(1).replace("server=", ""))) {
      throw new MetadataException(
          "The metadata directory "
              + home
              + " belongs to "
              + String.join(", ", found)
              + ", but this server is "
              + String.join(", ", identity)
              + ": set another zeppelin.cluster.dir, or correct zeppelin.cluster.addr"
              + " and zeppelin.cluster.name.");
    }
    format.require(understood);
    return found.equals(identity);
  }

  /**
   * Deletes the files of a first start that was interrupted before anything was voted or written.
   */
  private void removeAbandoned() throws IOException {
    List<Path> files;
    try (Stream<Path> walk = Files.walk(group)) {
      files = walk.sorted(Comparator.reverseOrder()).collect(Collectors.toList());
    }
    for (Path file : files) {
      String name = file.getFileName().toString();
      boolean harmless =
          Files.isDirectory(file) || name.equals("in_use.lock") || name.endsWith(".tmp");
      if (!harmless) {
        throw new MetadataException(
            "The metadata in "
                + group
                + " is incomplete: current/raft-meta is missing, but there is "
                + file
                + ". Restore the directory from a backup.");
      }
    }
    for (Path file : files) {
      Files.delete(file);
    }
  }
}
