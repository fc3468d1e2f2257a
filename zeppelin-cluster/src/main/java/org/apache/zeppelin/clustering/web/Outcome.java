// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.annotations.SerializedName;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;

/** The answer to a request, in the JSON format of Zeppelin's REST API. Immutable. */
final class Outcome {

  static final Outcome DONE = done("", null);
  static final Outcome NOT_LOGGED_IN = new Outcome(401, "UNAUTHORIZED", "Log in first", null);

  private static final Gson GSON = new Gson();

  final transient int status;

  @SerializedName("status")
  final String name;

  final String message;
  final Object body;

  private Outcome(int status, String name, String message, Object body) {
    this.status = status;
    this.name = name;
    this.message = message;
    this.body = body;
  }

  /**
   * @param body its fields are written as JSON; null if there is none
   */
  static Outcome done(String message, Object body) {
    return new Outcome(200, "OK", message, body);
  }

  static Outcome invalid(String message) {
    return new Outcome(400, "BAD_REQUEST", message, null);
  }

  static Outcome notAllowed(String method) {
    return new Outcome(405, "METHOD_NOT_ALLOWED", "Method not allowed: " + method, null);
  }

  static Outcome missing(String message) {
    return new Outcome(404, "NOT_FOUND", message, null);
  }

  static Outcome forbidden(String message) {
    return new Outcome(403, "FORBIDDEN", message, null);
  }

  static Outcome conflict(String message) {
    return new Outcome(409, "CONFLICT", message, null);
  }

  static Outcome failed(String message) {
    return failed(message, null);
  }

  static Outcome failed(String message, Object body) {
    return new Outcome(503, "SERVICE_UNAVAILABLE", message, body);
  }

  static Outcome error(String message) {
    return new Outcome(500, "INTERNAL_SERVER_ERROR", message, null);
  }

  Answer answer() {
    return new Answer(status, GSON.toJson(this));
  }
}
