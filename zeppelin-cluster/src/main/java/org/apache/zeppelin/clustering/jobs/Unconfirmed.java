// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The parts of a note's code that were changed by users whom its permissions do not name. A part
 * without a mark is confirmed. The names of the fields are stored as JSON. Not thread-safe.
 */
public final class Unconfirmed {
  private static final Gson GSON = new Gson();

  /** By paragraph and part. */
  private final Map<String, Map<String, Mark>> marks = new TreeMap<>();

  private static final class Mark {
    private final Set<String> authors = new TreeSet<>();

    /** Unnamed users who have confirmed the part, which counts only for their own runs. */
    private final Set<String> confirmers = new TreeSet<>();
  }

  /** Reads a result of {@link #text}. Any other value has no marks. */
  public static Unconfirmed parse(Object text) {
    try {
      Unconfirmed read =
          text instanceof String ? GSON.fromJson((String) text, Unconfirmed.class) : null;
      return read == null || read.marks == null ? new Unconfirmed() : read;
    } catch (JsonParseException e) {
      // Only an administrator's file can have such a text.
      return new Unconfirmed();
    }
  }

  public boolean isEmpty() {
    return marks.values().stream().allMatch(Map::isEmpty);
  }

  public boolean has(String paragraphId, String part) {
    return marks.getOrDefault(paragraphId, Map.of()).containsKey(part);
  }

  /** Empty if all code is confirmed. */
  public Optional<String> text() {
    marks.values().removeIf(Map::isEmpty);
    return marks.isEmpty() ? Optional.empty() : Optional.of(GSON.toJson(this));
  }

  /** Records a change by an unnamed user, who becomes the only author if they have confirmed it. */
  public void change(String paragraphId, String part, String user) {
    Mark mark = of(paragraphId).computeIfAbsent(part, any -> new Mark());
    if (mark.confirmers.contains(user)) {
      mark.authors.clear();
    }
    mark.confirmers.clear();
    mark.authors.add(user);
  }

  /**
   * @param parts selects by paragraph and part
   * @param named true for an owner or a named writer, who confirms for all users
   */
  public void confirm(BiPredicate<String, String> parts, String user, boolean named) {
    marks.forEach(
        (paragraphId, ofParagraph) -> {
          ofParagraph.keySet().removeIf(part -> named && parts.test(paragraphId, part));
          ofParagraph.forEach(
              (part, mark) -> {
                if (parts.test(paragraphId, part) && !mark.authors.equals(Set.of(user))) {
                  mark.confirmers.add(user);
                }
              });
        });
  }

  /** Returns an author of the part whose change must not run as the user. */
  public Optional<String> stranger(
      String paragraphId, String part, String user, Predicate<String> named) {
    return Optional.ofNullable(marks.getOrDefault(paragraphId, Map.of()).get(part))
        .filter(mark -> !mark.confirmers.contains(user))
        .flatMap(
            mark ->
                mark.authors.stream()
                    .filter(author -> !author.equals(user) && !named.test(author))
                    .findFirst());
  }

  /** Adds the marks of another text of the same note. */
  public void addAll(Unconfirmed other) {
    other.marks.forEach(
        (paragraphId, parts) ->
            parts.forEach(
                (part, mark) ->
                    of(paragraphId)
                        .merge(
                            part,
                            mark,
                            (own, added) -> {
                              own.authors.addAll(added.authors);
                              own.confirmers.retainAll(added.confirmers);
                              return own;
                            })));
  }

  public void retainParagraphs(Set<String> paragraphIds) {
    marks.keySet().retainAll(paragraphIds);
  }

  public void rename(String from, String to) {
    for (Map<String, Mark> parts : marks.values()) {
      for (Mark mark : parts.values()) {
        if (mark.authors.remove(from)) {
          mark.authors.add(to);
        }
        if (mark.confirmers.remove(from)) {
          mark.confirmers.add(to);
        }
      }
    }
  }

  private Map<String, Mark> of(String paragraphId) {
    return marks.computeIfAbsent(paragraphId, any -> new TreeMap<>());
  }
}
