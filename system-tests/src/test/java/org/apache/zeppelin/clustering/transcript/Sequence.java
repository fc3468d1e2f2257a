// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Chooses the steps for a seed. Pure.
 *
 * <p>It avoids operations with an intended difference: a user changes the path only of an own note,
 * and restores no revision of a former path.
 *
 * <p>The sequences use the sample interpreter, without permissions, personalised mode and the job
 * manager. No schedule fires. To add an {@code Operation}, choose it here, and execute it in {@code
 * Player}.
 */
final class Sequence {

  static final int SERVERS = 3;
  static final String ADMIN = "ann";

  /** Each user owns a note with the user's name, which all users may edit and run. */
  static final List<String> USERS = List.of(ADMIN, "bob", "eve");

  /** The note for paragraphs that prepare something or call another note. */
  static final String TOOLS = "tools";

  /** The note for isolated runs. */
  static final String JOB = "job";

  /** The seeds from 1 to this one have one {@link #theme} each. */
  static final int THEMES = 7;

  /** A theme recurs after so many seeds. The starts of its processes take most of the time. */
  private static final int PERIOD = 25;

  private static final int CHOICES = 6;
  private static final List<Operation> USUAL =
      List.of(
          Operation.EDIT,
          Operation.RUN,
          Operation.RUN,
          Operation.RUN_ALL,
          Operation.CALL,
          Operation.CALL,
          Operation.CLEAR,
          Operation.SCHEDULE,
          Operation.UNSCHEDULE,
          Operation.COMMIT,
          Operation.REVERT,
          Operation.RENAME,
          Operation.TRASH,
          Operation.READ_FILE);

  private final SplittableRandom random;
  private final List<Step> steps = new ArrayList<>();
  private final Set<String> committed = new HashSet<>();

  /** Two notes, so that most steps depend on earlier ones. */
  private final List<String> notes = new ArrayList<>(USERS);

  private Sequence(int seed) {
    this.random = new SplittableRandom(seed);
    notes.remove(random.nextInt(notes.size()));
  }

  static List<Step> of(int seed) {
    Sequence sequence = new Sequence(seed);
    sequence.choose(seed % PERIOD);
    return List.copyOf(sequence.steps);
  }

  private void choose(int theme) {
    usual();
    theme(theme, any(USERS), any(notes));
    usual();
    notes.forEach(note -> add(Operation.READ, any(USERS), note));
    // This comes last, because a plain Zeppelin loses the first note.
    if (theme == THEMES || random.nextInt(8) == 0) {
      notes.forEach(note -> add(Operation.TO_SCRATCH, note, note));
      add(Operation.TRASH, notes.get(0), notes.get(0));
      add(Operation.TRASH_SCRATCH, notes.get(1), notes.get(1));
    }
  }

  private void usual() {
    for (int i = 0; i < CHOICES; i++) {
      withPreparation(any(USUAL), any(USERS), any(notes));
    }
  }

  private void withPreparation(Operation operation, String user, String note) {
    switch (operation) {
      case COMMIT:
        add(Operation.EDIT, user, note);
        add(operation, user, note);
        committed.add(note);
        break;
      case REVERT:
        if (!committed.contains(note)) {
          withPreparation(Operation.COMMIT, user, note);
        }
        add(operation, user, note);
        break;
      case UNSCHEDULE:
        add(operation, note, note);
        break;
      case RENAME:
        add(operation, note, note);
        committed.remove(note);
        break;
      case TRASH:
        add(operation, note, note);
        add(Operation.RESTORE, note, note);
        break;
      case READ_FILE:
        add(Operation.WRITE_FILE, user, TOOLS);
        add(operation, user, TOOLS);
        break;
      default:
        add(operation, user, note);
    }
  }

  /** Adds steps that are slow, or that chance rarely puts in this order. */
  private void theme(int theme, String user, String note) {
    switch (theme) {
      case 1:
        callAfter(Operation.RELEASE, user, note);
        callAfter(Operation.DRAIN, user, note);
        break;
      case 2:
        add(Operation.ADD_INTERPRETER, ADMIN, TOOLS);
        add(Operation.WARM, user, TOOLS);
        add(Operation.INSTALL, user, TOOLS);
        add(Operation.USE_INTERPRETER, user, TOOLS);
        break;
      case 3:
        add(Operation.ADD_INTERPRETER, ADMIN, TOOLS);
        // The note gets two owners, of which at least one does not start the process.
        for (int server = 0; server < 2; server++) {
          append(Operation.RELEASE, ADMIN, TOOLS, server);
          append(Operation.REPLACE_JAR, user, TOOLS, server);
          add(Operation.USE_INTERPRETER, user, TOOLS);
        }
        break;
      case 4:
        for (String each : USERS) {
          withPreparation(Operation.READ_FILE, each, TOOLS);
          add(Operation.RUN_ISOLATED, user, JOB);
        }
        break;
      case 5:
        add(Operation.SCHEDULE, user, note);
        withPreparation(Operation.COMMIT, user, note);
        add(Operation.SCHEDULE, user, note);
        add(Operation.REVERT, user, note);
        break;
      case 6:
        callAfter(Operation.CRASH, user, note);
        break;
      default:
        break;
    }
  }

  private void callAfter(Operation disturbance, String user, String note) {
    add(Operation.RUN, user, note);
    append(disturbance, ADMIN, note, random.nextInt(SERVERS));
    add(Operation.CALL, user, note);
  }

  /** Adds a step, at times after a disturbance of its note. */
  private void add(Operation operation, String user, String note) {
    int chance = random.nextInt(80);
    if (chance < 5 && steps.stream().anyMatch(step -> step.note.equals(note))) {
      Operation disturbance = chance == 0 ? Operation.DRAIN : Operation.RELEASE;
      append(disturbance, ADMIN, note, random.nextInt(SERVERS));
    }
    append(operation, user, note, random.nextInt(SERVERS));
  }

  private void append(Operation operation, String user, String note, int server) {
    steps.add(new Step(steps.size() + 1, operation, user, note, server));
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
