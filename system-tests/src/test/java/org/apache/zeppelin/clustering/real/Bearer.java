// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A program that has an API token. Checks that no answer gives it a session. */
final class Bearer {

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  final String id;
  final String secret;

  /**
   * @param created the body of the answer to the creation
   */
  Bearer(JsonElement created) {
    this.id = created.getAsJsonObject().get("id").getAsString();
    this.secret = created.getAsJsonObject().get("token").getAsString();
  }

  /** Creates a token at server 1. A new cluster refuses that until it has raised its format. */
  static Bearer of(RealCluster user) throws IOException, InterruptedException {
    return user.await(
        "a token",
        () -> new Bearer(user.post(1, "/cluster/tokens", Map.of("name", "pipeline"))),
        any -> true);
  }

  int status(String url, String path) throws IOException, InterruptedException {
    return send("GET", url, path, "").statusCode();
  }

  HttpResponse<String> send(String method, String url, String path, String json)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            HttpRequest.newBuilder(URI.create(url + "/api" + path))
                .timeout(Duration.ofMinutes(3))
                .header("Authorization", "Bearer " + secret)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    List<String> cookies = answer.headers().allValues("Set-Cookie");
    assertFalse(path + " sets " + cookies, cookies.toString().contains("JSESSIONID"));
    return answer;
  }
}
