// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.junit.Test;

/** Results in the formats of Zeppelin's interpreters. */
public class ErrorLineTest {

  private static final String FRAMES =
      "Traceback (most recent call last):\n  File \"<stdin>\", line 2, in <module>\n";

  private static void finds(String before, String line, String after) {
    assertEquals(line, ErrorLine.of(List.of("output", before + line + after)));
  }

  @Test
  public void spark() {
    finds("loading\n", "java.lang.RuntimeException: no data", "\n  ... 47 elided");
    finds(
        "java.io.IOException: handled\n",
        "org.apache.spark.SparkException: Job aborted",
        "\n\tat a.B.c\nDriver stacktrace:\n  at a.B.c\nCaused by: java.lang.Error: x");
    finds("loading\n", "<console>:23: error: not found: value x", "\n  x\n  ^");
    finds(
        "Py4JJavaError: An error occurred while calling o1.load.\n: ",
        "java.io.IOException: no file",
        "\n\tat a.B.c");
  }

  @Test
  public void python() {
    finds("Fail to execute line 2: {}[1]\n" + FRAMES, "KeyError: 1", "\n");
    finds(FRAMES + "KeyError: 1\n\nDuring handling:\n\n" + FRAMES, "Late: 3 days", "\nhint: x");
    finds(FRAMES, "StopIteration", "");
  }

  @Test
  public void ipython() {
    String result =
        "loading\n\033[0;31m-----\033[0m\n\033[0;31mKeyError\033[0m  Traceback (most recent call"
            + " last)\nCell In[1], line 2\n----> 2 {}[1]\n\n\033[0;31mKeyError\033[0m: 1";
    assertEquals("KeyError: 1", ErrorLine.of(List.of(result)));
    finds("  Cell In[1], line 1\n    a b\n      ^\n", "SyntaxError: invalid syntax", "\n");
  }

  @Test
  public void shell() {
    assertEquals(
        "cat: x: No such file (ExitValue: 1)",
        ErrorLine.of(List.of("loading\ncat: x: No such file\n", "ExitValue: 1")));
    assertEquals(
        "java.lang.Error: x (ExitValue: 1)",
        ErrorLine.of(List.of("java.lang.Error: x\n\tat a.B.c\n", "ExitValue: 1")));
    assertEquals("ExitValue: 3", ErrorLine.of(List.of("ExitValue: 3")));
  }

  @Test
  public void sql() {
    String statement = "\nError happens in sql: select *\nfrom t\n";
    finds(statement, "org.apache.spark.sql.AnalysisException: no t", "\n'Project [*]\n\tat a.B.c");
    finds(statement, "[DIVIDE_BY_ZERO] Division by zero.", "\n== SQL ==");
    finds("", "ERROR: relation \"t\" does not exist", "\n  Position: 15");
    assertEquals(
        "a.ParseException: bad input",
        ErrorLine.of(List.of(statement + "a.ParseException: \nbad input")));
  }

  @Test
  public void otherErrorsKeepTheirFirstLine() {
    finds("\n", "Interpreter x not found", "\nAdd it");
    finds("", "org.apache.zeppelin.interpreter.InterpreterException: no start", "\nError: in log");
    finds("\033[0m", "", "");
  }
}
