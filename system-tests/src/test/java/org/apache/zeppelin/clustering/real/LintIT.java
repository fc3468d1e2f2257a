// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Shows that each check of {@code dev/lint.sh} fails on a bad new file, and only on new files. */
public class LintIT {

  private static final Path ROOT = InstallScripts.DEV.getParent();
  private static final String HEADER = "// SPDX-License-Identifier: Apache-2.0\n";
  private static final String BAD_SCRIPT = "#!/bin/sh\nls $1\n";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path checkout;
  private String said;

  @Test
  public void eachCheckFailsOnABadNewFile() throws Exception {
    for (String program : List.of("shellcheck", "npm")) {
      assumeTrue(
          program + " is not installed",
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .anyMatch(dir -> Files.isExecutable(Path.of(dir, program))));
    }
    checkout = folder.newFolder().toPath();
    assertEquals(0, run("git", "clone", "-q", "--shared", "--no-checkout", ROOT.toString(), "."));
    write("module/target/classpath.txt", "");
    write("dev/demo.sh", BAD_SCRIPT);
    write("module/src/main/java/wire/Generated.java", "not Java");
    write(".gitattributes", "**/wire/*.java linguist-generated=true\n");
    write("new-script", BAD_SCRIPT);
    write("module/src/test/java/NewTest.java", HEADER + "import java.util.*;\nclass NewTest {}\n");
    write(
        "module/src/main/java/New.java",
        HEADER + "package some;\nclass New { private int count; }\n");
    write("module/src/test/js/new.mjs", "const unused = 1;\n");
    write("module/src/main/resources/new.js", "export const same = (untyped) => untyped;\n");
    // This class has no Javadoc.
    String old =
        "zeppelin-cluster/src/test/java/org/apache/zeppelin/clustering/notes/ViewsTest.java";
    assertEquals(0, run("git", "checkout", "59e6c84c", "--", old));
    assertEquals(0, run("git", "mv", old, "module/src/test/java"));

    int status = run(ROOT.resolve("dev/lint.sh").toString());
    assertEquals(said, 1, status);
    for (String expected :
        List.of(
            "Checkstyle FAILED, files: 2",
            "[AvoidStarImport]",
            "Error Prone FAILED, files: 1",
            "warning: [UnusedVariable]",
            "shellcheck FAILED, files: 1",
            "SC2086",
            "ESLint FAILED, files: 2",
            "no-unused-vars",
            "tsc FAILED, files: 1",
            "TS7006")) {
      assertTrue(expected + " is missing in " + said, said.contains(expected));
    }
    assertFalse(said, said.contains("demo.sh"));
    assertFalse(said, said.contains("ViewsTest"));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(checkout.resolve(name).getParent());
    Files.writeString(checkout.resolve(name), text);
  }

  private int run(String... command) throws IOException, InterruptedException {
    Path output = folder.newFile().toPath();
    int status =
        new ProcessBuilder(command)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start()
            .waitFor();
    said = Files.readString(output);
    return status;
  }
}
