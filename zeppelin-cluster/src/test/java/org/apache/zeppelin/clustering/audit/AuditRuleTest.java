// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.ws.rs.HttpMethod;
import javax.ws.rs.Path;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.rest.NotebookRestApi;
import org.junit.Test;

/** {@code OperationsPageTest} checks that each websocket operation has a rule. */
public class AuditRuleTest {

  private static String page(String name) throws IOException {
    return Files.readString(new File("../docs", name).toPath());
  }

  private static Set<String> found(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** All routes in Zeppelin's jar, with an x for each variable. */
  private static Set<String> routes()
      throws IOException, URISyntaxException, ClassNotFoundException {
    Set<String> routes = new TreeSet<>();
    File file =
        new File(NotebookRestApi.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (JarFile jar = new JarFile(file)) {
      for (JarEntry entry : jar.stream().collect(Collectors.toList())) {
        if (entry.getName().matches("org/apache/zeppelin/rest/\\w+\\.class")) {
          String name = entry.getName().replace(".class", "").replace('/', '.');
          addRoutes(Class.forName(name, false, AuditRuleTest.class.getClassLoader()), routes);
        }
      }
    }
    return routes;
  }

  private static void addRoutes(Class<?> resource, Set<String> routes) {
    for (Method method : resource.getMethods()) {
      for (Annotation annotation : method.getAnnotations()) {
        HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
        if (verb != null) {
          Path own = method.getAnnotation(Path.class);
          String path =
              resource.getAnnotation(Path.class).value() + "/" + (own == null ? "" : own.value());
          routes.add(
              verb.value()
                  + " "
                  + path.replaceAll("\\{\\w+}", "x").replaceAll("^/+|/+$|(?<=/)/", ""));
        }
      }
    }
  }

  @Test
  public void everyRouteOfZeppelinHasARule() throws Exception {
    Set<String> routes = routes();
    assertTrue(routes.toString(), routes.containsAll(List.of("PUT credential", "POST admin")));
    // The page also has the routes of later releases.
    routes.addAll(found("`((?:POST|PUT|DELETE) [^`]+)`", page("reference/operations.md")));
    assertTrue(routes.contains("PUT notebook/N/revision/R"));
    routes.removeIf(AuditRule::isDecided);
    assertEquals("Add these routes to AuditRule", Set.of(), routes);
  }

  @Test
  public void everyChangeOfTheClusterIsLogged() throws IOException {
    Set<String> routes = found("`((?:POST|DELETE) [^`/][^`]*)`", page("rest-api.md"));
    assertTrue(routes.contains("POST backup"));
    routes.addAll(List.of("POST later", "DELETE later/x", "PUT later/x/y"));
    for (String route : routes) {
      String request = route.replaceFirst(" ", " cluster/");
      assertTrue(route, AuditRule.isDecided(request));
      assertTrue(route, AuditRule.ofCall(request).logs(Outcome.OK));
    }
  }

  @Test
  public void requestsWithoutARuleAreLogged() {
    assertFalse(AuditRule.isDecided("POST later"));
    assertTrue(AuditRule.ofCall("POST later").logs(Outcome.OK));
    assertTrue(AuditRule.ofMessage("LATER").logs(Outcome.FAILED));
    assertEquals("request", AuditRule.ofMessage("POST admin").action());
  }

  @Test
  public void thePageListsAllActions() throws IOException {
    StringBuilder page = new StringBuilder("\n| action | further fields |\n|---|---|\n");
    AuditRule.actions()
        .forEach(
            (action, fields) -> {
              String names = fields.isEmpty() ? "" : "`" + String.join("`, `", fields) + "`";
              page.append("| `" + action + "` | " + names + " |\n");
            });
    TestFiles.assertGenerated(
        "docs/audit.md", "<!-- The rest is generated from AuditRule.java. -->\n", page);
  }
}
