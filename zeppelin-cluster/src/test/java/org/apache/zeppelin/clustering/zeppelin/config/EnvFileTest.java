// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.Test;

/** Which lines of zeppelin-env.sh are reported. */
public class EnvFileTest {

  private static int problems(String text) {
    return EnvFile.problems(text.replace("@", "ZEPPELIN_CLUSTER_ADDR"), Set.of()).size();
  }

  @Test
  public void aValueThatTheShellCutsOrKeepsForItselfIsReported() {
    for (String text :
        List.of(
            "export @=a:1, b:1",
            "export @ = a:1",
            "@=a:1",
            "\ufeffexport @=a:1",
            "@=a:1\n# export @")) {
      assertEquals(text, 1, problems(text));
    }
  }

  @Test
  public void usualLinesAreNot() {
    for (String text :
        List.of(
            "export @=a:1 # ours\r\n",
            "export @='a:1, b:1'",
            "@=a:1; export @",
            "# @=a:1",
            "export @=$(cat a b)",
            "export @=a:1 B=2",
            "if false; then\n  export @=a:1\nfi",
            "ZEPPELIN_CLUSTER_HOME=/opt")) {
      assertEquals(text, 0, problems(text));
    }
  }
}
