// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.Variables;
import org.apache.zeppelin.clustering.metadata.records.RunState;

/**
 * Records in a {@link RunState} where its steps leave their variables, and finds the lost ones. It
 * has no clock, thread or socket. Not thread safe.
 *
 * <p>Variables are lost if the group has another epoch, or if {@code process-end/part/} records the
 * end of the session or of its Python. {@code %md} and {@code %angular} have nothing to lose, and
 * neither has {@code %sh} while it keeps its machine. A step that has succeeded is checked once
 * more, because Python can be replaced while the job waits in its process. All Python interpreters
 * of a session count as one.
 */
final class RunVariables {
  private final RunState state;

  /** The groups and parts that the present step has added. It has nothing to lose there. */
  private final Set<String> added = new HashSet<>();

  RunVariables(RunState state) {
    this.state = state;
  }

  /** Call this once for each step, whose job can make several attempts. */
  void stepEnded() {
    added.clear();
    state.needed.clear();
  }

  /**
   * Notes where the step leaves its variables.
   *
   * @param index of the log; what has ended up to there had no variables of this step
   */
  void uses(Variables variables, long index) {
    RunningProcess process = variables.process();
    String group = process.interpreterGroupId();
    if (state.epochs.put(group, process.epoch()) == null) {
      added.add(group);
    }
    state.managers.put(group, process.managerSession());
    state.hosts.put(group, process.hostOfFiles().orElse(""));
    for (String part : variables.parts()) {
      if (!state.parts.containsKey(part) || added.contains(part)) {
        state.parts.put(part, index);
        added.add(part);
      } else {
        state.needed.put(part, group);
      }
    }
  }

  /** The error for the user if a step would not find there what earlier steps have left. */
  Optional<String> loss(Variables variables, ProcessEnds ends, Predicate<String> sessionOpen) {
    return lossOfProcess(variables, ends, sessionOpen)
        .or(() -> lossOfPart(variables, ends))
        .map(cause -> lost(variables.process().interpreterGroupId(), cause));
  }

  /** The same for the sent paragraph. Python can be replaced while its job waits in the process. */
  Optional<String> lossOfSent(ProcessEnds ends) {
    return state.needed.keySet().stream()
        .flatMap(
            part ->
                ends
                    .endOfPart(part, state.parts.get(part))
                    .map(cause -> lost(state.needed.get(part), cause))
                    .stream())
        .findFirst();
  }

  private static String lost(String group, String cause) {
    return "The run was lost: "
        + group
        + " no longer has the variables of earlier paragraphs. "
        + cause
        + " Run the note again.";
  }

  private Optional<String> lossOfProcess(
      Variables variables, ProcessEnds ends, Predicate<String> sessionOpen) {
    String group = variables.process().interpreterGroupId();
    long previous = state.epochs.getOrDefault(group, variables.process().epoch());
    if (previous == variables.process().epoch()
        || added.contains(group)
        || variables.isDisplayOnly()) {
      return Optional.empty();
    }
    boolean withServer = !sessionOpen.test(state.managers.get(group));
    // A shell leaves only files. Its process can end by Zeppelin's own timeout during a long step.
    if (variables.areNone()
        && !withServer
        && variables
            .process()
            .hostOfFiles()
            .filter(host -> host.equals(state.hosts.get(group)))
            .isPresent()) {
      return Optional.empty();
    }
    String guess = withServer ? "ended with its server." : "exited, or was killed or restarted.";
    return Optional.of(ends.endOfPrevious(variables, previous).orElse("Its process has " + guess));
  }

  private Optional<String> lossOfPart(Variables variables, ProcessEnds ends) {
    return variables.parts().stream()
        .filter(part -> state.parts.containsKey(part) && !added.contains(part))
        .flatMap(part -> ends.endOfPart(part, state.parts.get(part)).stream())
        .findFirst();
  }
}
