// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Immutable sorted map, as a balanced tree (AVL). A change copies the path from the root to one
 * node and shares the rest, so a copy of the whole map costs nothing. The order of inserts can
 * affect the shape of the tree but not its content.
 */
final class SortedTree<K extends Comparable<K>, V> {

  private static final class Node<K, V> {
    final K key;
    final V value;
    final Node<K, V> left;
    final Node<K, V> right;
    final int height;
    final int size;

    Node(K key, V value, Node<K, V> left, Node<K, V> right) {
      this.key = key;
      this.value = value;
      this.left = left;
      this.right = right;
      height = 1 + Math.max(height(left), height(right));
      size = 1 + size(left) + size(right);
    }
  }

  private final Node<K, V> root;

  private SortedTree(Node<K, V> root) {
    this.root = root;
  }

  static <K extends Comparable<K>, V> SortedTree<K, V> empty() {
    return new SortedTree<>(null);
  }

  int size() {
    return size(root);
  }

  /** Number of nodes from the root to the deepest leaf. */
  int height() {
    return height(root);
  }

  /** Returns null if the key does not exist. */
  V get(K key) {
    Node<K, V> node = root;
    while (node != null) {
      int order = key.compareTo(node.key);
      if (order == 0) {
        return node.value;
      }
      node = order < 0 ? node.left : node.right;
    }
    return null;
  }

  Optional<K> firstKey() {
    if (root == null) {
      return Optional.empty();
    }
    return Optional.of(first(root).key);
  }

  SortedTree<K, V> put(K key, V value) {
    return new SortedTree<>(put(root, key, value));
  }

  SortedTree<K, V> remove(K key) {
    return get(key) == null ? this : new SortedTree<>(remove(root, key));
  }

  /**
   * Visits entries in key order, starting at the first key that is not less than {@code from},
   * until the visitor returns false.
   */
  void visitFrom(K from, BiPredicate<K, V> visitor) {
    visit(root, from, visitor);
  }

  /** In the order of their keys. */
  List<V> values() {
    List<V> all = new ArrayList<>(size());
    visit((key, value) -> all.add(value));
    return all;
  }

  void visit(BiPredicate<K, V> visitor) {
    visit(root, null, visitor);
  }

  /**
   * Reports the keys that have different values in the two trees, or are in only one of them. Skips
   * the subtrees that both share, so the work depends on the number of changes between them.
   */
  void differences(SortedTree<K, V> other, Consumer<K> changed) {
    Deque<Node<K, V>> mine = new ArrayDeque<>();
    Deque<Node<K, V>> others = new ArrayDeque<>();
    push(mine, root);
    push(others, other.root);
    while (!mine.isEmpty() || !others.isEmpty()) {
      Node<K, V> a = mine.peek();
      Node<K, V> b = others.peek();
      if (a != b && Math.max(height(a), height(b)) > 1) {
        split(height(a) > height(b) ? mine : others);
        continue;
      }
      int order = a == null ? 1 : b == null ? -1 : a.key.compareTo(b.key);
      if (order != 0) {
        changed.accept((order < 0 ? mine : others).pop().key);
      } else if (!Objects.equals(mine.pop().value, others.pop().value)) {
        changed.accept(a.key);
      }
    }
  }

  /** Replaces the first subtree by its left side, its own entry and its right side. */
  private static <K, V> void split(Deque<Node<K, V>> subtrees) {
    Node<K, V> first = subtrees.pop();
    push(subtrees, first.right);
    push(subtrees, node(first, null, null));
    push(subtrees, first.left);
  }

  private static <K, V> void push(Deque<Node<K, V>> subtrees, Node<K, V> node) {
    if (node != null) {
      subtrees.push(node);
    }
  }

  private static <K extends Comparable<K>, V> boolean visit(
      Node<K, V> node, K from, BiPredicate<K, V> visitor) {
    if (node == null) {
      return true;
    }
    boolean belongs = from == null || node.key.compareTo(from) >= 0;
    if (belongs && !(visit(node.left, from, visitor) && visitor.test(node.key, node.value))) {
      return false;
    }
    return visit(node.right, from, visitor);
  }

  private static <K extends Comparable<K>, V> Node<K, V> put(Node<K, V> node, K key, V value) {
    if (node == null) {
      return new Node<>(key, value, null, null);
    }
    int order = key.compareTo(node.key);
    if (order == 0) {
      return new Node<>(key, value, node.left, node.right);
    }
    return order < 0
        ? balanced(node, put(node.left, key, value), node.right)
        : balanced(node, node.left, put(node.right, key, value));
  }

  private static <K extends Comparable<K>, V> Node<K, V> remove(Node<K, V> node, K key) {
    int order = key.compareTo(node.key);
    if (order < 0) {
      return balanced(node, remove(node.left, key), node.right);
    }
    if (order > 0) {
      return balanced(node, node.left, remove(node.right, key));
    }
    if (node.left == null) {
      return node.right;
    }
    if (node.right == null) {
      return node.left;
    }
    Node<K, V> next = first(node.right);
    return balanced(next, node.left, remove(node.right, next.key));
  }

  private static <K, V> Node<K, V> first(Node<K, V> node) {
    Node<K, V> first = node;
    while (first.left != null) {
      first = first.left;
    }
    return first;
  }

  /**
   * Joins the entry of {@code at} and two subtrees into a balanced tree. The heights of the
   * subtrees differ by at most two.
   */
  private static <K, V> Node<K, V> balanced(Node<K, V> at, Node<K, V> left, Node<K, V> right) {
    int lean = height(left) - height(right);
    if (lean > 1) {
      Node<K, V> pivot = height(left.left) >= height(left.right) ? left : rotatedLeft(left);
      return node(pivot, pivot.left, node(at, pivot.right, right));
    }
    if (lean < -1) {
      Node<K, V> pivot = height(right.right) >= height(right.left) ? right : rotatedRight(right);
      return node(pivot, node(at, left, pivot.left), pivot.right);
    }
    return node(at, left, right);
  }

  private static <K, V> Node<K, V> rotatedLeft(Node<K, V> node) {
    Node<K, V> pivot = node.right;
    return node(pivot, node(node, node.left, pivot.left), pivot.right);
  }

  private static <K, V> Node<K, V> rotatedRight(Node<K, V> node) {
    Node<K, V> pivot = node.left;
    return node(pivot, pivot.left, node(node, pivot.right, node.right));
  }

  private static <K, V> Node<K, V> node(Node<K, V> at, Node<K, V> left, Node<K, V> right) {
    return new Node<>(at.key, at.value, left, right);
  }

  private static int height(Node<?, ?> node) {
    return node == null ? 0 : node.height;
  }

  private static int size(Node<?, ?> node) {
    return node == null ? 0 : node.size;
  }
}
