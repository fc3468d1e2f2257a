// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.HomeWaits;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WaitListener;
import org.apache.zeppelin.clustering.jobs.JobRunner;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Note;

/** Applies {@link HomeWaits} to the job of the calling thread. Thread-safe. */
@TouchesZeppelin("keep code that nobody watches on the machine with its files")
public final class UnwatchedJobs {

  private final InterpreterCluster cluster;
  private final CurrentParagraph paragraph;
  private final InterpreterProcessProvider.Neighbours neighbours;

  public UnwatchedJobs(
      InterpreterCluster cluster,
      CurrentParagraph paragraph,
      InterpreterProcessProvider.Neighbours neighbours) {
    this.cluster = cluster;
    this.paragraph = paragraph;
    this.neighbours = neighbours;
  }

  /**
   * Call this before each attempt. Blocks until the job can have its process, and otherwise forbids
   * the job. A continued job does not wait, because its record names one process.
   *
   * @param interpreter is asked again during the wait, in which its setting can change
   * @param usedEpoch see {@link HomeWaits#begin}
   */
  public void awaitHome(
      Supplier<Optional<Interpreter>> interpreter, long usedEpoch, BooleanSupplier givesUp) {
    CurrentParagraph.Attempt attempt = paragraph.attempt().orElseThrow();
    JobRunner job = attempt.job;
    Note note = paragraph.note().orElseThrow();
    String user = Optional.ofNullable(job.record().user()).orElse("");
    HomeWaits.Wait wait =
        attempt.home.orElseGet(
            () ->
                cluster
                    .homeWaits()
                    .begin(() -> interpreter.get().flatMap(it -> of(it, note, user)), usedEpoch));
    attempt.home = Optional.of(wait);
    if (job.life().isContinued()) {
      wait.refusal().ifPresent(reason -> forbid(job, reason));
      return;
    }
    CurrentParagraph.Notice notice = paragraph.notice();
    WaitListener reasons =
        reason -> {
          job.stepAside();
          notice.show(reason);
        };
    try {
      wait.await(WaitListener.of(reasons, givesUp));
    } catch (IOException e) {
      forbid(job, e);
    } finally {
      job.resume();
      notice.remove();
    }
  }

  private static void forbid(JobRunner job, IOException reason) {
    job.life().forbid(job.life().obstacle().orElse(reason.getMessage()));
  }

  private Optional<GroupRequest> of(Interpreter interpreter, Note note, String user) {
    ManagedInterpreterGroup group = (ManagedInterpreterGroup) interpreter.getInterpreterGroup();
    InterpreterSetting setting = group.getInterpreterSetting();
    String id = group.getId();
    Properties properties = setting.getJavaProperties();
    cluster
        .processes()
        .running(id)
        .map(RunningProcess::propertiesOf)
        .or(() -> cluster.conf().isKnown(id) ? cluster.conf().ofGroup(id) : Optional.empty())
        .ifPresent(changes -> PropertyDiffs.apply(changes, properties));
    return request(setting, properties, id, user, note.getId(), neighbours.of(note, user, group));
  }

  /**
   * Describes a process for the rule of homes.
   *
   * @param properties include the changes by {@code %conf}, which can move it to YARN or back
   * @param neighbours see {@link SettingScopes#of}
   * @return empty if the process cannot have files on the machine of a server
   */
  public static Optional<GroupRequest> request(
      InterpreterSetting setting,
      Properties properties,
      String group,
      String user,
      String noteId,
      Map<String, String> neighbours) {
    Map<String, String> strings = InterpreterProcessProvider.strings(properties);
    if (!LaunchDirectory.isNeeded(setting, strings)) {
      return Optional.empty();
    }
    return Optional.of(
        new GroupRequest(
                group,
                setting.getId(),
                setting.getName(),
                user,
                noteId,
                strings,
                InterpreterProcessProvider.labels(properties))
            .within(SettingScopes.of(setting, group, user, noteId, neighbours)));
  }
}
