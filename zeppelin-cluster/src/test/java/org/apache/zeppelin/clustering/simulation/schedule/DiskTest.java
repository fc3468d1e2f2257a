// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class DiskTest {

  private static final List<String> NAMES =
      List.of("a", "b", "a/c", "a/d", "b/c", "a/c/e", "b/c/e", "b/c/f");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Disk disk = new Disk();

  @FunctionalInterface
  private interface Operation {
    Object run() throws IOException;
  }

  private static String outcome(Operation operation) {
    try {
      return String.valueOf(operation.run());
    } catch (IOException e) {
      return e.getClass().getSimpleName();
    }
  }

  private static List<String> names(Iterable<Path> paths) {
    List<String> names = new ArrayList<>();
    paths.forEach(path -> names.add(path.getFileName().toString()));
    return names.stream().sorted().collect(Collectors.toList());
  }

  private static List<String> list(Path directory) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      return names(entries);
    }
  }

  @Test
  public void behavesLikeARealFileSystem() throws IOException {
    Path real = folder.getRoot().toPath();
    Path simulated = Path.of("/");
    Random random = new Random(1);
    for (int step = 0; step < 20_000; step++) {
      String name = NAMES.get(random.nextInt(NAMES.size()));
      String other = NAMES.get(random.nextInt(NAMES.size()));
      byte[] content = {(byte) step};
      int kind = random.nextInt(8);
      // The fence renames and deletes files through another directory.
      String detour = (kind == 3 || kind == 4) && random.nextBoolean() ? "a/c/../../" : "";
      Path there = real.resolve(detour + name);
      Path here = simulated.resolve(detour + name);
      String expected;
      String actual;
      switch (kind) {
        case 0:
          expected = effect(() -> Files.createDirectories(there));
          actual = effect(() -> disk.createDirectories(here));
          break;
        case 1:
          expected = effect(() -> Files.createFile(there));
          actual = effect(() -> disk.create(here));
          break;
        case 2:
          expected = effect(() -> Files.write(there, content));
          actual = effect(() -> disk.write(here, content));
          break;
        case 3:
          expected =
              effect(() -> Files.move(there, real.resolve(other), StandardCopyOption.ATOMIC_MOVE));
          actual = effect(() -> disk.rename(here, simulated.resolve(other)));
          break;
        case 4:
          expected = effect(() -> Files.delete(there));
          actual = effect(() -> disk.delete(here));
          break;
        case 5:
          expected = outcome(() -> list(there));
          actual = outcome(() -> names(disk.list(here)));
          break;
        case 6:
          expected = outcome(() -> Files.isDirectory(there));
          actual = outcome(() -> disk.isDirectory(here));
          break;
        default:
          expected = outcome(() -> Arrays.toString(Files.readAllBytes(there)));
          actual = outcome(() -> Arrays.toString(disk.read(here)));
      }
      assertEquals("step " + step + ", kind " + kind + " " + name + " " + other, expected, actual);
    }
  }

  @Test
  public void aPowerLossKeepsOnlyFlushedNamesAndContents() throws IOException {
    Path device = Path.of("/device");
    Path whole = device.resolve("whole");
    Path empty = device.resolve("empty");
    Path unnamed = device.resolve("unnamed");
    disk.mount(device);
    disk.write(whole, new byte[] {1});
    disk.write(empty, new byte[] {2});
    disk.existing(whole).flush();
    disk.existing(device).flush();
    disk.write(unnamed, new byte[] {3});
    disk.existing(unnamed).flush();
    List<Path> durable = disk.list(device);
    durable.removeIf(file -> !disk.isDurable(device, file));
    assertEquals(List.of(whole), durable);
    disk.delete(whole);

    disk.losePower(device, () -> false);

    assertEquals(List.of(empty, whole), disk.list(device));
    assertEquals("[1]", Arrays.toString(disk.read(whole)));
    assertEquals("[]", Arrays.toString(disk.read(empty)));
  }

  private interface Change {
    void run() throws IOException;
  }

  private static String effect(Change change) {
    return outcome(
        () -> {
          change.run();
          return "done";
        });
  }
}
