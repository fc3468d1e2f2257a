// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.words.Words;

/** Collects problems, each with its remedy, and notes about what was not checked. */
final class Findings {

  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param remedy what the administrator can do
   */
  void problem(String problem, String remedy) {
    problems.add(problem + ". " + remedy + ".");
  }

  /** Adds sentences that contain the remedy. */
  void problem(String sentences) {
    problems.add(Words.printable(sentences));
  }

  /** Adds sentences, and indented lines with the remedy. */
  void problem(String sentences, List<String> lines) {
    StringBuilder text = new StringBuilder(Words.printable(sentences));
    lines.forEach(line -> text.append("\n         ").append(line));
    problems.add(text.toString());
  }

  /** Adds the message of an exception that contains the remedy. */
  void problem(RuntimeException e) {
    problems.add(e.getMessage() == null ? e.toString() : e.getMessage());
  }

  void note(String note) {
    notes.add(note + ".");
  }

  void noteSentences(String sentences) {
    notes.add(sentences);
  }

  void print(PrintStream out) {
    problems.forEach(problem -> out.println("PROBLEM  " + problem));
    notes.forEach(note -> out.println("note     " + note));
    out.flush();
  }

  List<String> problems() {
    return List.copyOf(problems);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }
}
