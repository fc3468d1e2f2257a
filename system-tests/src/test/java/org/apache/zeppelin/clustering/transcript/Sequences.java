// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.real.Logins;

/** Plays random sequences on a plain Zeppelin and a cluster, and compares them after each step. */
final class Sequences implements AutoCloseable {

  private static final List<String> SETTINGS =
      List.of(
          // As by default, processes load their dependencies from the folder of the downloads.
          "zeppelin.dep.localrepo=/var/lib/zeppelin/local-repo",
          // At each run, the job manager reads the notes of earlier sequences. A plain Zeppelin has
          // lost some of them, and the others displace the present notes from its cache.
          "zeppelin.jobmanager.enable=false",
          "zeppelin.cluster.note.idle.ms=1000",
          "zeppelin.cluster.note.move.ms=1",
          // The results must not depend on the size and the load of this host.
          "zeppelin.cluster.placement.threshold.together=1",
          "zeppelin.cluster.warm.memory.fraction=1");

  /** Less than the limit of {@link Await}. */
  private static final long MOST_PATIENCE_NANOS = Duration.ofSeconds(50).toNanos();

  private final Path dir;
  private final long patienceNanos;
  private final Consumer<String> out;

  /** The plain Zeppelin and the cluster. A shutdown hook reads the list, too. */
  private final List<Site> sites = new CopyOnWriteArrayList<>();

  /**
   * @param patience how long a difference must last
   * @param out receives the result of each sequence at its end
   */
  Sequences(Path dir, Duration patience, Consumer<String> out) {
    this.dir = dir;
    this.patienceNanos = Math.min(patience.toNanos(), MOST_PATIENCE_NANOS);
    this.out = out;
  }

  /**
   * Starts all servers, each on its own machine.
   *
   * @param self true for a second plain Zeppelin instead of the cluster
   * @param settings further settings of the cluster, as KEY=VALUE
   */
  void start(boolean self, List<String> settings) throws Exception {
    add("plain", true, List.of());
    add("cluster", self, settings);
  }

  private void add(String name, boolean plain, List<String> more) throws Exception {
    List<String> settings = new ArrayList<>(SETTINGS);
    settings.addAll(more);
    Path folder = Files.createDirectories(dir.resolve(name));
    Path shiro = dir.resolve(name + ".ini");
    String[] options = {"--machines", "--shiro", shiro.toString()};
    Logins.write(shiro);
    Site site;
    if (plain) {
      site = new Site(Stage.plain(folder, settings, options));
    } else {
      site = new Site(Stage.cluster(folder, Sequence.SERVERS, settings, options));
    }
    sites.add(site);
    site.prepare();
  }

  /**
   * Plays {@link LoginScenario}, which needs servers without notes, and returns the differences.
   */
  List<Difference> playLogins() throws Exception {
    List<Transcript> transcripts = new ArrayList<>();
    for (Site site : sites) {
      transcripts.add(
          new LoginScenario(Duration.ofNanos(patienceNanos)).play(site.stage, null, out));
      site.logIn();
    }
    return Comparison.of(transcripts.get(0), transcripts.get(1));
  }

  /** Plays all seeds of the range, and returns a report for each with differences. */
  List<String> play(int first, int last) throws InterruptedException {
    List<String> reports = new ArrayList<>();
    for (int seed = first; seed <= last; seed++) {
      long start = System.nanoTime();
      List<Difference> differences = differences(seed, false);
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      String result = differences.isEmpty() ? "no difference" : "differs";
      out.accept("seed " + seed + ": " + result + ", " + seconds + " s");
      if (!differences.isEmpty()) {
        String report = report(seed, differences);
        reports.add(report);
        out.accept(report);
      }
    }
    out.accept(reports.size() + " of " + (last - first + 1) + " sequences differ");
    return reports;
  }

  /** The steps of the seed, each with its differences. */
  static String report(int seed, List<Difference> differences) {
    List<String> lines = new ArrayList<>();
    lines.add("seed " + seed + ", repeat it with: dev/transcript.sh --seeds " + seed);
    for (Step step : Sequence.of(seed)) {
      lines.add("  > " + step);
      differences.stream()
          .filter(difference -> difference.step.equals(step.toString()))
          .forEach(difference -> lines.add(difference.text("plain", "cluster")));
    }
    return String.join("\n", lines);
  }

  private List<Difference> differences(int seed, boolean again) throws InterruptedException {
    String name = (again ? "again" : "seed") + seed;
    Player plain = new Player(sites.get(0), name);
    Player cluster = new Player(sites.get(1), name);
    List<Difference> all = new ArrayList<>();
    for (Step step : Sequence.of(seed)) {
      FutureTask<Void> onPlain = begin(plain, step);
      String second = failure(begin(cluster, step));
      String first = failure(onPlain);
      // A plain Zeppelin can set a finished paragraph back to RUNNING, and then never answers.
      boolean hangs = first != null && first.contains("no answer: HttpTimeoutException");
      if (hangs && second == null && all.isEmpty() && !again) {
        out.accept("seed " + seed + " begins again: the plain Zeppelin hangs at " + step);
        plain.end();
        cluster.end();
        return differences(seed, true);
      }
      if (first != null || second != null) {
        all.add(new Difference(step.toString(), "failed, so the sequence ends", first, second));
        break;
      }
      // After a disturbance, a read would open the note before the next step does.
      if (!step.operation.disturbs()) {
        all.addAll(compare(step, plain, cluster, all));
      }
    }
    plain.end();
    cluster.end();
    return all;
  }

  private static FutureTask<Void> begin(Player player, Step step) {
    return inBackground(
        () -> {
          player.play(step);
          return null;
        });
  }

  private static <T> FutureTask<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task, "sequence-step").start();
    return task;
  }

  /** Waits for the end of a step. Returns its error, or null. */
  private static String failure(FutureTask<?> task) throws InterruptedException {
    try {
      task.get();
      return null;
    } catch (ExecutionException e) {
      return e.getCause() instanceof Missing ? e.getCause().getMessage() : e.getMessage();
    }
  }

  /** The lasting differences in fields that have not differed earlier in the sequence. */
  private List<Difference> compare(Step step, Player plain, Player cluster, List<Difference> known)
      throws InterruptedException {
    List<Difference> found = new ArrayList<>();
    long start = System.nanoTime();
    try {
      Await.until(
          "equal notes",
          () -> {
            found.clear();
            FutureTask<JsonElement> onCluster = inBackground(cluster::observe);
            JsonElement expected;
            try {
              expected = plain.observe();
            } finally {
              // The next step must not overlap this read.
              failure(onCluster);
            }
            found.addAll(Intended.others(step, expected, onCluster.get()));
            found.removeIf(one -> known.stream().anyMatch(old -> old.where.equals(one.where)));
            return found.isEmpty() || System.nanoTime() - start > patienceNanos;
          });
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      found.add(new Difference(step.toString(), "cannot read the note: " + e, null, null));
    }
    return found;
  }

  /** Stops all servers. */
  @Override
  public synchronized void close() throws IOException {
    if (!sites.isEmpty()) {
      try {
        sites.remove(0).stage.close();
      } finally {
        close();
      }
    }
  }
}
