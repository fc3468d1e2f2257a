// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what has run with what users have asked for and were told. Has no clock or file. */
final class EffectRules {
  enum Defect {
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
    FAILED_ALTHOUGH_ITS_PROCESS_LIVED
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
  static Map<Defect, List<String>> check(List<Batch> batches, List<Effect> journal) {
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
    Set<Defect> defects = new HashSet<>();
    int earliest = 0;
    for (Batch.Job job : batch.jobs) {
      List<Integer> starts = at("start", job.id);
      List<Integer> ends = at("end", job.id);
      if (starts.size() > 1 || ends.size() > 1) {
        defects.add(Defect.RAN_TWICE);
      }
      Stream.concat(starts.stream(), ends.stream())
          .forEach(i -> defects.addAll(differences(batch.inputs, journal.get(i).inputs)));

      if (first("start", job.id) < earliest) {
        defects.add(Defect.OUT_OF_ORDER);
      }
      if (batch.order == Batch.Order.STEPS) {
        earliest = first("end", job.id);
      } else if (batch.order == Batch.Order.QUEUE && !starts.isEmpty()) {
        earliest = starts.get(0);
      }
      if (job.verdict == Batch.Verdict.NONE) {
        defects.add(Defect.DROPPED_WITHOUT_A_WORD);
      } else if (job.verdict == Batch.Verdict.WITHDRAWN && !starts.isEmpty()) {
        defects.add(Defect.NOBODY_STARTED_IT);
      } else if (job.verdict == Batch.Verdict.CANCELLED
          && !starts.stream().allMatch(i -> wasUnplugged(journal.get(i).machine, batch))) {
        defects.add(Defect.RAN_AFTER_ITS_CANCEL);
      } else if (job.verdict == Batch.Verdict.SUCCEEDED
          && first("end", job.id) >= first("settled", batch.id)) {
        defects.add(Defect.SUCCEEDED_WITHOUT_ITS_END);
      } else if (job.verdict == Batch.Verdict.FAILED
          && !batch.mayFail
          && batch.jobs.stream().allMatch(each -> lived(each.interpreter, batch))) {
        defects.add(Defect.FAILED_ALTHOUGH_ITS_PROCESS_LIVED);
      }
    }
    return defects;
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

  private boolean wasUnplugged(String machine, Batch batch) {
    boolean unplugged = false;
    for (int i = 0; i < first("settled", batch.id); i++) {
      Effect effect = journal.get(i);
      if (effect.isUnplugging(machine)) {
        unplugged = effect.kind.equals("away") || i > first("asked", batch.id);
      }
    }
    return unplugged;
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
