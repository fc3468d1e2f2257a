// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.shiro.util.AntPathMatcher;
import org.junit.Test;

/** The examples of {@code [urls]}, of which Shiro applies the first rule that matches. */
public class UrlExamplesTest {

  private static String filters(String example, String path) throws IOException {
    return Files.readAllLines(Path.of("..", example)).stream()
        .dropWhile(line -> !line.equals("[urls]"))
        .map(line -> line.split(" = ", 2))
        .filter(rule -> new AntPathMatcher().matches(rule[0], path))
        .findFirst()
        .orElseThrow()[1];
  }

  /** After 0.12.1, Zeppelin's pages need it to export and import notes. */
  @Test
  public void onlyTheConfigurationForPagesIsOpen() throws IOException {
    for (String example : List.of("conf/shiro-ldap.ini", "conf/shiro-oidc.ini", "docs/logins.md")) {
      assertEquals(example, "anon", filters(example, "/api/configurations/client"));
      assertTrue(example, filters(example, "/api/configurations/all").endsWith("roles[admin]"));
    }
  }
}
