// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.zeppelin.check.ZeppelinUse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a Markdown page that lists every member of Zeppelin that the module uses. */
@Command(
    name = "members",
    mixinStandardHelpOptions = true,
    description =
        "Prints, as Markdown, the Zeppelin members that the module uses and the releases that have"
            + " them.")
final class MembersCommand extends Subcommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "ZEPPELIN_HOME",
      description = "one directory for each release")
  private List<Path> homes;

  @Override
  public Integer call() throws IOException {
    List<String> versions = new ArrayList<>();
    Map<String, Row> hooks = new LinkedHashMap<>();
    Map<String, Row> calls = new LinkedHashMap<>();
    for (Path home : homes) {
      ZeppelinDirectory zeppelin = ZeppelinDirectory.of(home);
      for (ZeppelinUse use : zeppelin.uses()) {
        add(use.how() == ZeppelinUse.How.HOOK ? hooks : calls, use, versions.size());
      }
      versions.add(zeppelin.version());
    }
    PrintWriter out = out();
    out.println("# Members of Zeppelin that the module uses");
    out.println();
    out.println(
        "Generated from the hooks and class files of the module by `java -jar zeppelin-cluster.jar"
            + " members ZEPPELIN_HOME...`.");
    out.println(
        "Each server checks all of them when it starts. `java -jar zeppelin-cluster.jar verify"
            + " ZEPPELIN_HOME` runs the same check.");
    out.println();
    out.println(
        "yes: the release has the member; blank: the release has another form of it, or does not"
            + " need it.");
    section(out, "Methods that call the module (hooks)", hooks, versions);
    section(out, "What the module calls, reads or extends", calls, versions);
    out.flush();
    return 0;
  }

  private static void add(Map<String, Row> rows, ZeppelinUse use, int column) {
    for (ZeppelinUse.Form form : use.forms()) {
      rows.computeIfAbsent(form.toString(), name -> new Row(form))
          .add(use.purpose(), column, form.present() ? "yes" : use.satisfied() ? "" : "MISSING");
    }
  }

  private static void section(
      PrintWriter out, String title, Map<String, Row> rows, List<String> versions) {
    out.println();
    out.println("## " + title);
    out.println();
    out.println("| class | member | what for | " + String.join(" | ", versions) + " |");
    out.println("|---|---|---|" + "---|".repeat(versions.size()));
    rows.values().forEach(row -> out.println(row.line(versions.size())));
  }

  /** A row of the table, for one member. */
  private static final class Row {
    private final ZeppelinUse.Form form;
    private final Set<String> purposes = new LinkedHashSet<>();
    private final Map<Integer, String> states = new HashMap<>();

    Row(ZeppelinUse.Form form) {
      this.form = form;
    }

    void add(String purpose, int column, String state) {
      purposes.addAll(List.of(purpose.split("; ")));
      states.put(column, state);
    }

    String line(int columns) {
      StringBuilder line = new StringBuilder("| `");
      line.append(form.type().replace("org.apache.zeppelin.", "")).append("` | ");
      line.append(form.member().isEmpty() ? "" : "`" + form.member() + "`").append(" | ");
      line.append(String.join("; ", purposes)).append(" |");
      for (int column = 0; column < columns; column++) {
        line.append(' ').append(states.getOrDefault(column, "")).append(" |");
      }
      return line.toString();
    }
  }
}
