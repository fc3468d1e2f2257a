// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.interpreters.LaunchedProcess;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.login.UserMarks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds interpreter processes of this machine, and their groups, by the command line with which
 * Zeppelin starts them: {@code RemoteInterpreterServer eventHost eventPort interpreterGroupId
 * portRange}.
 */
public final class ProcessIdentity {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessIdentity.class);

  /** Environment variable of each process that a server launches. Its value is the server's id. */
  public static final String LAUNCHED_BY = "ZEPPELIN_CLUSTER_LAUNCHED_BY";

  private static final String MAIN_CLASS =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer";

  private static final int ARGUMENTS = 4;

  private ProcessIdentity() {}

  /** Pids of the group's processes, whichever server has launched them. */
  public static Set<Long> all(String interpreterGroupId) {
    return ProcessHandle.allProcesses()
        .filter(handle -> isOf(handle, interpreterGroupId))
        .map(ProcessHandle::pid)
        .collect(Collectors.toSet());
  }

  /** Pids of the group's processes that report to the given event port of this host. */
  public static Set<Long> all(String interpreterGroupId, int eventPort) {
    return handles(interpreterGroupId, eventPort)
        .map(ProcessHandle::pid)
        .collect(Collectors.toSet());
  }

  /**
   * The group's process that reports to the given event port of this host; empty when none is
   * visible.
   *
   * @param older pids to ignore, of earlier processes that may still be ending
   */
  static Optional<ProcessHandle> find(String interpreterGroupId, int eventPort, Set<Long> older) {
    return handles(interpreterGroupId, eventPort)
        .filter(handle -> !older.contains(handle.pid()))
        .findFirst();
  }

  private static Stream<ProcessHandle> handles(String interpreterGroupId, int eventPort) {
    Optional<String> port = Optional.of(String.valueOf(eventPort));
    return ProcessHandle.allProcesses()
        .filter(handle -> isOf(handle, interpreterGroupId))
        .filter(handle -> argument(commandLine(handle), 1).equals(port));
  }

  private static boolean isOf(ProcessHandle handle, String interpreterGroupId) {
    return group(commandLine(handle)).equals(Optional.of(interpreterGroupId));
  }

  /**
   * Running interpreter processes that this server launched, according to their environment. Empty
   * if the operating system does not show the environment of processes.
   */
  static List<LaunchedProcess> launchedBy(String serverId) {
    String mark = LAUNCHED_BY + "=" + serverId;
    List<LaunchedProcess> launched = new ArrayList<>();
    ProcessHandle.allProcesses()
        .forEach(
            handle ->
                group(commandLine(handle))
                    .filter(group -> texts(handle, "environ").contains(mark))
                    .ifPresent(group -> launched.add(new LaunchedProcess(handle.pid(), group))));
    return launched;
  }

  /**
   * The programs with one of these {@link UserMarks} that come from a launch of this server. Those
   * of other accounts are not visible.
   */
  static List<ProcessHandle> marked(String serverId, Set<String> marks) {
    return ProcessHandle.allProcesses()
        .filter(handle -> !handle.equals(ProcessHandle.current()))
        .filter(
            handle -> {
              List<String> environment = texts(handle, "environ");
              return environment.contains(LAUNCHED_BY + "=" + serverId)
                  && marks.stream()
                      .anyMatch(mark -> environment.contains(UserMarks.VARIABLE + "=" + mark));
            })
        .collect(Collectors.toList());
  }

  /**
   * True when the pid belongs to a process of the group, or when its command line cannot be read.
   */
  static boolean mayBe(long pid, String interpreterGroupId) {
    Optional<ProcessHandle> handle = ProcessHandle.of(pid);
    if (handle.isEmpty()) {
      return false;
    }
    List<String> command = commandLine(handle.get());
    return command.isEmpty() || group(command).equals(Optional.of(interpreterGroupId));
  }

  /** The process with this pid, if its command line proves that it is one of the group. */
  static Optional<ProcessHandle> of(long pid, String interpreterGroupId) {
    return ProcessHandle.of(pid).filter(handle -> isOf(handle, interpreterGroupId));
  }

  /**
   * Returns the rest of the first argument of the process that begins with the prefix; empty if
   * there is none, or if the command line cannot be read.
   */
  static Optional<String> option(long pid, String prefix) {
    return ProcessHandle.of(pid).map(ProcessIdentity::commandLine).stream()
        .flatMap(List::stream)
        .filter(argument -> argument.startsWith(prefix))
        .map(argument -> argument.substring(prefix.length()))
        .findFirst();
  }

  /**
   * True when this JVM launched the process, directly or through scripts. False for processes that
   * an interpreter process started. The command line proves nothing, because code in an interpreter
   * process can start a process with any command line.
   *
   * @param impersonates true when a service of the operating system can be the parent, as with ssh
   */
  public static boolean launchedHere(long pid, boolean impersonates) {
    Optional<ProcessHandle> ancestor = ProcessHandle.of(pid).flatMap(ProcessHandle::parent);
    while (ancestor.isPresent()) {
      if (ancestor.get().pid() == ProcessHandle.current().pid()) {
        return true;
      }
      if (isInterpreter(commandLine(ancestor.get()))) {
        return false;
      }
      ancestor = ancestor.get().parent();
    }
    return impersonates;
  }

  /**
   * False for a command such as sudo, whose arguments contain the whole command line of the
   * process.
   */
  private static boolean isInterpreter(List<String> command) {
    return command.contains(MAIN_CLASS) && command.get(0).endsWith("java");
  }

  /** The client that submits a process has the name of that process in its place. */
  private static Optional<String> group(List<String> command) {
    return argument(command, 2).map(LaunchMark::groupOf);
  }

  /**
   * Returns an argument of the main class. These arguments are the last ones of the command line:
   * spark-submit inserts its own options before them.
   */
  static Optional<String> argument(List<String> command, int index) {
    int main = command.indexOf(MAIN_CLASS);
    int at = Math.max(main + 1, command.size() - ARGUMENTS) + index;
    return main < 0 || at >= command.size() ? Optional.empty() : Optional.of(command.get(at));
  }

  /** Reads /proc if it exists, because the JDK truncates a command line with a long class path. */
  private static List<String> commandLine(ProcessHandle handle) {
    return Files.exists(Path.of("/proc", String.valueOf(handle.pid()), "cmdline"))
        ? texts(handle, "cmdline")
        : handle.info().arguments().map(Arrays::asList).orElse(List.of());
  }

  /** Reads a file of /proc whose texts end with a zero. */
  private static List<String> texts(ProcessHandle handle, String name) {
    Path file = Path.of("/proc", String.valueOf(handle.pid()), name);
    try {
      String all = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return all.isEmpty() ? List.of() : Arrays.asList(all.split("\0"));
    } catch (IOException e) {
      LOGGER.debug("File of a process not readable file={}", file, e);
      return List.of();
    }
  }
}
