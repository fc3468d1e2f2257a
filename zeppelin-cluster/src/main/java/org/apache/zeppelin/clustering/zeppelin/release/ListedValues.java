// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.resource.ResourceSet;

/**
 * The values of other processes, in which Zeppelin's pool searches. A search that finds nothing
 * waits for processes that have not answered, because they may have the value. This class runs in
 * the interpreter process.
 *
 * <p>It raises an error after 60 s, also for a name that no process has: nobody can know that until
 * all have answered. A process that has been silent for the grace time no longer counts. Otherwise
 * a lost machine would fail each search for a missing name.
 */
@TouchesZeppelin("let z.get wait for a process that does not answer")
@SuppressWarnings("serial") // The pool never gives this list away.
public final class ListedValues extends ResourceSet {
  /** The name of the entry that stands for all values of a process that does not answer. */
  public static final String UNKNOWN = "(unknown: the process does not answer)";

  private final Function<String, ResourceSet> again;
  private final ResourceSet all;
  private final Function<ResourceSet, ResourceSet> search;

  /**
   * @param again gets the group of a process that has not answered, and lists all values after a
   *     pause; throws when the wait is too long
   */
  ListedValues(ResourceSet all, Function<String, ResourceSet> again) {
    this(all, again, Function.identity());
  }

  private ListedValues(
      ResourceSet all,
      Function<String, ResourceSet> again,
      Function<ResourceSet, ResourceSet> search) {
    super(search.apply(all));
    this.again = again;
    this.all = all;
    this.search = search;
  }

  @Override
  public ResourceSet filterByName(String name) {
    return find(values -> values.filterByName(name));
  }

  @Override
  public ResourceSet filterByNoteId(String noteId) {
    return find(values -> values.filterByNoteId(noteId));
  }

  @Override
  public ResourceSet filterByParagraphId(String paragraphId) {
    return find(values -> values.filterByParagraphId(paragraphId));
  }

  private ResourceSet find(UnaryOperator<ResourceSet> filter) {
    ResourceSet listed = all;
    while (true) {
      ResourceSet found = new ListedValues(listed, again, search.andThen(filter));
      ResourceSet unknown = listed.filterByName(UNKNOWN);
      if (!found.isEmpty() || unknown.isEmpty()) {
        return found;
      }
      listed = again.apply(unknown.get(0).getResourceId().getResourcePoolId());
    }
  }
}
