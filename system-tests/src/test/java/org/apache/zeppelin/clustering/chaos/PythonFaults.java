// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A user whose paragraphs kill Python or exhaust its machine, one at a time. Thread-safe. */
final class PythonFaults extends Workload {

  private static final int RUN_SECONDS = 40;

  /** The first run after a fault may fail with its reason. */
  private static final int ATTEMPTS = 3;

  /** The free memory of the machine during the fault. It exceeds what any other process uses. */
  private static final int ROOM_MIB = 1_200;

  /** The paragraph ends by itself at this size, also without a limit. */
  private static final int MOST_MIB = 2_000;

  private static final String KILL = "import os\nos.kill(os.getpid(), 9)";

  /** Allocates at most 200 MiB/s, and keeps no reference. */
  private static final String EAT =
      "import time\nprint('ate', len([time.sleep(0.1) or b'x' * (20 << 20) for _ in range("
          + MOST_MIB / 20
          + ")]))";

  private static final String LOCATE = "import os\nprint('located', os.uname()[1])";
  private static final Pattern LOCATED = Pattern.compile("located machine([0-9])");

  private final boolean installed;
  private boolean harmed;

  /** All servers must be online. */
  PythonFaults(TestServers servers, Api api, Findings findings) throws InterruptedException {
    super(servers, api, findings);
    this.installed =
        Files.isExecutable(Path.of("/usr/bin/python3"))
            && api.get(1, "/interpreter/setting/python").ok();
  }

  /** Returns why this host cannot make the fault; empty if it can. */
  String obstacle(Fault.Kind kind) throws IOException {
    if (!installed) {
      return "the fault needs /usr/bin/python3, and --zeppelin with a release that has %python";
    }
    if (kind == Fault.Kind.KILL_PYTHON) {
      return "";
    }
    if (!Files.exists(memoryStat(1))) {
      return "the memory of a machine can be limited only with cgroup v1";
    }
    return number(Path.of("/proc/meminfo"), "MemAvailable:") / 1024 < 2 * MOST_MIB
        ? "this host has less than " + 2 * MOST_MIB + " MiB of free memory"
        : "";
  }

  synchronized void kill() throws IOException, InterruptedException {
    int machine = locate();
    harmed = true;
    findings.say("Python is killed on machine " + machine + ": " + run(KILL));
  }

  synchronized void eatMemory() throws IOException, InterruptedException {
    int machine = locate();
    Path stat = memoryStat(machine);
    long usedMib = (number(stat, "rss") + number(stat, "shmem")) >> 20;
    if (servers.away().contains(machine)) {
      // The limit would leave no room for a server that starts.
      throw new IOException("Python runs on machine " + machine + ", which has another fault");
    }
    harmed = true;
    servers.command("memory", machine, String.valueOf(usedMib + ROOM_MIB));
    try {
      findings.say("Python has exhausted machine " + machine + ": " + run(EAT));
    } finally {
      servers.command("memory", machine, "unlimited");
    }
    if (servers.pid(machine) == 0 && !servers.away().contains(machine)) {
      findings.violation("no paragraph ends a server", "server " + machine + " has ended");
    }
  }

  /** To be called after the faults, when all servers are online. */
  synchronized void check() throws InterruptedException {
    try {
      if (harmed) {
        locate();
      }
    } catch (IOException e) {
      findings.violation("a killed Python works again without a restart", e.getMessage());
    }
  }

  /** Starts Python if necessary, and returns the number of its machine. */
  private int locate() throws IOException, InterruptedException {
    String answer = "";
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      answer = run(LOCATE);
      Matcher located = LOCATED.matcher(answer);
      if (located.find()) {
        return Integer.parseInt(located.group(1));
      }
    }
    throw new IOException("Python runs no paragraph: " + answer);
  }

  /** Runs the code in a new note, and returns the beginning of the answer or error. */
  private String run(String code) throws InterruptedException {
    int server =
        servers.all().stream().filter(n -> !servers.away().contains(n)).findFirst().orElse(1);
    String note = api.note(server, "python-" + System.nanoTime());
    if (note == null) {
      return "server " + server + " has created no note";
    }
    Api.Answer answer = api.paragraph(server, note, "%python\n" + code);
    if (answer.ok()) {
      String path = "/notebook/run/" + note + "/" + answer.body().getAsString();
      answer = api.call(server, "POST", path, null, RUN_SECONDS);
    }
    return String.format("%.400s", answer.toString().replaceAll("\\s+", " "));
  }

  private Path memoryStat(int machine) {
    return servers.machine(machine).resolve("cgroup/memory.stat");
  }

  /** Returns the number in the line that begins with this name. */
  private static long number(Path file, String name) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> line.startsWith(name + " "))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElseThrow(() -> new IOException(file + " has no line " + name));
  }
}
