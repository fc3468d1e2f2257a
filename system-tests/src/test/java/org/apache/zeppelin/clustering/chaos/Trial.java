// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs the clients while the faults of the schedule occur, and then checks the guarantees. */
final class Trial {

  private static final int LONGEST_ROUND_SECONDS = 80;
  private static final int AFTERWARDS_MILLIS = 6_000;
  private static final int ORPHAN_SECONDS = 30;
  private static final int AGREE_SECONDS = 20;
  private static final int NOTES_SECONDS = 90;
  private static final int STOP_SECONDS = 90;

  /** Notes are released 20 s after their last use. */
  private static final int RELEASE_SECONDS = 90;

  private final Options options;
  private final List<Fault> schedule;
  private final Network network;
  private final Disks disks;
  private final TestServers servers;
  private final ExistingNotes notes;
  private final Findings findings;

  Trial(
      Options options,
      List<Fault> schedule,
      Network network,
      Disks disks,
      TestServers servers,
      ExistingNotes notes,
      Findings findings) {
    this.options = options;
    this.schedule = schedule;
    this.network = network;
    this.disks = disks;
    this.servers = servers;
    this.notes = notes;
    this.findings = findings;
  }

  void run() throws IOException, InterruptedException {
    Api ann = Api.login(servers, 1, "ann", "spring");
    Api bob = Api.login(servers, 1, "bob", "autumn");
    Health health = new Health(servers, ann);
    if (!health.awaitNotes(servers.all(), Instant.EPOCH, NOTES_SECONDS)) {
      throw new IOException("the servers did not get all notes: see " + servers.dir());
    }
    findings.say("all servers are online");
    List<Api> organizers = new ArrayList<>();
    for (int user = 1; user <= options.organizers; user++) {
      organizers.add(Api.login(servers, 1, TreeClients.login(user), TreeClients.PASSWORD));
    }
    MetadataClients metadata = new MetadataClients(servers, findings);
    Folders folders = new Folders(servers, ann, findings);
    EditClients edits = new EditClients(servers, ann, folders, notes, findings);
    RunClients runs = new RunClients(servers, ann, findings);
    CronNotes cron = new CronNotes(servers, ann, findings);
    cron.make();
    NoteRunClients noteRuns = new NoteRunClients(servers, ann, findings);
    noteRuns.make();
    Work work = new Work(findings, options.pauseFactor);
    Work steady = new Work(findings, 1);
    PythonFaults python = new PythonFaults(servers, ann, findings);
    HealthClients healthClients = new HealthClients(ann, findings);
    healthClients.start(steady);
    metadata.start(work, options.seed);
    edits.start(work, options.seed);
    edits.startWriters(steady, options.writers, options.seed);
    runs.start(work, options.seed);
    Work early = new Work(findings, options.pauseFactor);
    noteRuns.start(early, options.seed);
    new PermissionClients(servers, ann, bob, findings).start(work, options.seed);
    PrivateNotes secrets = new PrivateNotes(servers, ann, findings);
    Intruder intruder = new Intruder(servers, secrets, findings);
    secrets.start(work, options.seed);
    intruder.start(work, options.seed);
    ProcessWatch processes = new ProcessWatch(servers.processes(), findings);
    processes.start(steady);
    ReadClients readers = new ReadClients(options.readers, notes, findings);
    readers.start(steady, bob, options.seed);
    TreeClients tree = new TreeClients(servers, findings);
    if (!organizers.isEmpty()) {
      tree.start(steady, organizers, options.seed);
    }
    FootprintWatch footprints = new FootprintWatch(servers, findings);
    // With many notes, its collections would pause all servers for longer than an election timeout.
    if (!options.hasManyNotes()) {
      footprints.start(steady);
    }
    Leader leader = new Leader(servers, ann);
    Nemesis nemesis =
        new Nemesis(
            servers,
            network,
            new Targets(servers, ann, leader),
            new Storage(servers, disks, health, leader, findings),
            folders,
            python,
            findings);
    nemesis.play(schedule);
    findings.say("the faults have ended");
    if (!servers.awaitOnline()) {
      findings.violation("all servers are online after the faults", "a server is not ready");
    } else {
      findings.say("all servers are online again");
    }
    python.check();
    healthClients.awaitGreen();
    // The last runs of whole notes end while the other clients still work.
    early.stop(LONGEST_ROUND_SECONDS);
    Thread.sleep(AFTERWARDS_MILLIS);
    work.stop(LONGEST_ROUND_SECONDS);
    noteRuns.awaitEnds();
    steady.stop(LONGEST_ROUND_SECONDS);
    findings.say("the clients have stopped");
    healthClients.check(nemesis.disturbances());
    cron.stop();
    ChangeLog changes = new ChangeLog(processes.deaths(), nemesis.disturbances());
    look(health, ann, processes, metadata, edits, runs, cron, changes);
    noteRuns.check(changes);
    GraceTime.violations(changes, runs.runs(), nemesis.disturbances())
        .forEach(what -> findings.violation(GraceTime.KEPT, what));
    processes.explainPairs(changes);
    readers.check(ann);
    tree.check(nemesis.disturbances());
    try {
      secrets.check();
      intruder.check();
      footprints.atTheEnd();
      stop(ann, edits);
    } finally {
      report();
    }
  }

  /**
   * Servers copy the last changes of notes when they stop. An owner can save a note once more when
   * it releases it. If it did so after another server has stopped, the copies would differ.
   */
  private void stop(Api ann, EditClients edits) throws IOException, InterruptedException {
    // An owner keeps a note while a browser shows it.
    servers.browsers().forEach(Browser::close);
    boolean released =
        Health.await(
            RELEASE_SECONDS,
            () -> {
              List<JsonObject> owned = ann.list(1, "/cluster/notes");
              return owned != null && owned.isEmpty();
            });
    if (!released) {
      findings.violation("unused notes are released", "not within " + RELEASE_SECONDS + " s");
    }
    if (servers.stopAll(STOP_SECONDS)) {
      edits.checkCopies();
    } else {
      findings.violation("SIGTERM ends all servers", "not within " + STOP_SECONDS + " s");
    }
  }

  private void look(
      Health health,
      Api ann,
      ProcessWatch processes,
      MetadataClients metadata,
      EditClients edits,
      RunClients runs,
      CronNotes cron,
      ChangeLog changes)
      throws IOException, InterruptedException {
    String[] difference = {""};
    boolean named =
        Health.await(
            ORPHAN_SECONDS,
            () -> {
              try {
                difference[0] = processes.difference(ann, 1);
              } catch (IOException e) {
                difference[0] = e.toString();
              }
              return difference[0].isEmpty();
            });
    if (!named) {
      findings.violation(
          "30 s after the end, exactly the processes in the metadata run", difference[0]);
    }
    if (!health.awaitNotes(servers.all(), Instant.EPOCH, NOTES_SECONDS)) {
      findings.violation(
          "at the end, all servers have all notes", "not within " + NOTES_SECONDS + " s");
    }
    metadata.readAll();
    metadata.check(servers.dir().resolve("history"));
    edits.check();
    for (int server : servers.all()) {
      changes.read(Files.readAllLines(servers.changes(server), StandardCharsets.UTF_8));
    }
    changes.conflicts().forEach(c -> findings.violation("all servers apply the same changes", c));
    changes.doubledEpochs().forEach(d -> findings.violation("one process per group and epoch", d));
    changes.reusedProcesses().forEach(r -> findings.violation("a process has one epoch", r));
    changes.stolenClaims().forEach(c -> findings.violation("an epoch has one claim", c));
    cron.check(changes);
    runs.check(options.recovery, changes);
    served(runs, changes);
    // The log grows until the notes that the checks have opened are released.
    String disagreement = health.disagreement(RELEASE_SECONDS + AGREE_SECONDS);
    if (!disagreement.isEmpty()) {
      findings.violation("at the end, all servers have the same metadata", disagreement);
    }
    String undeclared = health.schemaFaults();
    if (!undeclared.isEmpty()) {
      findings.violation("each entry is a row of a declared table", undeclared);
    }
  }

  private void served(RunClients runs, ChangeLog changes) {
    for (RunClients.Run run : runs.runs()) {
      if (run.pid == 0) {
        continue;
      }
      findings.count("runs whose process was checked");
      String older = changes.servedByOlder(run.pid, run.called);
      if (!older.isEmpty()) {
        findings.violation(
            "runs use no process of an older epoch", "run " + run.name + " used " + older);
      }
      if (!changes.knows(run.pid)) {
        findings.violation(
            "runs use only processes in the metadata", "run " + run.name + " used pid " + run.pid);
      }
    }
  }

  private void report() throws IOException {
    List<String> lines = new ArrayList<>();
    findings.figures().forEach((name, n) -> lines.add(String.format("%8d  %s", n, name)));
    findings
        .violations()
        .forEach(
            (promise, all) -> {
              lines.add("VIOLATED " + all.size() + " times: " + promise);
              all.stream().limit(3).forEach(v -> lines.add("    " + v));
            });
    lines.add(
        findings.clean()
            ? "seed " + options.seed + ": nothing is wrong"
            : String.format(
                "seed %d: %d guarantees were violated, the first after %.0f s; see the logs in %s",
                options.seed,
                findings.violations().size(),
                findings.firstMillis() / 1_000.0,
                servers.dir()));
    lines.forEach(System.out::println);
    Path file = servers.dir().resolve("report");
    Files.write(file, lines, StandardCharsets.UTF_8);
  }
}
