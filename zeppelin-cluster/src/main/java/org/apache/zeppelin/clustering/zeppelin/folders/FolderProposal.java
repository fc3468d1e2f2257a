// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.FormerPermissions;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.FolderList;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.confinement.ConfinedCommand;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.confinement.RealPath;
import org.apache.zeppelin.clustering.confinement.ServerPaths;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Proposes the home and the folders of paragraphs, from the files of this machine and the paths in
 * its notes and interpreter settings. Reads all notes, and changes nothing.
 */
public final class FolderProposal {

  /** What releases of Zeppelin and the module put into Zeppelin's folder, or into conf. */
  private static final Pattern OF_ZEPPELIN =
      Pattern.compile(
          "bin|lib|conf|interpreter(-list|\\.json)?|plugins|scripts|licenses|k8s|logs|run|webapps"
              + "|local-repo|helium(\\.json)?|recovery|cluster|LICENSE|NOTICE|README\\.md"
              + "|notebook(-authorization\\.json)?|credentials\\.json|shiro\\.ini|configuration\\.xsl"
              + "|log4j.*\\.properties2?|zeppelin-(web|env|site|cluster).*|.*\\.template"
              + "|.*\\.written-by-.*");

  private static final Pattern PROPERTY =
      Pattern.compile("\"name\": \"([^\"]+\",\\s*\"value\": \"[^\"]+)");

  private static final int CHUNK_CHARS = 1 << 20;
  private static final int DEPTH = 5;
  private static final int MOST_PATHS = 100_000;
  private static final int MOST_LISTED = 30;

  private final Config settings;
  private final ServerFiles files;

  public FolderProposal(Config settings, ServerFiles files) {
    this.settings = settings;
    this.files = files;
  }

  /**
   * Returns the steps that move the server's account out of a refused folder; none if it is not the
   * cause.
   */
  public List<String> remedy(Path refused, String user) {
    Path real = RealPath.of(refused).path();
    return unmovedAccount()
        .filter(home -> RealPath.of(home).path().startsWith(real))
        .map(home -> move(home, user))
        .orElse(List.of());
  }

  private List<String> move(Path old, String user) {
    List<String> lines = new ArrayList<>(moveOfAccount(old, user));
    List.of("PATH", "LD_LIBRARY_PATH").forEach(name -> searchPath(name, lines));
    lines.replaceAll(Words::printable);
    return lines;
  }

  private Optional<Path> unmovedAccount() {
    return files.account().filter(home -> !home.equals(Path.of(AccountMove.NEW_HOME)));
  }

  /**
   * Returns lines for an administrator.
   *
   * @param user the name of the server's account
   */
  public List<String> lines(String user) throws IOException {
    Set<Path> named = namedPaths();
    ServerPaths moved = files.pathsAfterMove();
    boolean hasMoved = !files.account().equals(unmovedAccount());
    Optional<Path> used =
        hasMoved ? usualHome(user) : unmovedAccount().filter(home -> isUsed(home, named));
    Optional<Path> home =
        used.filter(it -> moved.conflict(RealPath.of(it).path(), Access.WRITABLE).isEmpty());
    ServerPaths server = home.isPresent() ? moved : files.paths();
    Set<Path> folders = new TreeSet<>();
    Set<Path> stranded = new TreeSet<>();
    Stream.concat(
            Stream.of(files.installation(), files.conf())
                .flatMap(FolderProposal::ofUsers)
                .filter(entry -> !OF_ZEPPELIN.matcher(entry.getFileName().toString()).matches()),
            used.filter(it -> home.isEmpty() && !it.equals(files.installation())).stream()
                .flatMap(FolderProposal::ofUsers))
        .filter(path -> !isOfServer(moved, path))
        .forEach(stranded::add);
    OpenFolders programs =
        new ParagraphFolders(settings, files)
            .open(ParagraphFolders.Need.NONE, programsOfInterpreters());
    for (Path path : named) {
      if (!programs.reaches(path)
          && Stream.of(home, settings.get(Settings.WORKING_DIR))
              .flatMap(Optional::stream)
              .noneMatch(path::startsWith)) {
        topFolder(path, server).ifPresent(folders::add);
      }
    }
    folders.removeIf(folder -> Exposures.backupsIn(List.of(folder)).contains(folder));
    stranded.removeIf(path -> folders.stream().anyMatch(path::startsWith));

    List<String> lines = new ArrayList<>();
    home.filter(any -> !hasMoved).ifPresent(old -> lines.addAll(move(old, user)));
    List<Path> opened = new ArrayList<>(folders);
    home.ifPresent(opened::add);
    for (Path backup : Exposures.backupsIn(opened)) {
      lines.add(
          "Each paragraph could read the backup in " + backup + ". Move it, or close its folder.");
    }
    used.filter(any -> home.isEmpty())
        .flatMap(old -> moved.conflict(RealPath.of(old).path(), Access.WRITABLE))
        .ifPresent(
            why -> lines.add(used.get() + " cannot be the home of paragraphs. It " + why + "."));
    lines.add(
        "From the files and notes of this machine, these options for init or install.sh follow:");
    String value = hasMoved && home.isEmpty() ? "THE_FORMER_HOME_OF_" + user : text(home.stream());
    lines.add("  --set " + Settings.INTERPRETER_HOME + "=" + value);
    lines.add("  --set " + Settings.INTERPRETER_FOLDERS + "=" + text(folders.stream()));
    lines.add(
        "Add the folders whose paths your notes compute. Relative paths lead to the home of"
            + " paragraphs, or to the shared folder. If you have started Zeppelin in another"
            + " directory, move its files there.");
    if (!stranded.isEmpty()) {
      lines.add(
          "Paragraphs cannot reach these files. Move those that they need to an open folder:");
      stranded.stream().limit(MOST_LISTED).forEach(path -> lines.add("  " + path));
      if (stranded.size() > MOST_LISTED) {
        lines.add("  and " + (stranded.size() - MOST_LISTED) + " more in the same folders");
      }
    }
    lines.replaceAll(Words::printable);
    return lines;
  }

  /** Nothing records the home that an account has left. */
  private static Optional<Path> usualHome(String user) {
    try {
      Path home = Path.of("/home", user);
      return Files.getOwner(home).getName().equals(user) ? Optional.of(home) : Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  private static List<String> moveOfAccount(Path old, String user) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Leave the files in "
            + old
            + ", and give the account another home. Stop Zeppelin and all other programs of the"
            + " account, and run as root:");
    AccountMove.commands(old, user).forEach(command -> lines.add("  " + command));
    lines.add("Each paragraph can then read " + old + ", so move passwords out of it.");
    lines.add(
        "Programs that ignore the variable HOME, such as ssh and sqlite3, no longer find their"
            + " settings there.");
    return lines;
  }

  private void searchPath(String variable, List<String> lines) {
    List<Path> entries = files.searchedInAccount(variable);
    if (!entries.isEmpty()) {
      String value = entries.stream().map(Path::toString).collect(Collectors.joining(":"));
      lines.add(
          "The server must not run programs from there. Remove them from its "
              + variable
              + ", and give them to paragraphs with this line in conf/zeppelin-env.sh:");
      lines.add(
          String.format(
              "  [[ -z $%s ]] || export %s=%s:$%2$s", ConfinedCommand.MARK, variable, value));
    }
  }

  /** The programs in Zeppelin's file of interpreter settings need no folder. */
  private String programsOfInterpreters() {
    return ServerFiles.matches(files.conf().resolve("interpreter.json"), PROPERTY)
        .map(property -> property.split("\",\\s*\"value\": \"", 2))
        .map(pair -> NamedPrograms.lines(Map.of(pair[0], pair[1])))
        .collect(Collectors.joining("\n"));
  }

  /** True if it has files of users or packages of Python, or if notes name a path in it. */
  private static boolean isUsed(Path home, Set<Path> named) {
    return ofUsers(home).findAny().isPresent()
        || named.stream().anyMatch(path -> path.startsWith(home));
  }

  /** Of the hidden entries, only the packages of pip count. */
  private static Stream<Path> ofUsers(Path folder) {
    return Stream.concat(
        ServerFiles.entries(folder).stream()
            .filter(entry -> !entry.getFileName().toString().matches("\\..*|paragraphs")),
        Stream.of(folder.resolve(".local/lib")).filter(Files::exists));
  }

  private static boolean isOfServer(ServerPaths server, Path path) {
    return server.contained(RealPath.of(path).path(), Access.WRITABLE).isPresent();
  }

  /**
   * The highest folder that can be opened. A program cannot remove an open folder, so that must not
   * be a data set which the account could remove until now.
   */
  private static Optional<Path> topFolder(Path path, ServerPaths server) {
    for (int depth = 1; depth <= path.getNameCount(); depth++) {
      Path folder = path.getRoot().resolve(path.subpath(0, depth));
      if (!Files.isDirectory(folder) || folder.toString().matches("/(var/)?run|/boot")) {
        break;
      }
      if (server.conflict(RealPath.of(folder).path(), Access.WRITABLE).isEmpty()) {
        return Optional.of(folder).filter(FolderProposal::isPermanent);
      }
    }
    return Optional.empty();
  }

  private static boolean isPermanent(Path folder) {
    try {
      return Files.getAttribute(folder.getParent(), "unix:uid").equals(0);
    } catch (IOException e) {
      return false;
    }
  }

  private Set<Path> namedPaths() throws IOException {
    List<Path> topFolders = ServerFiles.entries(Path.of("/"));
    Set<Path> named = new TreeSet<>();
    List<Path> sources = new ArrayList<>();
    settings.get(Settings.NOTES_COPY_DIR).ifPresent(sources::add);
    sources.add(files.conf().resolve("interpreter.json"));
    files.notebook().ifPresent(sources::add);
    // Such as spark.local.dir.
    sources.add(files.conf().resolve("zeppelin-env.sh"));
    ServerFiles.inVariables(List.of("SPARK_HOME", "SPARK_CONF_DIR"))
        .flatMap(NamedPrograms::settingsOf)
        .forEach(sources::add);
    for (Path source : sources) {
      Path top = RealPath.of(source).path();
      try (Stream<Path> all = Files.exists(source) ? Files.walk(top) : Stream.empty()) {
        for (Path file : all.filter(FolderProposal::hasText).collect(Collectors.toList())) {
          // The tutorials have paths of their authors' machines.
          if (!FormerPermissions.isExample("/" + top.relativize(file))) {
            read(file, topFolders, named);
          }
        }
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
    return named;
  }

  private static boolean hasText(Path file) {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && !file.toString().contains("/.git/");
  }

  private static void read(Path file, List<Path> topFolders, Set<Path> named) throws IOException {
    CharBuffer chunk = CharBuffer.allocate((int) Math.min(CHUNK_CHARS, Files.size(file) + 1));
    try (BufferedReader text =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      while (named.size() < MOST_PATHS && text.read(chunk.clear()) > 0) {
        // JSON has escapes for line feeds, and Zeppelin's also for ' and =.
        String plain = chunk.flip().toString().replaceAll("\\\\(u00..|[nt])|jdbc:\\w+:", " ");
        ClosedPaths.in(plain, topFolders)
            .map(
                path ->
                    path.getRoot().resolve(path.subpath(0, Math.min(DEPTH, path.getNameCount()))))
            .forEach(named::add);
      }
    }
  }

  private static String text(Stream<Path> folders) {
    String text = folders.map(Path::toString).collect(Collectors.joining(","));
    return text.isEmpty() ? FolderList.NONE : text;
  }
}
