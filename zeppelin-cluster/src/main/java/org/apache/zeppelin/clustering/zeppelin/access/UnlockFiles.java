// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.install.OriginalFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What an administrator has put into {@code before-cluster} to unlock notes. The files count once,
 * so they never apply to a note that is locked later. Immutable.
 */
public final class UnlockFiles {

  private static final Logger LOGGER = LoggerFactory.getLogger(UnlockFiles.class);
  private static final String USED = ".used";

  /** Exists from the first start with a release that renames the files. */
  private static final String COUNTS_ONCE = ".unlocks-once";

  private final Map<String, Permission> entries;
  private final boolean makePublic;

  private UnlockFiles(Map<String, Permission> entries, boolean makePublic) {
    this.entries = entries;
    this.makePublic = makePublic;
  }

  /**
   * Reads the files, and renames them. A crash before their use leaves the notes locked.
   *
   * @return empty if there are none
   * @throws IOException also if the file of permissions is damaged; nothing is renamed then
   */
  public static Optional<UnlockFiles> take(OriginalFiles directory) throws IOException {
    Path unlock = directory.file(FormerPermissions.UNLOCK);
    Path makePublic = directory.file(FormerPermissions.MAKE_PUBLIC);
    if (!Files.exists(directory.file(COUNTS_ONCE))) {
      // Release 0.4.0 has left the file in place, so it can be of any age.
      if (Files.exists(makePublic)) {
        markUsed(makePublic);
        LOGGER.warn(
            "File of an earlier start ignored, create it again if needed file={}", makePublic);
      }
      new DurableFiles().replace(directory.file(COUNTS_ONCE), new byte[0]);
    }
    List<Path> present =
        Stream.of(makePublic, unlock).filter(Files::exists).collect(Collectors.toList());
    Map<String, Permission> entries = present.contains(unlock) ? read(unlock) : Map.of();
    for (Path file : present) {
      markUsed(file);
    }
    return present.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnlockFiles(entries, present.contains(makePublic)));
  }

  private static void markUsed(Path file) throws IOException {
    new DurableFiles().move(file, file.resolveSibling(file.getFileName() + USED));
  }

  /** Reads a copy of Zeppelin's file of permissions. Returns its entries by note id. */
  public static Map<String, Permission> read(Path file) throws IOException {
    try {
      return ZeppelinPermissions.withStoredIds(ZeppelinPermissions.parse(file));
    } catch (RuntimeException e) {
      throw new IOException(
          file + " changes no note, because it is no copy of " + FormerPermissions.FILE, e);
    }
  }

  /** Returns the first entry for these ids of a locked note; empty if it stays locked. */
  public Optional<Permission> of(List<String> noteIds) {
    return noteIds.stream()
        .map(entries::get)
        .filter(entry -> entry != null && entry.lock().isEmpty())
        .findFirst()
        .or(() -> Optional.of(Permission.PUBLIC).filter(any -> makePublic));
  }
}
