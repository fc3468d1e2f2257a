// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Runs the same user actions on a plain Zeppelin and on a cluster, and prints the differences. The
 * exit status is 1 if there are differences, and 2 if the comparison failed.
 */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) throws IOException {
    Options options;
    Scenario scenario;
    try {
      options = Options.of(arguments);
      scenario = new Scenario(Groups.all(), options.only, options.patience);
      List<String> unknown = scenario.unknown();
      unknown.remove(LoginScenario.NAME);
      if (!unknown.isEmpty()) {
        throw new IllegalArgumentException("unknown group or step " + unknown + ": see --list");
      }
    } catch (IllegalArgumentException e) {
      System.err.println("dev/transcript.sh: " + e.getMessage());
      System.exit(2);
      return;
    }
    if (options.list && options.firstSeed > 0) {
      for (int seed = options.firstSeed; seed <= options.lastSeed; seed++) {
        System.out.println(Sequences.report(seed, List.of()));
      }
      return;
    }
    if (options.list) {
      scenario.names().forEach(System.out::println);
      System.out.println(LoginScenario.NAME);
      return;
    }
    System.exit(end(options, scenario));
  }

  /** Runs the comparison and returns the exit status. */
  private static int end(Options options, Scenario scenario) throws IOException {
    Path dir = Files.createTempDirectory("transcript");
    Rehearsal rehearsal = new Rehearsal(scenario, dir, System.err::println);
    Rehearsal login = new Rehearsal(new LoginScenario(options.patience), dir, System.err::println);
    Sequences sequences = new Sequences(dir, options.patience, System.out::println);
    List<Closeable> servers = List.of(rehearsal::close, login::close, sequences::close);
    // Without this, the servers would keep running after Ctrl-C.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> tidy(servers, dir)));
    try {
      if (options.firstSeed > 0) {
        sequences.start(options.self, options.settings);
        return sequences.play(options.firstSeed, options.lastSeed).isEmpty() ? 0 : 1;
      }
      return run(options, rehearsal, login) ? 0 : 1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 2;
    } catch (Exception | AssertionError e) {
      System.err.println("dev/transcript.sh: the comparison failed: " + e);
      e.printStackTrace();
      return 2;
    }
  }

  private static void tidy(List<Closeable> servers, Path dir) {
    try {
      for (Closeable some : servers) {
        some.close();
      }
      Folders.delete(dir);
    } catch (IOException e) {
      System.err.println(
          "dev/transcript.sh: cannot clean up " + dir + ", its servers may still run: " + e);
    }
  }

  private static boolean run(Options options, Rehearsal rehearsal, Rehearsal login)
      throws IOException, InterruptedException {
    Transcript plain = new Transcript();
    Transcript other = new Transcript();
    String name = options.self ? "again" : "cluster";
    if (!options.only.equals(List.of(LoginScenario.NAME))) {
      plain.addAll(rehearsal.plain("plain", null, List.of()));
      other.addAll(
          options.self
              ? rehearsal.plain(name, plain, options.settings)
              : rehearsal.cluster(name, plain, Audience.ALL.size(), options.settings));
    }
    if (options.only.isEmpty() || options.only.contains(LoginScenario.NAME)) {
      plain.addAll(login.plain("login-plain", null, List.of(), login.login()));
      other.addAll(
          options.self
              ? login.plain("login-again", null, options.settings, login.login())
              : login.cluster(
                  "login-cluster", null, Audience.ALL.size(), options.settings, login.login()));
    }
    List<Difference> differences = Comparison.of(plain, other);
    if (!options.self) {
      differences.removeIf(Rules::isKeptHistory);
    }
    print(differences, name, plain, System.out);
    if (options.keep != null) {
      Files.createDirectories(options.keep);
      plain.save(options.keep.resolve("plain.txt"));
      other.save(options.keep.resolve(name + ".txt"));
      System.err.println("Transcripts saved in " + options.keep);
    }
    return differences.isEmpty();
  }

  /** Prints the number of steps with differences for each group. */
  private static void summarise(List<Difference> differences, Transcript plain, PrintStream out) {
    Set<String> differing = new TreeSet<>();
    differences.forEach(d -> differing.add(d.step));
    Map<String, int[]> groups = new LinkedHashMap<>();
    for (String step : plain.names()) {
      int[] counts = groups.computeIfAbsent(step.split("/", 2)[0], g -> new int[2]);
      counts[0] += differing.contains(step) ? 1 : 0;
      counts[1]++;
    }
    out.println();
    groups.forEach((g, n) -> out.printf("%-14s %3d of %3d steps differ%n", g, n[0], n[1]));
    out.printf(
        "%d differences in %d of %d steps%n",
        differences.size(), differing.size(), plain.names().size());
  }

  /** Prints the differences of each step after its user actions. */
  private static void print(
      List<Difference> differences, String other, Transcript plain, PrintStream out) {
    String step = "";
    for (Difference difference : differences) {
      if (!difference.step.equals(step)) {
        step = difference.step;
        out.printf("%n%s%n", step);
        if (plain.step(step) != null) {
          plain
              .step(step)
              .getAsJsonArray("did")
              .forEach(d -> out.println("  > " + d.getAsString().replaceAll("\\s+", " ")));
        }
      }
      out.println(difference.text("plain", other));
    }
    summarise(differences, plain, out);
  }
}
