// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The code that a run of a whole note still has to execute. The names of the fields are stored as
 * JSON. Thread-safe.
 */
public final class RunCode {

  private final Map<String, Code> byParagraph = new LinkedHashMap<>();

  /** Both are null unless the run was promised to a page, and may not be committed yet. */
  private String user;

  private List<String> requested;

  /** The paragraph whose error is no error of its code, but a loss; null if there is none. */
  private String lost;

  /** Keeps the code that the paragraph has here already. */
  public synchronized void add(String paragraphId, Code code) {
    byParagraph.putIfAbsent(paragraphId, code);
  }

  public synchronized Optional<Code> of(String paragraphId) {
    return Optional.ofNullable(byParagraph.get(paragraphId));
  }

  public synchronized void remove(String paragraphId) {
    byParagraph.remove(paragraphId);
  }

  /** Call this before the error is saved. */
  public synchronized void lose(String paragraphId) {
    lost = paragraphId;
  }

  public synchronized boolean isLost(String paragraphId) {
    return paragraphId.equals(lost);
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
    rest.lost = lost;
    rest.user = user;
    rest.requested = requested;
    rest.byParagraph.putAll(byParagraph);
    rest.byParagraph.entrySet().removeIf(each -> inNote.test(each.getKey(), each.getValue()));
    return requested == null && lost == null && rest.byParagraph.isEmpty()
        ? Optional.empty()
        : Optional.of(rest);
  }
}
