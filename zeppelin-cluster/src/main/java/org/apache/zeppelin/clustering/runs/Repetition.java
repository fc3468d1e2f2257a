// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Takes the parameters of a new run from the record of an earlier one. The record has only what
 * readers may see, so nobody can run a note with the password of somebody else. Pure functions.
 */
public final class Repetition {

  private Repetition() {}

  /** Adds to the record how its parameters differ from the given ones, if there are any. */
  static Run prepared(Run run, Map<String, Object> given) {
    if (given.isEmpty()) {
      return run;
    }
    List<String> json =
        run.parameters().keySet().stream()
            .filter(name -> given.containsKey(name) && !(given.get(name) instanceof String))
            .collect(Collectors.toList());
    return run.toBuilder()
        .jsonParameters(json)
        .lacksParameters(!run.parameters().keySet().containsAll(given.keySet()))
        .build();
  }

  /**
   * Returns the parameters of the run, with the replacements.
   *
   * @param run as the user may see it
   * @throws IllegalArgumentException if a value is unknown
   */
  public static Map<String, Object> parameters(Run run, Map<String, Object> replacements) {
    String refusal = "Run " + run.id() + " cannot be repeated, because the list of runs lacks ";
    if (run.lacksParameters()) {
      throw new IllegalArgumentException(
          refusal + "its parameters. Give them to a new run with runs --start --param");
    }
    Map<String, Object> values = new HashMap<>(replacements);
    List<String> unknown = new ArrayList<>();
    for (String name : run.parameters().keySet()) {
      if (replacements.containsKey(name)) {
        continue;
      }
      String text = run.parameters().get(name);
      if (text.equals(Run.HIDDEN) || text.codePointCount(0, text.length()) > Run.MOST_VALUE_CHARS) {
        unknown.add(name);
      } else {
        boolean json = run.jsonParameters().contains(name);
        values.put(name, json ? new Gson().fromJson(text, Object.class) : text);
      }
    }
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          refusal
              + "the value of "
              + Words.names(unknown, "and")
              + ". Give it again with runs --repeat --param");
    }
    return values;
  }
}
