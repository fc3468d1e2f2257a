// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.Test;

public class SortedTreeTest {

  private static List<String> content(SortedTree<Integer, Integer> tree) {
    List<String> content = new ArrayList<>();
    tree.visit((key, value) -> content.add(key + "=" + value));
    return content;
  }

  private static List<String> content(TreeMap<Integer, Integer> map) {
    List<String> content = new ArrayList<>();
    map.forEach((key, value) -> content.add(key + "=" + value));
    return content;
  }

  @Test
  public void behavesLikeATreeMapAndNeverChangesAnEarlierVersion() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      TreeMap<Integer, Integer> model = new TreeMap<>();
      SortedTree<Integer, Integer> tree = SortedTree.empty();
      for (int step = 0; step < 400; step++) {
        SortedTree<Integer, Integer> before = tree;
        List<String> contentBefore = content(model);
        int key = random.nextInt(60);
        if (random.nextInt(5) < 3) {
          tree = tree.put(key, step);
          model.put(key, step);
        } else {
          tree = tree.remove(key);
          model.remove(key);
        }
        assertEquals(content(model), content(tree));
        assertEquals(contentBefore, content(before));
        assertEquals(model.size(), tree.size());
        assertEquals(model.get(key), tree.get(key));
        assertEquals(model.isEmpty() ? null : model.firstKey(), tree.firstKey().orElse(null));
        int from = random.nextInt(60);
        List<Integer> tail = new ArrayList<>();
        tree.visitFrom(from, (k, v) -> tail.add(k));
        assertEquals(new ArrayList<>(model.tailMap(from).keySet()), tail);
      }
    }
  }

  private static <K extends Comparable<K>> Set<K> differences(
      SortedTree<K, String> one, SortedTree<K, String> other) {
    Set<K> keys = new TreeSet<>();
    one.differences(other, keys::add);
    return keys;
  }

  @Test
  public void differencesAreTheKeysWithOtherValuesOrNone() {
    Random random = new Random(1);
    SortedTree<Integer, String> tree = SortedTree.empty();
    for (int round = 0; round < 500; round++) {
      SortedTree<Integer, String> before = tree;
      for (int step = random.nextInt(20); step > 0; step--) {
        int key = random.nextInt(60);
        tree = random.nextInt(5) < 3 ? tree.put(key, round + "-" + step) : tree.remove(key);
      }
      Set<Integer> expected = new TreeSet<>();
      for (int key = 0; key < 60; key++) {
        if (!Objects.equals(before.get(key), tree.get(key))) {
          expected.add(key);
        }
      }
      assertEquals(expected, differences(tree, before));
      assertEquals(expected, differences(before, tree));
    }
  }

  /** Counts how often it is compared. */
  private static final class CountingKey implements Comparable<CountingKey> {
    private final int number;
    private final AtomicInteger comparisons;

    private CountingKey(int number, AtomicInteger comparisons) {
      this.number = number;
      this.comparisons = comparisons;
    }

    @Override
    public int compareTo(CountingKey other) {
      comparisons.incrementAndGet();
      return Integer.compare(number, other.number);
    }
  }

  @Test
  public void oneDifferenceAmongManyKeysNeedsFewComparisons() {
    AtomicInteger comparisons = new AtomicInteger();
    SortedTree<CountingKey, String> tree = SortedTree.empty();
    for (int i = 0; i < 50_000; i++) {
      tree = tree.put(new CountingKey(i, comparisons), "first");
    }
    CountingKey key = new CountingKey(12_345, comparisons);
    for (SortedTree<CountingKey, String> next : List.of(tree.put(key, "next"), tree.remove(key))) {
      comparisons.set(0);
      assertEquals(1, differences(next, tree).size());
      assertTrue(comparisons + " comparisons", comparisons.get() < 1_000);
    }
  }

  @Test
  public void aVisitorCanStopTheVisit() {
    SortedTree<Integer, Integer> tree = SortedTree.empty();
    for (int i = 0; i < 100; i++) {
      tree = tree.put(i, i);
    }
    List<Integer> visited = new ArrayList<>();
    tree.visitFrom(10, (k, v) -> visited.add(k) && k < 13);
    assertEquals(List.of(10, 11, 12, 13), visited);
  }

  @Test
  public void staysBalancedWithAscendingKeys() {
    SortedTree<Integer, Integer> tree = SortedTree.empty();
    for (int i = 0; i < 100_000; i++) {
      tree = tree.put(i, i);
    }
    for (int i = 0; i < 90_000; i++) {
      tree = tree.remove(i);
    }
    // The height of an AVL tree with 10,000 keys is at most 1.44 log2(10,000).
    assertTrue("height " + tree.height(), tree.height() <= 19);
  }
}
