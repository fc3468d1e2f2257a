// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.Test;

/** Tests how {@link SortedTree} finds the changes between two of its versions. */
public class TreeDifferencesTest {

  private int comparisons;

  /** Counts how often the tree looks at a key. */
  private final class Key implements Comparable<Key> {
    private final int number;

    Key(int number) {
      this.number = number;
    }

    @Override
    public int compareTo(Key other) {
      comparisons++;
      return Integer.compare(number, other.number);
    }
  }

  @Test
  public void findsExactlyTheChangedKeysAlsoInATreeThatSharesNothing() {
    Random random = new Random(1);
    SortedTree<Integer, Integer> tree = SortedTree.empty();
    for (int round = 0; round < 500; round++) {
      SortedTree<Integer, Integer> before = tree;
      for (int i = random.nextInt(30); i > 0; i--) {
        int key = random.nextInt(200);
        tree = random.nextBoolean() ? tree.remove(key) : tree.put(key, random.nextInt(3));
      }
      List<Integer> expected = new ArrayList<>();
      SortedTree<Integer, Integer> rebuilt = SortedTree.empty();
      for (int key = 0; key < 200; key++) {
        rebuilt = tree.get(key) == null ? rebuilt : rebuilt.put(key, tree.get(key));
        if (!Objects.equals(before.get(key), tree.get(key))) {
          expected.add(key);
        }
      }
      for (SortedTree<Integer, Integer> after : List.of(tree, rebuilt)) {
        List<Integer> found = new ArrayList<>();
        after.differences(before, found::add);
        assertEquals("round " + round, expected, found);
        found.clear();
        before.differences(after, found::add);
        assertEquals("backwards, round " + round, expected, found);
      }
    }
  }

  @Test
  public void oneChangeAmongManyEntriesVisitsFew() {
    Random random = new Random(2);
    SortedTree<Key, Integer> tree = SortedTree.empty();
    for (int i = 0; i < 100_000; i++) {
      tree = tree.put(new Key(2 * i), 0);
    }
    for (int round = 1; round <= 300; round++) {
      SortedTree<Key, Integer> before = tree;
      Key key = new Key(random.nextInt(200_000));
      tree =
          tree.get(key) != null && random.nextBoolean() ? tree.remove(key) : tree.put(key, round);
      comparisons = 0;
      List<Integer> found = new ArrayList<>();
      tree.differences(before, changed -> found.add(changed.number));
      assertEquals(List.of(key.number), found);
      assertTrue(comparisons + " comparisons", comparisons < 200);
    }
  }
}
