// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.confinement.OpenFolders;
import org.apache.zeppelin.clustering.confinement.RealPath;

/**
 * Finds the programs, libraries and key files that the settings of administrators name, and lets a
 * process read them. Never pass what a {@code %conf} has set.
 */
public final class NamedPrograms {

  /** What a value names. The first kind whose pattern matches the name of the value counts. */
  private enum Kind {
    /** Folders with commands. */
    SEARCH("PATH"),
    /** A command, with or without its folder. */
    COMMAND("PYSPARK_(DRIVER_)?PYTHON|.*\\.python|zeppelin\\.R\\.cmd"),
    /** The folder of a program. It can have links to other places, and settings of its own. */
    HOME("(JAVA|SPARK|FLINK|HADOOP|HBASE|HIVE|YARN|SCALA|R)_(HOME|CONF_DIR)|hbase\\.home"),
    LIBRARY(
        "(LD_LIBRARY_|PYTHON|\\w+_CLASS)PATH(_OVERRIDES)?|LD_PRELOAD|PYTHONHOME|R_LIBS\\w*|SPARK_SUBMIT_OPTIONS"
            + "|spark\\.(jars|files|archives|submit\\.pyFiles|driver\\.extra(Class|Library)Path)"
            + "|flink\\.(execution|udf)\\.jars"),
    /** A file that is replaced when it is renewed, so the process needs its folder. */
    KEY(
        "KRB5_CONFIG|GOOGLE_APPLICATION_CREDENTIALS|.*\\.url"
            + "|(?i)(?!.*password).*(keytab|truststore|keystore|jceks\\.file).*");

    private final Pattern names;

    Kind(String names) {
      this.names = Pattern.compile(names);
    }
  }

  /** In a list, an option or a parameter of a URL. Ends before a wildcard or an alias. */
  private static final Pattern PATH =
      Pattern.compile(
          "(?:^|[\\s,=]|:(?!//)|(?:file|local):/*?|jceks://file)(/[^/\\s,:;&*#][^\\s,:;&*#]*)");

  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^[ \\t]*(?:export[ \\t]+)?([\\w.]+[ \\t=].*)");

  /** Spark takes HADOOP_CONF_DIR from here. Without that folder, it would write to local files. */
  private static final List<String> OWN_SETTINGS =
      List.of("spark-env.sh", "spark-defaults.conf", "hadoop-env.sh");

  /** Paragraphs call these by their names, and they are often links to an installation. */
  private static final List<String> USUAL = List.of("python", "python3", "java", "hadoop");

  /** The system's list of folders with libraries. */
  private static final Path LINKER = Path.of("/etc/ld.so.conf.d");

  private final OpenFolders folders;

  /** Each is a {@link Kind}, "=", and a path or command. */
  private final List<String> lines = new ArrayList<>();

  private NamedPrograms(OpenFolders folders) {
    this.folders = folders;
  }

  /** Returns what variables or properties name, as a text that has none of their secrets. */
  public static String lines(Map<String, String> values) {
    return values.entrySet().stream()
        .flatMap(value -> lines(value.getKey(), value.getValue().strip()))
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> lines(String name, String value) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.names.matcher(name).matches())
        .limit(1)
        .flatMap(
            kind ->
                (kind == Kind.COMMAND && value.matches("[\\w.+-]+")
                        ? Stream.of(value)
                        : PATH.matcher(value).results().map(path -> path.group(1)))
                    .map(target -> kind + "=" + target));
  }

  /**
   * @param lines of {@link #lines}
   * @param scripts whose variables count too
   */
  static void open(String lines, List<Path> scripts, OpenFolders folders) {
    NamedPrograms programs = new NamedPrograms(folders);
    programs.add(lines.lines());
    scripts.forEach(programs::read);
    Stream.concat(Stream.of(Path.of("/etc/ld.so.preload")), ServerFiles.entries(LINKER).stream())
        .flatMap(file -> ServerFiles.matches(file, Pattern.compile("(?m)^(/.*)")))
        .forEach(line -> programs.add(lines("LD_PRELOAD", line)));
    programs.add(USUAL.stream().map(name -> Kind.COMMAND + "=" + name));
    // The list grows while the settings of programs are read.
    for (int i = 0; i < programs.lines.size(); i++) {
      String[] line = programs.lines.get(i).split("=", 2);
      path(line[1]).forEach(path -> programs.open(Kind.valueOf(line[0]), path));
    }
  }

  private void add(Stream<String> more) {
    more.filter(line -> line.matches("(SEARCH|COMMAND|HOME|LIBRARY|KEY)=.+"))
        .filter(line -> !lines.contains(line))
        .forEachOrdered(lines::add);
  }

  private void open(Kind kind, Path path) {
    if (!path.isAbsolute()) {
      lines.stream()
          .filter(line -> line.startsWith(Kind.SEARCH + "="))
          .flatMap(line -> path(line.split("=", 2)[1]))
          .map(folder -> folder.resolve(path))
          .filter(Files::isRegularFile)
          .findFirst()
          .ifPresent(this::openCommand);
    } else if (kind == Kind.SEARCH || kind == Kind.COMMAND) {
      openCommand(path);
    } else if (kind == Kind.HOME) {
      openWithLinks(path, folders);
      settingsOf(path).forEach(this::read);
    } else if (kind == Kind.KEY) {
      openBeside(path, folders);
    } else {
      folders.offer(RealPath.of(path));
    }
  }

  /** The files with the settings of the program in this folder. They need not exist. */
  static Stream<Path> settingsOf(Path home) {
    return Stream.of(home, home.resolve("conf"))
        .flatMap(folder -> OWN_SETTINGS.stream().map(folder::resolve));
  }

  /** Adds what a script or a file of properties names, unless paragraphs can have written it. */
  private void read(Path file) {
    RealPath real = RealPath.of(file);
    if (folders.access(real.path()) != Access.READ_ONLY || folders.isRedirectable(real)) {
      return;
    }
    Map<String, String> variables = new HashMap<>(System.getenv());
    ServerFiles.matches(file, ASSIGNMENT)
        .map(line -> line.split("[ \\t=]+", 2))
        .forEachOrdered(
            pair -> {
              String value = expand(pair[1].replaceAll("\\s#.*|[\"']", ""), variables);
              variables.put(pair[0], value);
              add(lines(pair[0], value.strip()));
            });
  }

  /** Replaces $NAME, ${NAME} and ${NAME:-default} like a shell. An unknown one becomes "?". */
  static String expand(String text, Map<String, String> variables) {
    return Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)(?::?[-=]([^}]*))?})")
        .matcher(text)
        .replaceAll(
            use ->
                Matcher.quoteReplacement(
                    variables.getOrDefault(
                        use.group(use.group(1) == null ? 2 : 1),
                        use.group(3) == null ? "?" : use.group(3))));
  }

  /** Opens a folder, and the targets of the links in it. */
  public static void openWithLinks(Path folder, OpenFolders folders) {
    folders.offer(RealPath.of(folder));
    ServerFiles.links(folder).forEach(link -> folders.offer(RealPath.of(link)));
  }

  /** Opens the folder of a file, and that of its target if it is a link. */
  public static void openBeside(Path file, OpenFolders folders) {
    RealPath real = RealPath.of(file);
    if (Files.isDirectory(file)) {
      folders.offer(real);
    } else if (Files.exists(file) && !folders.isRedirectable(real)) {
      folders.offer(RealPath.of(file.getParent()));
      folders.offer(RealPath.of(real.path().getParent()));
    }
  }

  /** A program in {@code PREFIX/bin} has its libraries in {@code PREFIX/lib}. */
  private void openCommand(Path named) {
    RealPath real = RealPath.of(named);
    if (!Files.exists(named) || folders.isRedirectable(real)) {
      return;
    }
    for (Path path : List.of(named, real.path())) {
      Path bin = Files.isDirectory(path) ? path : path.getParent();
      if (Stream.of("lib", "libexec").anyMatch(lib -> Files.exists(bin.resolveSibling(lib)))) {
        folders.offer(RealPath.of(bin.resolveSibling("")));
      }
      folders.offer(RealPath.of(bin));
    }
    folders.offer(real);
  }

  private static Stream<Path> path(String text) {
    try {
      return Stream.of(Path.of(text));
    } catch (InvalidPathException notInThisLocale) {
      return Stream.empty();
    }
  }
}
