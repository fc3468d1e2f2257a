// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.effects;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what has run with what users have asked for and were told, for the simulator, chaos and
 * the trial of effects. Has no clock or file.
 */
public final class EffectRules {
  /** A broken guarantee. */
  public enum Defect {
    NOBODY_STARTED_IT,
    OTHER_TEXT,
    OTHER_USER,
    OTHER_FORM_VALUE,
    OTHER_CONFIGURATION,
    RAN_TWICE,
    RAN_AFTER_ITS_CANCEL,
    OUT_OF_ORDER,
    DROPPED_WITHOUT_A_WORD,
    SUCCEEDED_WITHOUT_ITS_END,
    FAILED_WITHOUT_A_CAUSE,
    RECORDED_TWICE,
    UNTRUE_OUTCOME
  }

  private final List<Effect> journal;

  /** The positions in the journal, by kind and subject. */
  private final Map<String, List<Integer>> positions = new HashMap<>();

  private final Map<Defect, List<String>> found = new TreeMap<>();

  private EffectRules(List<Effect> journal) {
    this.journal = journal;
    for (int i = 0; i < journal.size(); i++) {
      positions
          .computeIfAbsent(
              journal.get(i).kind + " " + journal.get(i).subject, any -> new ArrayList<>())
          .add(i);
    }
  }

  /** Returns each case of each defect, with the actions, effects and faults around it. */
  public static Map<Defect, List<String>> check(List<Batch> batches, List<Effect> journal) {
    EffectRules rules = new EffectRules(journal);
    Set<String> asked = new HashSet<>();
    for (Batch batch : batches) {
      batch.jobs.forEach(job -> asked.add(job.id));
      rules.defectsOf(batch).forEach(defect -> rules.add(defect, rules.describe(batch)));
    }
    journal.stream()
        .filter(effect -> effect.isOfCode() && !asked.contains(effect.subject))
        .forEach(effect -> rules.add(Defect.NOBODY_STARTED_IT, effect.toString()));
    return rules.found;
  }

  private void add(Defect defect, String description) {
    found.computeIfAbsent(defect, any -> new ArrayList<>()).add(description);
  }

  private List<Integer> at(String kind, String subject) {
    return positions.getOrDefault(kind + " " + subject, List.of());
  }

  /** A line that is missing counts as later than all others. */
  private int first(String kind, String subject) {
    return at(kind, subject).stream().findFirst().orElse(journal.size());
  }

  private Set<Defect> defectsOf(Batch batch) {
    Set<Defect> defects = defectsOfRecords(batch);
    int earliest = 0;
    for (Batch.Job job : batch.jobs) {
      List<Integer> starts = at("start", job.id);
      List<Integer> ends = at("end", job.id);
      if (starts.size() > 1 || ends.size() > 1) {
        defects.add(Defect.RAN_TWICE);
      }
      Stream.concat(starts.stream(), ends.stream())
          .forEach(i -> defects.addAll(differences(batch.inputs, journal.get(i).inputs)));

      if (first("start", job.id) < earliest || first("end", job.id) < first("start", job.id)) {
        defects.add(Defect.OUT_OF_ORDER);
      }
      if (batch.order == Batch.Order.STEPS) {
        earliest = first("end", job.id);
      } else if (batch.order == Batch.Order.QUEUE && !starts.isEmpty()) {
        earliest = starts.get(0);
      }
      defectOfVerdict(job, batch).ifPresent(defects::add);
    }
    return defects;
  }

  private Set<Defect> defectsOfRecords(Batch batch) {
    Set<Defect> defects = EnumSet.noneOf(Defect.class);
    if (batch.outcomes.size() > 1) {
      defects.add(Defect.RECORDED_TWICE);
    }
    for (String outcome : batch.outcomes) {
      if (outcome.equals("succeeded") != batch.allDone
          || (outcome.equals("cancelled") && !batch.mayBeCancelled)) {
        defects.add(Defect.UNTRUE_OUTCOME);
      } else if (outcome.matches("skipped|missed") && !mayFail(batch)) {
        defects.add(Defect.FAILED_WITHOUT_A_CAUSE);
      }
    }
    return defects;
  }

  private Optional<Defect> defectOfVerdict(Batch.Job job, Batch batch) {
    Optional<Effect> start = at("start", job.id).stream().findFirst().map(journal::get);
    boolean ended = first("end", job.id) < first("settled", batch.id);
    switch (job.verdict) {
      case NONE:
        return Optional.of(Defect.DROPPED_WITHOUT_A_WORD);
      case SUCCEEDED:
        return unless(ended, Defect.SUCCEEDED_WITHOUT_ITS_END);
      case FAILED:
        return unless(mayFail(batch), Defect.FAILED_WITHOUT_A_CAUSE);
      case OVERWRITTEN:
        return unless(ended || mayFail(batch), Defect.DROPPED_WITHOUT_A_WORD);
      case REFUSED:
        return unless(
            mayFail(batch) || !faulty("asked", "settled", batch).isEmpty(),
            Defect.FAILED_WITHOUT_A_CAUSE);
      case WITHDRAWN:
        return unless(start.isEmpty(), Defect.NOBODY_STARTED_IT);
      case CANCELLED:
        return unless(start.isEmpty(), Defect.RAN_AFTER_ITS_CANCEL);
      case CANCELLED_IN_PROCESS:
        return unless(
            start.isEmpty() || faulty("cancels", "cancelled", batch).contains(start.get().machine),
            Defect.RAN_AFTER_ITS_CANCEL);
      case STOPPED:
        // A shell can outlive its interpreter process.
        return unless(at("end", job.id).isEmpty() || mayFail(batch), Defect.RAN_AFTER_ITS_CANCEL);
      default:
        return Optional.empty();
    }
  }

  private static Optional<Defect> unless(boolean holds, Defect defect) {
    return holds ? Optional.empty() : Optional.of(defect);
  }

  private boolean mayFail(Batch batch) {
    return batch.mayFail || !batch.jobs.stream().allMatch(job -> lived(job.interpreter, batch));
  }

  private static List<Defect> differences(String expected, String found) {
    List<Defect> byWord =
        List.of(
            Defect.OTHER_TEXT,
            Defect.OTHER_USER,
            Defect.OTHER_FORM_VALUE,
            Defect.OTHER_CONFIGURATION);
    String[] right = expected.split(" ", -1);
    String[] words = Arrays.copyOf(found.split(" ", right.length), right.length);
    return IntStream.range(0, right.length)
        .filter(i -> !right[i].equals(words[i]))
        .mapToObj(byWord::get)
        .collect(Collectors.toList());
  }

  /** Whether the machine of the interpreter's last effect before the batch stayed up throughout. */
  private boolean lived(String interpreter, Batch batch) {
    Set<String> down = new HashSet<>();
    int asked = first("asked", batch.id);
    int settled = first("settled", batch.id);
    String machine = "";
    boolean lives = true;
    for (int i = 0; i < settled; i++) {
      Effect effect = journal.get(i);
      if (effect.kind.equals("down")) {
        down.add(effect.subject);
      } else if (effect.kind.equals("up")) {
        down.remove(effect.subject);
      } else if (i < asked && effect.interpreter.equals(interpreter)) {
        machine = effect.machine;
        lives = true;
      }
      lives &= !down.contains(machine);
    }
    return lives;
  }

  /** The machines that have a fault at some moment between two lines of the batch. */
  private Set<String> faulty(String from, String to, Batch batch) {
    Set<String> machines = new HashSet<>();
    for (int i = 0; i < first(to, batch.id); i++) {
      Effect effect = journal.get(i);
      if (effect.kind.matches("down|away")) {
        machines.add(effect.subject);
      } else if (effect.isOfFault() && i < first(from, batch.id)) {
        machines.remove(effect.subject);
      }
    }
    return machines;
  }

  private String describe(Batch batch) {
    List<String> lines = new ArrayList<>(List.of(batch.jobs + ", expected: " + batch.inputs));
    lines.addAll(batch.story);
    int asked = first("asked", batch.id);
    int settled = first("settled", batch.id);
    int lastFault =
        IntStream.range(0, asked).filter(i -> journal.get(i).isOfFault()).max().orElse(0);
    for (int i = 0; i < journal.size(); i++) {
      Effect effect = journal.get(i);
      if (effect.isOfFault()
          ? i >= lastFault && i < settled
          : (effect.subject + ".").startsWith(batch.id + ".")) {
        lines.add(effect.toString());
      }
    }
    return String.join("\n    ", lines);
  }
}
