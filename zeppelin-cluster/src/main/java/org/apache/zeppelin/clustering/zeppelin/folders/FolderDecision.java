// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NewSiteEntry;
import org.apache.zeppelin.clustering.migration.LinkedHomes;

/**
 * Keeps a site from losing sight of its files: a closed folder looks empty to a program. So a site
 * whose notes are older than the confinement starts no confined process until an administrator has
 * chosen the folders. A <b>new site</b> had at most Zeppelin's tutorials then. Thread-safe.
 */
public final class FolderDecision {

  public static final String UNDECIDED =
      "This site has notes from before its paragraphs were kept to open folders. Their files could"
          + " be out of reach, so no confined interpreter starts until an administrator has set "
          + Settings.INTERPRETER_HOME
          + " and "
          + Settings.INTERPRETER_FOLDERS
          + " on all servers, if only to none";

  /** A copy of {@link Schema#NEW_SITE}, for the programs that cannot read the metadata. */
  private static final String NEW_SITE = "new-site";

  /** Paragraphs can create such folders themselves, so they are checked only until they pass. */
  private static final String LINKED_HOMES_CHECKED = "linked-homes-checked";

  private final Config settings;
  private final ParagraphFolders folders;
  private final Path data;

  public FolderDecision(Config settings, ParagraphFolders folders) {
    this.settings = settings;
    this.folders = folders;
    this.data = settings.get(Settings.DIR);
  }

  private boolean isMade() {
    return settings.get(Settings.INTERPRETER_HOME).isDecided()
        && settings.get(Settings.INTERPRETER_FOLDERS).isDecided();
  }

  /**
   * For doctor and install.sh.
   *
   * @param remote whether Zeppelin's notes are in a storage that only a server can list
   */
  public boolean isMissing(boolean remote) throws IOException {
    if (isMade() || Files.exists(data.resolve(NEW_SITE))) {
      return false;
    }
    return remote || Files.exists(data.resolve("member")) || folders.files().hasOwnNotes();
  }

  /**
   * Call this before each start of a confined process.
   *
   * @throws IOException if none may start, with a message for users and administrators
   */
  public void require(Metadata metadata) throws IOException {
    if (!isMade() && !isNew(metadata.local(), metadata.serverId())) {
      throw new IOException(
          UNDECIDED
              + ". 'zeppelin-cluster doctor' proposes values on the server that had the notes");
    }
    synchronized (this) {
      if (!Files.exists(data.resolve(LINKED_HOMES_CHECKED))) {
        List<String> left = filesOfLinkedHomes();
        if (!left.isEmpty()) {
          throw new IOException(String.join(". ", left));
        }
        linkedHomes().removeLinks(folders.home());
        mark(LINKED_HOMES_CHECKED);
      }
    }
  }

  /** Notes count if they are older than the end of the import, or than the server's session. */
  static boolean isNew(MetadataView view, String serverId) {
    if (view.has(Schema.NEW_SITE)) {
      return true;
    }
    Optional<Long> imported =
        view.row(Schema.NOTE_STORE)
            .filter(store -> new ImportOrder(store).isComplete())
            .map(Row::version);
    Optional<Long> session = view.row(Schema.SERVERS, serverId).map(Row::epoch);
    return imported.isPresent()
        && session.isPresent()
        && view.rows(Schema.PATHS).stream()
            .filter(note -> note.epoch() <= Math.max(imported.get(), session.get()))
            .allMatch(note -> FormerPermissions.isExample(note.value().getPath()));
  }

  /**
   * Records a new site, so that it gets no question when it has notes.
   *
   * @return false if it is too early for that
   */
  public boolean record(Metadata metadata) throws IOException {
    MetadataView view = metadata.local();
    if (!view.has(Schema.SERVERS, metadata.serverId())
        || view.row(Schema.NOTE_STORE).filter(it -> new ImportOrder(it).isComplete()).isEmpty()) {
      return false;
    }
    if (isMade() || !isNew(view, metadata.serverId())) {
      return true;
    }
    if (!view.has(Schema.NEW_SITE)) {
      if (!view.supports(Schema.NEW_SITE)) {
        return false;
      }
      Blocking.await(metadata.commit(List.of(Schema.NEW_SITE.put(new NewSiteEntry()))));
    }
    mark(NEW_SITE);
    return true;
  }

  /** Sentences about the files that release 0.6.0 has kept where paragraphs no longer look. */
  public List<String> filesOfLinkedHomes() throws IOException {
    return Files.exists(data.resolve(LINKED_HOMES_CHECKED))
        ? List.of()
        : linkedHomes().filesLeft(folders.home(), folders.named().keySet());
  }

  /** See {@link LinkedHomes#removeUnusedLinks}. */
  public boolean removeUnusedLinks() throws IOException {
    return linkedHomes().removeUnusedLinks();
  }

  private LinkedHomes linkedHomes() {
    ServerFiles files = folders.files();
    List<Path> parents =
        Stream.of(files.account(), folders.namedHome(), Optional.of(data.resolve("..")))
            .flatMap(Optional::stream)
            .collect(Collectors.toList());
    List<Path> origins = new ArrayList<>(parents);
    origins.add(files.installation());
    origins.add(ServerFiles.startedIn().orElse(Path.of("")));
    return new LinkedHomes(parents, origins);
  }

  private void mark(String name) throws IOException {
    if (!Files.exists(data.resolve(name))) {
      new DurableFiles().replace(data.resolve(name), new byte[0]);
    }
  }
}
