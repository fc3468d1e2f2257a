// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;

/** Lists the interpreter processes. */
@Command(
    name = "processes",
    description = "Lists the interpreter processes. Users without the admin role see their own.")
final class ProcessesCommand extends ReadCommand {

  /** Only administrators get these sums. */
  private Json unused = Json.empty();

  @Override
  Json part(Json status) {
    unused = status.get("unused");
    return status.get("processes");
  }

  @Override
  String text(Json processes, Instant now) {
    if (processes.items().isEmpty()) {
      return "No interpreter process is running." + System.lineSeparator();
    }
    Table table =
        new Table(
            "PROCESS", "USER", "SERVER", "PID", "STARTED", "RUNS", "LAST USE", "MEMORY", "UNUSED");
    for (Json process : processes.items()) {
      table.add(
          process.get("interpreterGroupId").text(),
          process.get("user").text(),
          process.get("server").text(),
          process.get("pid").number() == 0 ? "" : process.get("pid").text(),
          process.get("startTime").time().map(t -> Words.ago(t, now)).orElse("starting"),
          process.get("runs").text(),
          process.get("lastUse").time().map(t -> Words.ago(t, now)).orElse(""),
          process.get("memoryUsed").isAbsent()
              ? ""
              : Words.size(process.get("memoryUsed").number()),
          state(process, now));
      String machine = process.get("machine").text();
      if (!machine.isEmpty() && !machine.equals(process.get("server").text())) {
        String name = process.get("interpreterGroupId").text();
        err()
            .println(Words.printable(name + " and its PID are on the machine of " + machine + "."));
      }
      if (!process.get("application").isAbsent()) {
        err().println(Words.printable(application(process)));
      }
    }
    // Scripts read each line of the standard output as a process.
    err().print(sums());
    err().flush();
    return table.toString();
  }

  private static String application(Json process) {
    Json application = process.get("application");
    String place = application.get("namespace").isAbsent() ? "queue" : "namespace";
    return String.format(
            "%s is %s in %s %s: %s %s",
            process.get("interpreterGroupId").text(),
            application.get("id").text(),
            place,
            application.get(place).text(),
            application.get("link").text(),
            application.get("diagnosis").text())
        .strip();
  }

  private static String state(Json process, Instant now) {
    String stop =
        process
            .get("stopTime")
            .time()
            .map(t -> ", stops in " + Words.time(Duration.between(now, t)))
            .orElse("");
    if (process.get("warm").isTrue()) {
      return "warm" + stop;
    }
    return process.get("idleSeconds").isAbsent() ? "" : "idle" + stop;
  }

  private String sums() {
    if (unused.get("warm").isAbsent()) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "Warm: %d with %s. Idle: %d with %s. Warm starts: %d, used: %d.%n",
        unused.get("warm").number(),
        Words.size(unused.get("warmMemory").number()),
        unused.get("idle").number(),
        Words.size(unused.get("idleMemory").number()),
        unused.get("warmStarts").number(),
        unused.get("warmUses").number());
  }
}
