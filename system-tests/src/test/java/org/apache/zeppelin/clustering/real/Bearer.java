// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;

/** A program that has an API token. Checks that no answer gives it a session. */
final class Bearer {

  private final Caller caller;
  final String id;
  final String secret;

  /**
   * @param created the body of the answer to the creation
   */
  Bearer(JsonElement created) {
    this.id = created.getAsJsonObject().get("id").getAsString();
    this.secret = created.getAsJsonObject().get("token").getAsString();
    this.caller = Caller.http1().withToken(secret);
  }

  /** Creates a token at server 1. */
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
    HttpResponse<String> answer = caller.send(method, url + "/api" + path, Caller.JSON, json, 180);
    List<String> cookies = answer.headers().allValues("Set-Cookie");
    assertFalse(path + " sets " + cookies, cookies.toString().contains("JSESSIONID"));
    return answer;
  }
}
