// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises the files with this server's secrets, passwords and notes. They stay out of launches:
 * Zeppelin's YARN launcher uploads all of {@code conf}, and every user of a node can read the
 * upload. Thread-safe.
 */
public final class WithheldFiles {

  private static final Logger LOGGER = LoggerFactory.getLogger(WithheldFiles.class);

  /**
   * With their copies, also those that a restore has moved aside. A process gets its configuration
   * from its server, without the secrets.
   */
  private static final Predicate<String> OF_SERVER =
      Pattern.compile(
              "^(zeppelin-cluster\\.options|zeppelin-site\\.xml|shiro.*\\.ini"
                  + "|interpreter\\.json|credentials\\.json|notebook-authorization\\.json|"
                  + Pattern.quote(NoteFiles.ASIDE)
                  + ")")
          .asPredicate();

  private final List<Path> secrets;

  /**
   * @param secrets the private files and folders that settings name
   */
  WithheldFiles(List<Path> secrets) {
    this.secrets = List.copyOf(secrets);
  }

  /** True for the name of one of Zeppelin's own files with passwords or rights. */
  static boolean isOfServer(Path file) {
    return OF_SERVER.test(String.valueOf(file.getFileName()));
  }

  /** True if the file or folder must stay on this machine, under whichever path it is reached. */
  public boolean contains(Path file) {
    boolean withheld =
        isOfServer(file)
            || secrets.stream().anyMatch(secret -> isSame(file, secret) || isCopy(file, secret))
            || (Files.isSymbolicLink(file) && leadsToSecret(file));
    if (withheld) {
      LOGGER.info("File not uploaded with an interpreter process file={}", file);
    }
    return withheld;
  }

  /** A process can put a link among its libraries, which a later launch uploads. */
  private boolean leadsToSecret(Path link) {
    Path target = RealPath.of(link).path();
    return isOfServer(target)
        || secrets.stream().anyMatch(secret -> target.startsWith(RealPath.of(secret).path()));
  }

  /** Such as {@code secret.old} or {@code secret~} beside {@code secret}. */
  private static boolean isCopy(Path file, Path secret) {
    return String.valueOf(file.getFileName())
            .matches(Pattern.quote(String.valueOf(secret.getFileName())) + "\\p{Punct}.*")
        && isSame(file.resolveSibling("."), secret.resolveSibling("."));
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      // What does not exist, or is hidden from the server, cannot be uploaded.
      return false;
    }
  }
}
