// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Simulated file system that all servers share, with the rules of POSIX. Paths are absolute. Each
 * operation is atomic. {@link DiskTest} compares it with a real file system.
 */
public final class Disk {

  private Node root = Node.directory();
  private BiConsumer<Path, byte[]> created = (file, content) -> {};
  private Consumer<Path> deleted = path -> {};

  /** A file or a directory. An open file keeps it after a rename or a deletion. */
  static final class Node {
    private final Map<String, Node> children;
    private byte[] content;
    private Map<String, Node> flushedChildren = Map.of();
    private byte[] flushedContent = new byte[0];

    /** The other directories of renames that are not flushed. A journal keeps a rename whole. */
    private final Deque<Node> partners = new ArrayDeque<>();

    private Node(Map<String, Node> children, byte[] content) {
      this.children = children;
      this.content = content;
    }

    private static Node directory() {
      return new Node(new TreeMap<>(), null);
    }

    byte[] content() {
      return content;
    }

    void append(ByteBuffer bytes) {
      content =
          ByteBuffer.allocate(content.length + bytes.remaining()).put(content).put(bytes).array();
    }

    void flush() {
      flushedContent = content;
      if (isDirectory()) {
        flushedChildren = new TreeMap<>(children);
      }
      while (!partners.isEmpty()) {
        partners.remove().flush();
      }
    }

    private void flushSomeNames(BooleanSupplier chosen) {
      if (isDirectory()) {
        if (chosen.getAsBoolean()) {
          flush();
        }
        children.values().forEach(child -> child.flushSomeNames(chosen));
      }
    }

    private boolean dropUnflushed() {
      if (!isDirectory()) {
        boolean dropped = !Arrays.equals(content, flushedContent);
        content = flushedContent;
        return dropped;
      }
      boolean dropped = !children.equals(flushedChildren);
      partners.clear();
      children.clear();
      children.putAll(flushedChildren);
      for (Node child : children.values()) {
        dropped |= child.dropUnflushed();
      }
      return dropped;
    }

    private boolean isDirectory() {
      return children != null;
    }
  }

  /**
   * @param onCreation called for files that are created, changed or renamed
   * @param onDeletion called for files and directories that are deleted
   */
  public void listen(BiConsumer<Path, byte[]> onCreation, Consumer<Path> onDeletion) {
    created = onCreation;
    deleted = onDeletion;
  }

  private Node find(Path path) {
    try {
      return existing(path);
    } catch (IOException e) {
      return null;
    }
  }

  boolean isDirectory(Path path) {
    Node node = find(path);
    return node != null && node.isDirectory();
  }

  private Node parent(Path path) throws IOException {
    Node parent = existing(path.getParent());
    if (!parent.isDirectory()) {
      throw new FileSystemException(path.toString(), null, "Not a directory");
    }
    return parent;
  }

  /** As in a kernel, {@code ..} leaves only a directory that exists. */
  Node existing(Path path) throws IOException {
    Deque<Node> above = new ArrayDeque<>();
    Node node = root;
    for (Path name : path) {
      if (!node.isDirectory()) {
        throw new FileSystemException(path.toString(), null, "Not a directory");
      }
      if (name.toString().equals("..")) {
        node = above.isEmpty() ? root : above.pop();
      } else {
        above.push(node);
        node = node.children.get(name.toString());
      }
      if (node == null) {
        throw new NoSuchFileException(path.toString());
      }
    }
    return node;
  }

  private static String name(Path path) {
    return path.getFileName().toString();
  }

  public boolean exists(Path path) {
    return find(path) != null;
  }

  void createDirectories(Path path) throws IOException {
    Node node = root;
    for (Path name : path) {
      if (!node.isDirectory()) {
        throw new FileSystemException(path.toString(), null, "Not a directory");
      }
      node = node.children.computeIfAbsent(name.toString(), key -> Node.directory());
    }
    if (!node.isDirectory()) {
      throw new FileAlreadyExistsException(path.toString());
    }
  }

  void createDirectory(Path path) throws IOException {
    if (parent(path).children.putIfAbsent(name(path), Node.directory()) != null) {
      throw new FileAlreadyExistsException(path.toString());
    }
  }

  void create(Path file) throws IOException {
    Node parent = parent(file);
    if (parent.children.containsKey(name(file))) {
      throw new FileAlreadyExistsException(file.toString());
    }
    put(parent, file, new byte[0]);
  }

  private void put(Node parent, Path file, byte[] content) {
    parent.children.put(name(file), new Node(null, content.clone()));
    created.accept(file, content);
  }

  void write(Path file, byte[] content) throws IOException {
    Node parent = parent(file);
    Node present = parent.children.get(name(file));
    if (present != null && present.isDirectory()) {
      throw new FileSystemException(file.toString(), null, "Is a directory");
    }
    put(parent, file, content);
  }

  byte[] read(Path file) throws IOException {
    Node node = existing(file);
    if (node.isDirectory()) {
      throw new IOException("Is a directory");
    }
    return node.content.clone();
  }

  void delete(Path path) throws IOException {
    Node node = existing(path);
    if (node.isDirectory() && !node.children.isEmpty()) {
      throw new DirectoryNotEmptyException(path.toString());
    }
    parent(path).children.remove(name(path));
    deleted.accept(path.normalize());
  }

  /**
   * Replaces an existing target if it is a file and {@code from} is one, too, or if both are
   * directories and the target is empty.
   */
  void rename(Path from, Path to) throws IOException {
    Node source = parent(from);
    Node target = parent(to);
    Node moved = existing(from);
    if (to.startsWith(from.normalize()) && !to.equals(from.normalize())) {
      throw new FileSystemException(from.toString(), to.toString(), "Invalid argument");
    }
    Node replaced = target.children.get(name(to));
    if (replaced != null && replaced != moved) {
      if (replaced.isDirectory() != moved.isDirectory()) {
        throw new FileSystemException(from.toString(), to.toString(), "Only one is a directory");
      }
      if (replaced.isDirectory() && !replaced.children.isEmpty()) {
        throw new FileSystemException(from.toString(), to.toString(), "Directory not empty");
      }
    }
    source.children.remove(name(from));
    target.children.put(name(to), moved);
    source.partners.add(target);
    target.partners.add(source);
    visit(to, moved);
  }

  private void visit(Path path, Node node) {
    if (!node.isDirectory()) {
      created.accept(path, node.content);
      return;
    }
    node.children.forEach((name, child) -> visit(path.resolve(name), child));
  }

  List<Path> list(Path directory) throws IOException {
    Node node = root;
    for (Path name : directory) {
      node = node.isDirectory() ? node.children.get(name.toString()) : node;
      if (node == null) {
        throw new NoSuchFileException(directory.toString());
      }
    }
    if (!node.isDirectory()) {
      throw new NotDirectoryException(directory.toString());
    }
    List<Path> paths = new ArrayList<>();
    node.children.keySet().forEach(name -> paths.add(directory.resolve(name)));
    return paths;
  }

  /** The content of all files below the directory. */
  public Map<Path, byte[]> files(Path directory) {
    Map<Path, byte[]> files = new TreeMap<>();
    Node node = find(directory);
    if (node != null) {
      collect(directory, node, files);
    }
    return files;
  }

  private static void collect(Path path, Node node, Map<Path, byte[]> files) {
    if (!node.isDirectory()) {
      files.put(path, node.content);
      return;
    }
    node.children.forEach((name, child) -> collect(path.resolve(name), child, files));
  }

  /** Puts an empty device at a directory below the root, in place of any former one. */
  public void mount(Path device) {
    root.children.put(name(device), Node.directory());
  }

  /**
   * Drops the names and contents on a device that were not flushed. Returns false if there were
   * none.
   *
   * @param writtenBack asked for each directory: true if the kernel has flushed its names by itself
   */
  public boolean losePower(Path device, BooleanSupplier writtenBack) {
    find(device).flushSomeNames(writtenBack);
    return find(device).dropUnflushed();
  }

  /** True if the file exists, and a power loss of its device would leave it as it is. */
  public boolean isDurable(Path device, Path file) {
    Node node = find(device);
    for (Path name : device.relativize(file)) {
      node = node == null ? null : node.flushedChildren.get(name.toString());
    }
    return node != null && node == find(file) && Arrays.equals(node.content, node.flushedContent);
  }
}
