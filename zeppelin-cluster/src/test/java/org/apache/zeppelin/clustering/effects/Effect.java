// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.effects;

import java.time.Instant;
import java.util.List;

/**
 * A line of the journal, to which paragraphs and the test append. Each begins with its time.
 *
 * <pre>
 * start|end JOB MACHINE INTERPRETER TEXT USER FORM CONFIGURATION
 * asked|settled BATCH
 * cancels|cancelled BATCH      before a cancel, and after its confirmation
 * down|up MACHINE FAULT        a fault that ends the interpreter processes of the machine
 * away|back MACHINE FAULT      any other fault
 * </pre>
 */
public final class Effect {
  public final long millis;
  public final String kind;
  public final String subject;
  public final String machine;
  public final String interpreter;

  /** Text, user, form value and configuration. */
  public final String inputs;

  private final String line;

  public Effect(String line) {
    this.line = line;
    String[] words = (line + "    ").split(" ", 6);
    millis = (long) (Double.parseDouble(words[0]) * 1000);
    kind = words[1];
    subject = words[2];
    machine = words[3];
    interpreter = words[4];
    inputs = words[5].strip();
  }

  boolean isOfCode() {
    return kind.equals("start") || kind.equals("end");
  }

  boolean isOfFault() {
    return List.of("down", "up", "away", "back").contains(kind);
  }

  /** The same line for another job. */
  public Effect of(String job) {
    return new Effect(line.replace(" " + subject + " ", " " + job + " "));
  }

  @Override
  public String toString() {
    return Instant.ofEpochMilli(millis) + line.substring(line.indexOf(' '));
  }
}
