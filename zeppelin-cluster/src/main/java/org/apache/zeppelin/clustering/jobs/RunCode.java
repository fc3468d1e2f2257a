// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What a note stores for its run: the code that is still to be executed, and the cancels and
 * outcomes of its jobs. The names of the fields are stored as JSON. Thread-safe.
 */
public final class RunCode {

  private final Map<String, Code> byParagraph = new LinkedHashMap<>();

  /** Both are null unless the run was promised to a page, and may not be committed yet. */
  private String user;

  private List<String> requested;

  /** The paragraph whose job a user has cancelled last; null if there is none. */
  private String cancelled;

  /** By paragraph, from the last job that was sent. The entry of the run covers earlier ones. */
  private final Map<String, Outcome> outcomes = new LinkedHashMap<>();

  /** See {@link #lend}. */
  private final transient Map<String, Supplier<Map<String, Object>>> lent = new HashMap<>();

  /**
   * Call this before a paragraph shows the form values of the run.
   *
   * @param own returns the values that a save must have instead
   */
  public synchronized void lend(String paragraphId, Supplier<Map<String, Object>> own) {
    lent.put(paragraphId, own);
  }

  /** Call this when the paragraph has its own values again. */
  public synchronized void giveBack(String paragraphId) {
    lent.remove(paragraphId);
  }

  public synchronized Map<String, Supplier<Map<String, Object>>> lent() {
    return Map.copyOf(lent);
  }

  /** The paragraphs that the run has not executed, as far as this owner knows. */
  public synchronized List<String> paragraphIds() {
    return List.copyOf(byParagraph.keySet());
  }

  /** The change must not block. */
  public synchronized void change(String paragraphId, UnaryOperator<Code> change) {
    byParagraph.computeIfPresent(paragraphId, (id, code) -> change.apply(code));
  }

  /** Keeps the code that the paragraph has here already. */
  public synchronized void add(String paragraphId, Code code) {
    byParagraph.putIfAbsent(paragraphId, code);
  }

  public synchronized Optional<Code> of(String paragraphId) {
    return Optional.ofNullable(byParagraph.get(paragraphId));
  }

  synchronized void cancel(String paragraphId) {
    cancelled = paragraphId;
  }

  synchronized boolean isCancelled(String paragraphId) {
    return paragraphId.equals(cancelled);
  }

  synchronized void end(String paragraphId, Outcome outcome, boolean sent) {
    if (sent) {
      outcomes.clear();
    }
    outcomes.put(paragraphId, outcome);
    byParagraph.remove(paragraphId);
  }

  /** Empty if the next owner must execute or continue the job of the paragraph. */
  public synchronized Optional<Outcome> outcomeOf(String paragraphId) {
    return Optional.ofNullable(outcomes.get(paragraphId));
  }

  synchronized void setNoteValues(Map<String, Object> set) {
    byParagraph.replaceAll((id, code) -> code.withNoteValues(set));
  }

  /** Lets the next owner start the run, if this one is lost before {@link #committed}. */
  public synchronized void request(String name, List<String> paragraphIds) {
    user = name;
    requested = List.copyOf(paragraphIds);
  }

  public synchronized void committed() {
    user = null;
    requested = null;
  }

  /** The paragraphs of {@link #request}; none after the commit. */
  public synchronized List<String> requested() {
    return requested == null ? List.of() : requested;
  }

  public synchronized String user() {
    return user;
  }

  /** What a save must add to the note, which usually has all this code anyway. */
  synchronized Optional<RunCode> beyond(BiPredicate<String, Code> inNote) {
    RunCode rest = new RunCode();
    rest.cancelled = cancelled;
    rest.outcomes.putAll(outcomes);
    rest.user = user;
    rest.requested = requested;
    rest.byParagraph.putAll(byParagraph);
    rest.byParagraph.entrySet().removeIf(each -> inNote.test(each.getKey(), each.getValue()));
    return requested == null
            && cancelled == null
            && outcomes.isEmpty()
            && rest.byParagraph.isEmpty()
        ? Optional.empty()
        : Optional.of(rest);
  }
}
