// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;

import com.google.common.collect.Sets;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.Test;

/** Compares docs/openapi.json with the table of routes in {@link RestAnswers}. */
public class OpenApiTest {

  @Test
  public void theFileHasExactlyTheRoutesOfTheTableWithTheirAccess() throws IOException {
    Set<String> served = served();
    Set<String> described = described();
    assertEquals("add to docs/openapi.json", Set.of(), Sets.difference(served, described));
    assertEquals("remove from docs/openapi.json", Set.of(), Sets.difference(described, served));
  }

  private static Set<String> served() {
    RestAnswers answers =
        new RestAnswers(null, null, null, null, null, null, null, null, null, null, null, null, "");
    Set<String> calls = new TreeSet<>();
    for (Route route : answers.routes()) {
      // OpenAPI has no notation for a parameter that can contain slashes.
      String path = "/" + route.template.replace("...}", "}");
      calls.add(call(route.method, path, route.access.name()));
    }
    return calls;
  }

  private static Set<String> described() throws IOException {
    JsonObject file =
        new Gson().fromJson(Files.readString(Path.of("../docs/openapi.json")), JsonObject.class);
    Set<String> calls = new TreeSet<>();
    for (Map.Entry<String, JsonElement> path : file.getAsJsonObject("paths").entrySet()) {
      for (Map.Entry<String, JsonElement> method : path.getValue().getAsJsonObject().entrySet()) {
        if (!method.getKey().equals("parameters")) {
          JsonElement access = method.getValue().getAsJsonObject().get("x-access");
          calls.add(
              call(method.getKey(), path.getKey(), access == null ? "" : access.getAsString()));
        }
      }
    }
    return calls;
  }

  private static String call(String method, String path, String access) {
    return String.format(
        "%s %s x-access=%s",
        method.toLowerCase(Locale.ROOT), path, access.toLowerCase(Locale.ROOT));
  }
}
