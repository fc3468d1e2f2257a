// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps Zeppelin's search index, which has the texts of all notes, out of /tmp. */
@TouchesZeppelin("keep the search index from paragraphs")
public final class SearchIndex {

  /** Zeppelin's default. */
  static final Path SHARED = Path.of("/tmp/zeppelin-index");

  private static final Logger LOGGER = LoggerFactory.getLogger(SearchIndex.class);

  private SearchIndex() {}

  /**
   * Chooses a place in the cluster's directory, unless the site has chosen one. Deletes the index
   * that this account has left in /tmp, as a reboot would.
   */
  public static void leaveTmp(ZeppelinConfiguration zeppelin, Path data) {
    if (!SHARED.toString().equals(zeppelin.getZeppelinSearchIndexPath())) {
      return;
    }
    System.setProperty(
        ConfVars.ZEPPELIN_SEARCH_INDEX_PATH.getVarName(),
        data.resolve("search-index").toAbsolutePath().toString());
    try {
      if (Files.isDirectory(SHARED, LinkOption.NOFOLLOW_LINKS)
          && Files.getOwner(SHARED).getName().equals(System.getProperty("user.name"))) {
        MoreFiles.deleteRecursively(SHARED);
      }
    } catch (IOException e) {
      LOGGER.warn("Former search index not deleted, paragraphs can read it path={}", SHARED, e);
    }
  }
}
