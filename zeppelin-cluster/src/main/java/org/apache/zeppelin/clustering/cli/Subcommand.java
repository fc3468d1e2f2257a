// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What all commands need from picocli. The result of a call is the exit status. */
abstract class Subcommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  /** Returns whether the user has typed the option. */
  final boolean given(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** For progress and warnings, so that programs can read the standard output. */
  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints a line at once. */
  final void say(String text) {
    out().println(Words.printable(text));
    out().flush();
  }
}
