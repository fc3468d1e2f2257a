// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.idle.LocalIdle;
import org.apache.zeppelin.clustering.interpreters.Supervisor;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at Zeppelin's settings, queues and processes for the checks of idle processes. */
@TouchesZeppelin("know whether a process is idle")
public final class ZeppelinIdle implements LocalIdle {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinIdle.class);
  private static final String CANNOT_TELL = "the process cannot tell its jobs";

  private final InterpreterSettingManager settings;
  private final ZeppelinGroups groups;
  private final ZeppelinProcesses processes;

  public ZeppelinIdle(
      InterpreterSettingManager settings, ZeppelinGroups groups, ZeppelinProcesses processes) {
    this.settings = settings;
    this.groups = groups;
    this.processes = processes;
  }

  /** The group in which Zeppelin would run the paragraph; null if it would report an error. */
  public static String groupOf(Paragraph paragraph) {
    try {
      return paragraph.getBindedInterpreter().getInterpreterGroup().getId();
    } catch (InterpreterNotFoundException | RuntimeException e) {
      LOGGER.debug("Paragraph has no interpreter paragraph={}", paragraph.getId(), e);
      return null;
    }
  }

  @Override
  public Map<String, String> properties(String settingId) {
    InterpreterSetting setting = settings.get(settingId);
    return setting == null
        ? Map.of()
        : InterpreterProcessProvider.strings(setting.getJavaProperties());
  }

  @Override
  public boolean hasJobs(String interpreterGroupId) {
    return groups.hasJobs(interpreterGroupId);
  }

  @Override
  public void forget(ProcessRef process) {
    groups.forget(process.getInterpreterGroupId(), process.getEpoch(), "its process is idle");
  }

  @Override
  public boolean hasVariables(ProcessEntry process) {
    return Supervisor.hasVariables(process);
  }

  @Override
  public Optional<String> backgroundWork(ProcessEntry process, boolean cautious) {
    if (!hasVariables(process)) {
      return Optional.empty();
    }
    Set<String> names = new HashSet<>(classes(process));
    Optional.ofNullable(settings.get(process.getSettingId()))
        .ifPresent(setting -> names.add(setting.getGroup()));
    String kind = String.join(" ", names).toLowerCase(Locale.ROOT);
    boolean usuallyHasDriver = kind.contains("spark") || kind.contains("python");
    Optional<String> work =
        cautious && kind.contains("livy")
            ? Optional.of("Livy does not tell its jobs")
            : processes
                .backgroundWork(process)
                .or(() -> Optional.of(cautious && usuallyHasDriver ? CANNOT_TELL : ""))
                .filter(answer -> !answer.isEmpty())
                .map(Words::printable);
    work.ifPresent(
        what ->
            LOGGER.info(
                "Process counts as used group={}: {}", process.getInterpreterGroupId(), what));
    return work;
  }

  private static Set<String> classes(ProcessEntry process) {
    return process.isSetSessions()
        ? process.getSessions().values().stream().flatMap(Set::stream).collect(Collectors.toSet())
        : Set.of();
  }
}
