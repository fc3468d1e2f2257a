// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;

/**
 * The changes that {@code init} and {@code join} make to a plain Zeppelin. Unless {@link #keep} was
 * called, closing undoes them. For Zeppelin's user.
 */
final class Setup implements AutoCloseable {

  private static final String FORMER = "before-join";
  private static final String SECRET = "cluster-secret";
  private static final String UNUSED = SECRET + ".unused";

  private final Path home;
  private final Path conf;
  private final Map<Path, byte[]> before = new HashMap<>();
  private final Map<Path, Set<PosixFilePermission>> modes = new HashMap<>();
  private final List<Path> created = new ArrayList<>();
  private Path unusedMark;
  private boolean kept;

  Setup(Path home, Path conf) throws IOException {
    this.home = home;
    this.conf = conf;
    for (Path file : files()) {
      remember(file);
    }
  }

  private void remember(Path file) throws IOException {
    if (Files.exists(file) && !created.contains(file) && !before.containsKey(file)) {
      before.put(file, Files.readAllBytes(file));
      modes.put(file, Files.getPosixFilePermissions(file));
    }
  }

  /** A running Zeppelin writes its JSON files itself. */
  private List<Path> files() throws IOException {
    try (Stream<Path> settings = Files.walk(conf.toRealPath());
        Stream<Path> lib = Files.list(home.resolve("lib"))) {
      return Stream.concat(
              settings.filter(file -> !file.toString().matches(".*\\.json[^/]*")),
              lib.filter(file -> file.getFileName().toString().startsWith("zeppelin-cluster")))
          .filter(Files::isRegularFile)
          .collect(Collectors.toList());
    }
  }

  /** Creates or replaces a file in one step. Only its owner can read a new one. */
  void write(Path file, byte[] content) throws IOException {
    remember(file);
    Path folder = Files.createDirectories(file.getParent());
    Path unfinished = Files.createTempFile(folder, ".unfinished-", "");
    Files.write(unfinished, content);
    if (Files.exists(file)) {
      Path real = file.toRealPath();
      Files.setPosixFilePermissions(unfinished, Files.getPosixFilePermissions(real));
      Files.move(unfinished, real, StandardCopyOption.REPLACE_EXISTING);
    } else {
      created.add(file);
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /**
   * Gives conf the settings of another server. What it had instead goes to before-join.
   *
   * @param files the {@code content} and {@code mode} of each, by its name
   */
  void adopt(Json files) throws IOException {
    Set<String> names = new TreeSet<>(List.of("shiro.ini", "zeppelin-site.xml"));
    names.addAll(files.names());
    for (String name : names) {
      Path file = conf.resolve(name).normalize();
      if (!file.startsWith(conf)) {
        throw new IOException(name + " is no file of conf");
      }
      byte[] content = Base64.getDecoder().decode(files.get(name).get("content").text());
      if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
        continue;
      }
      Path former = conf.resolve(FORMER).resolve(name);
      if (Files.exists(file) && !Files.exists(former)) {
        write(former, Files.readAllBytes(file));
      }
      if (files.get(name).isAbsent()) {
        remember(file);
        Files.deleteIfExists(file);
      } else {
        write(file, content);
        Files.setPosixFilePermissions(
            file, PosixFilePermissions.fromString(files.get(name).get("mode").text()));
      }
    }
  }

  /** The secret of a cluster, but not one that an interrupted command has left. */
  static Optional<Path> usedSecret(Path folder) {
    return Optional.of(folder.resolve(SECRET))
        .filter(file -> Files.exists(file) && !Files.exists(folder.resolve(UNUSED)));
  }

  /** Returns the file. */
  Path storeSecret(Path folder, String secret) throws IOException {
    Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    unusedMark = folder.resolve(UNUSED);
    write(unusedMark, new byte[0]);
    Path file = folder.resolve(SECRET);
    write(file, (secret + "\n").getBytes(StandardCharsets.UTF_8));
    return file;
  }

  /** Runs install.sh and doctor. They print what is wrong. */
  void install(List<String> options) throws CommandException, IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Archive.file("bin/install.sh").toString()));
    command.addAll(List.of("--conf", conf.toString()));
    command.addAll(options);
    command.add(home.toString());
    require(command);
    require(List.of(Archive.file("bin/zeppelin-cluster").toString(), "doctor", home.toString()));
  }

  private static void require(List<String> command)
      throws CommandException, IOException, InterruptedException {
    Process check = new ProcessBuilder(command).redirectErrorStream(true).start();
    check.getOutputStream().close();
    String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (check.waitFor() != 0) {
      throw new CommandException(
          ExitStatus.PROBLEM,
          said
              + "Nothing was changed. Correct this, and repeat the command. It takes the option"
              + " --set, as install.sh does.");
    }
  }

  void keep() throws IOException {
    if (unusedMark != null) {
      Files.delete(unusedMark);
    }
    kept = true;
  }

  @Override
  public void close() throws IOException {
    if (kept) {
      return;
    }
    List<Path> added = new ArrayList<>(files());
    added.addAll(created);
    // In this order, so that no script of Zeppelin reads a file that is gone.
    for (Map.Entry<Path, byte[]> each : Map.copyOf(before).entrySet()) {
      Path file = each.getKey();
      if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), each.getValue())) {
        write(file, each.getValue());
        Files.setPosixFilePermissions(file, modes.get(file));
      }
    }
    for (Path file : added) {
      if (Files.exists(file)
          && !before.containsKey(file)
          && !before.containsKey(file.toRealPath())) {
        Files.delete(file);
      }
    }
    // Only folders that are empty.
    conf.resolve(FORMER).toFile().delete();
    if (unusedMark != null && unusedMark.startsWith(home)) {
      unusedMark.getParent().toFile().delete();
    }
  }
}
