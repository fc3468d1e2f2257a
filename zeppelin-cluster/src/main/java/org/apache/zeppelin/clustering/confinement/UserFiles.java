// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Gives paragraphs a home and a working directory. Those of the server are frozen: a new
 * .bash_profile or class file there would run as the server. A process gets substitutes instead,
 * with links to the files that the originals have. Immutable.
 */
public final class UserFiles {

  /** Has the options for the JVM of a process, in case zeppelin-env.sh replaces its others. */
  static final String JAVA_OPTIONS = "ZEPPELIN_CLUSTER_PROCESS_OPTS";

  /** What Zeppelin's scripts execute, or a JVM loads, from a directory on the class path. */
  private static final Pattern OF_ZEPPELIN =
      Pattern.compile(
          "bin|lib|conf|interpreter|plugins|scripts|licenses|LICENSE|NOTICE|README\\.md|run|webapps"
              + "|local-repo|helium|k8s|zeppelin.*|META-INF|org|com|io|net|javax?|jakarta"
              + "|.*\\.(jar|JAR|war|class|properties|env)|.*-(site|default)\\.xml");

  /** Directories in the home from which a login, systemd or Git runs programs. */
  private static final Pattern OF_ACCOUNT =
      Pattern.compile(
          "(\\.local/)?bin|\\.(bashrc|profile)\\.d|\\.local/share/(systemd|bash-completion)"
              + "|\\.config/(systemd|environment\\.d|autostart|fish|j?git)");

  /** Directories in the home that contain both such directories and files of paragraphs. */
  private static final Set<String> MIXED = Set.of(".local", ".local/share", ".config");

  private final Path directory;
  private final Path home;
  private final Path working;

  /**
   * @param directory contains the substitutes
   * @param home of the server's account
   * @param working directory of the server
   */
  public UserFiles(Path directory, Path home, Path working) {
    this.directory = FileRules.real(directory);
    this.home = FileRules.real(home);
    this.working = FileRules.real(working);
  }

  /** Lets a process change only the data in a directory from which the server loads code. */
  public static void protectCode(FileRules rules, Path directory) {
    rules.freeze(directory, UserFiles::isOfZeppelin);
  }

  /** Lets a process change nothing that a login to the account executes. */
  public static void protectAccount(FileRules rules, Path account) {
    Path home = FileRules.real(account);
    if (Files.isWritable(home)) {
      rules.freeze(home, entry -> isOfAccount(home, entry) || isStartFile(home, entry));
      MIXED.stream()
          .sorted()
          .forEach(name -> rules.freeze(home.resolve(name), entry -> isOfAccount(home, entry)));
    }
  }

  private static boolean isOfZeppelin(Path entry) {
    return OF_ZEPPELIN.matcher(entry.getFileName().toString()).matches();
  }

  private static boolean isOfAccount(Path home, Path entry) {
    return OF_ACCOUNT.matcher(home.relativize(entry).toString()).matches();
  }

  private static boolean isStartFile(Path home, Path entry) {
    return home.relativize(entry).toString().startsWith(".") && !Files.isDirectory(entry);
  }

  /**
   * Adds its directory to the rules, and returns the working directory of the process.
   *
   * @param links receives the arguments for the script of {@link ConfinedCommand}
   */
  Path prepare(
      Mechanism mechanism, FileRules rules, Map<String, String> variables, List<String> links)
      throws IOException {
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new IOException(
          "Cannot create the directory for the files of paragraphs ("
              + e
              + "). Start the server with a HOME that it can write",
          e);
    }
    rules.allow(directory);
    String options = "";
    Path ownHome = directory.resolve("home");
    if (!mechanism.permitsNewFiles(rules, home)) {
      link(rules, home, ownHome, links);
      // An interpreter's property can name another home.
      variables.compute(
          "HOME",
          (name, given) ->
              given == null || FileRules.real(Path.of(given)).equals(home)
                  ? ownHome.toString()
                  : given);
      options += " -Duser.home=" + ownHome;
    }
    if (!mechanism.permitsNewFiles(rules, FileRules.real(Path.of("/tmp")))) {
      Path temporary = directory.resolve("tmp");
      links.addAll(List.of(".", temporary.toString()));
      variables.put("TMPDIR", temporary.toString());
      options += " -Djava.io.tmpdir=" + temporary;
    }
    addJavaOptions(variables, options);
    if (mechanism.permitsNewFiles(rules, working)) {
      return working;
    }
    if (working.equals(home)) {
      return ownHome;
    }
    Path ownWorking = directory.resolve("work");
    link(rules, working, ownWorking, links);
    return ownWorking;
  }

  /** Spark sends the options of the process to a driver on another machine, but not its own. */
  private static void addJavaOptions(Map<String, String> variables, String options) {
    variables.merge("SPARK_SUBMIT_OPTS", options, String::concat);
    if (!variables.containsKey("ZEPPELIN_SPARK_CONF")) {
      variables.merge("ZEPPELIN_INTP_JAVA_OPTS", options, String::concat);
      variables.put(JAVA_OPTIONS, options);
    }
  }

  private void link(FileRules rules, Path original, Path substitute, List<String> links) {
    links.addAll(List.of(".", substitute.toString()));
    if (original.getParent() == null) {
      return;
    }
    for (Path entry : FileRules.entries(original)) {
      Path link = substitute.resolve(entry.getFileName());
      boolean code = rules.access(entry) == Access.READ_ONLY && isOfZeppelin(entry);
      if (MIXED.contains(home.relativize(entry).toString())) {
        link(rules, entry, link, links);
      } else if (!code
          && !isOfAccount(home, entry)
          && !rules.hides(entry)
          && !directory.startsWith(FileRules.real(entry))) {
        links.addAll(List.of(entry.toString(), link.toString()));
      }
    }
  }
}
