// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.confinement.ServerPaths;

/**
 * The rule for the files of a confined process: the system and the programs that settings name, and
 * for an interpreter with local files also the home and the named folders. The paths of the server
 * are resolved only once, so a later start touches no mount of theirs. Thread-safe.
 */
public final class ParagraphFolders {

  /** Which folders of users a process needs. */
  public enum Need {
    /** As for %md. */
    NONE,
    /** The home and the named folders. */
    LOCAL,
    /** Also the shared folder, if there is one. */
    ALL
  }

  /** Says which setting names a folder that cannot be opened, and why. */
  public static final class RefusedFolder extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Path folder;

    private RefusedFolder(Path folder, Setting<?> setting, String why) {
      super(
          "The folder " + folder + " (" + setting + ") cannot be opened for paragraphs. It " + why);
      this.folder = folder;
    }

    public Path folder() {
      return folder;
    }
  }

  private static final String DEFAULT_HOME = "paragraphs/home";

  private final Config settings;
  private final ServerFiles files;
  private final Supplier<ServerPaths> server;

  public ParagraphFolders(Config settings, ServerFiles files) {
    this.settings = settings;
    this.files = files;
    this.server = Suppliers.memoize(files::paths);
  }

  public ServerFiles files() {
    return files;
  }

  /** Empty unless an administrator has chosen one. */
  public Optional<Path> namedHome() {
    return settings.get(Settings.INTERPRETER_HOME).folders().keySet().stream().findFirst();
  }

  /** By default in the home of the account, because Zeppelin searches its own at each start. */
  public Path home() {
    return namedHome()
        .orElseGet(
            () ->
                files
                    .account()
                    .filter(Files::isWritable)
                    .orElseGet(() -> settings.get(Settings.DIR).toAbsolutePath().getParent())
                    .resolve(DEFAULT_HOME));
  }

  /** Returns the home, which is created if it is the default one. */
  public Path createHome() throws IOException {
    Path home = home();
    try {
      return namedHome().isPresent() ? home : Files.createDirectories(home);
    } catch (IOException e) {
      throw new IOException(
          "Cannot create the home of paragraphs ("
              + e
              + "). Name a folder in "
              + Settings.INTERPRETER_HOME,
          e);
    }
  }

  /**
   * Lists the folders of a process, except for those that are its own. Changes no file.
   *
   * @param programs the {@link NamedPrograms#lines} of the interpreter's setting
   * @throws IOException if a folder cannot be opened, with a message for administrators
   */
  public OpenFolders open(Need need, String programs) throws IOException {
    OpenFolders open = new OpenFolders(server.get());
    if (need != Need.NONE) {
      openHome(open);
      Optional<Path> shared = settings.get(Settings.WORKING_DIR).filter(any -> need == Need.ALL);
      if (shared.isPresent()) {
        openNamed(open, shared.get(), Access.WRITABLE, Settings.WORKING_DIR);
      }
      for (Access access : List.of(Access.WRITABLE, Access.READ_ONLY)) {
        for (Map.Entry<Path, Boolean> folder : named().entrySet()) {
          if (folder.getValue() == (access == Access.WRITABLE)) {
            openNamed(open, folder.getKey(), access, Settings.INTERPRETER_FOLDERS);
          }
        }
      }
    }
    openZeppelin(open);
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
    NamedPrograms.open(programs + "\n" + NamedPrograms.lines(variables), files.scripts(), open);
    return open;
  }

  private void openHome(OpenFolders open) throws IOException {
    Path home = home();
    if (namedHome().isPresent()) {
      if (!Files.isDirectory(home)) {
        throw new RefusedFolder(home, Settings.INTERPRETER_HOME, "is missing");
      }
      openNamed(open, home, Access.WRITABLE, Settings.INTERPRETER_HOME);
      return;
    }
    Optional<String> conflict =
        Files.isSymbolicLink(home)
            ? Optional.of("is a link")
            : server.get().contained(RealPath.of(home).path(), Access.WRITABLE);
    if (conflict.isPresent()) {
      throw new RefusedFolder(home, Settings.INTERPRETER_HOME, conflict.get());
    }
    open.grant(home, Access.WRITABLE);
  }

  private static void openNamed(OpenFolders open, Path folder, Access access, Setting<?> setting)
      throws IOException {
    try {
      open.open(folder, access);
    } catch (IOException e) {
      throw new RefusedFolder(folder, setting, e.getMessage());
    }
  }

  /** What Zeppelin's start script reads. Its files in conf are read only at the start. */
  private void openZeppelin(OpenFolders open) {
    Stream.of("bin", "interpreter")
        .forEach(name -> NamedPrograms.openWithLinks(files.installation().resolve(name), open));
    open.offer(RealPath.of(files.installation().resolve("lib")));
    Stream.concat(
            files.scripts().stream(),
            ServerFiles.entries(files.conf()).stream()
                .filter(file -> file.getFileName().toString().matches("log4j.*\\.properties")))
        .forEach(file -> open.grant(file, Access.READ_ONLY));
    files.keytab().ifPresent(keytab -> NamedPrograms.openBeside(keytab, open));
  }

  /** Whether each of the named folders is writable. */
  public Map<Path, Boolean> named() {
    return settings.get(Settings.INTERPRETER_FOLDERS).folders();
  }

  /** The folders of users, as the settings name them. */
  Stream<Path> ofUsers() {
    return Stream.of(
            Stream.of(home()),
            settings.get(Settings.WORKING_DIR).stream(),
            named().keySet().stream())
        .flatMap(folders -> folders);
  }

  /**
   * Says why a folder cannot be given to paragraphs, such as "contains /opt/zeppelin, which ...".
   *
   * @param real a path without links
   * @param confined false if paragraphs can change the server's programs anyway
   */
  public Optional<String> conflict(Path real, boolean confined) {
    return server.get().conflict(real, confined ? Access.WRITABLE : Access.READ_ONLY);
  }

  /**
   * Refuses a place for private data that paragraphs can read. Returns it without links, which they
   * could change meanwhile.
   *
   * @throws IllegalArgumentException with a message for administrators
   */
  public Path requireClosed(Path target) {
    Path real = RealPath.of(target).path();
    boolean readable;
    try {
      readable = open(Need.NONE, "").access(real) != Access.CLOSED;
    } catch (IOException noProcessStarts) {
      // An administrator can mend that, and the data would still be there.
      readable = OpenFolders.isOfSystem(real);
    }
    if (readable || ofUsers().anyMatch(folder -> real.startsWith(RealPath.of(folder).path()))) {
      throw new IllegalArgumentException(
          "Nothing was written, because each paragraph could read the notes and credentials in "
              + target
              + ". Name a directory outside of /tmp, the system and the folders of paragraphs,"
              + " such as /backup/zeppelin");
    }
    return real;
  }
}
