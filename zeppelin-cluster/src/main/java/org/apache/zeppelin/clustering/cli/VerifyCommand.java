// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.zeppelin.check.ZeppelinUse;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks that a Zeppelin installation has every member that the module uses. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description =
        "Checks that a Zeppelin installation has every member that the module uses. The exit status"
            + " is 1 if a required member is missing. Warns of changes in code that the module skips.")
final class VerifyCommand extends Subcommand {

  @Parameters(
      paramLabel = "ZEPPELIN_HOME",
      description = "an unpacked release or a built source tree")
  private Path home;

  @Option(
      names = {"-q", "--missing"},
      description = "show only missing members")
  private boolean onlyMissing;

  @Override
  public Integer call() throws IOException {
    ZeppelinDirectory zeppelin = ZeppelinDirectory.of(home);
    List<ZeppelinUse> uses = zeppelin.uses();
    List<ZeppelinUse> missing =
        uses.stream().filter(u -> !u.satisfied()).collect(Collectors.toList());
    PrintWriter out = out();
    List<ZeppelinUse> shown = onlyMissing ? missing : uses;
    if (!shown.isEmpty()) {
      out.print(table(shown));
    }
    String release =
        "Zeppelin " + zeppelin.version() + " (" + Releases.line(zeppelin.version()) + " line)";
    out.println(
        Ansi.AUTO.string(
            missing.isEmpty()
                ? "@|green " + release + " has all members: " + uses.size() + "|@"
                : "@|red "
                    + release
                    + " lacks "
                    + missing.size()
                    + " of "
                    + uses.size()
                    + " members|@"));
    out.flush();
    if (!missing.isEmpty()) {
      return 1;
    }
    try {
      warnOfChangedCode(zeppelin);
    } catch (IOException | RuntimeException e) {
      // The module can run on this Zeppelin all the same.
      err().println("Warning: the code of this Zeppelin was not compared: " + e);
    }
    err().flush();
    return 0;
  }

  private void warnOfChangedCode(ZeppelinDirectory zeppelin) throws IOException {
    PrintWriter err = err();
    Optional<List<String>> changed = zeppelin.notCompared();
    if (changed.isEmpty()) {
      err.println(
          "The code of this Zeppelin was not compared, because it is built with -Pcluster. To"
              + " compare it, verify a build without that profile.");
    } else if (!changed.get().isEmpty()) {
      err.println(
          "Warning: the module can skip or replace the following code, which differs from each"
              + " Zeppelin that the project has compared. If a change is a fix, it may have no"
              + " effect in a cluster.");
      changed.get().forEach(err::println);
    }
  }

  private static Table table(List<ZeppelinUse> uses) {
    Table table = new Table("", "class", "member", "to");
    for (ZeppelinUse use : uses) {
      for (ZeppelinUse.Form form : use.forms()) {
        table.add(state(use, form), form.type(), form.member(), use.purpose());
        if (!form.problem().isEmpty()) {
          table.add("", "", form.problem(), "");
        }
      }
    }
    return table;
  }

  /** A missing form is not an error if the installation has another form of the same member. */
  private static String state(ZeppelinUse use, ZeppelinUse.Form form) {
    if (form.present()) {
      return "ok";
    }
    return use.satisfied() ? "-" : "MISSING";
  }
}
