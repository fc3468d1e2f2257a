// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.login.ApiToken;
import org.apache.zeppelin.clustering.login.ApiTokens;

/**
 * Answers {@code /api/cluster/tokens}. Users create, list and revoke their own API tokens.
 * Administrators also list and revoke those of others. Thread safe; methods block.
 */
public final class TokenRequests {

  private final Supplier<ApiTokens> tokens;
  private final Consumer<String> audit;

  /**
   * @param audit receives the id of each new token, on the thread of its request
   */
  public TokenRequests(Supplier<ApiTokens> tokens, Consumer<String> audit) {
    this.tokens = tokens;
    this.audit = audit;
  }

  Outcome list(Request request) {
    JsonArray list = new JsonArray();
    tokens.get().list(visible(request)).forEach(token -> list.add(json(token)));
    return Outcome.done("", list);
  }

  Outcome revoke(Request request) {
    return tokens.get().revoke(request.part(0), visible(request))
        ? Outcome.DONE
        : Outcome.missing("Your list of tokens has no such id");
  }

  private static Predicate<String> visible(Request request) {
    String name = request.asker.name();
    return user -> request.admin || user.equals(name);
  }

  Outcome create(JsonBody body, Asker asker) {
    if (!asker.hasToLogIn()) {
      return Outcome.conflict("This Zeppelin has no logins, so requests need no token");
    }
    if (ApiTokens.isTokenRequest()) {
      return Outcome.forbidden("An API token cannot create another one. Log in instead");
    }
    Set<String> unknown = body.fieldNames();
    unknown.removeAll(Set.of("name", "days"));
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "Unknown field '"
              + String.join("', '", unknown)
              + "': send only name and days. A token has all rights of the login that creates it");
    }
    try {
      ApiTokens.Created created = tokens.get().create(body.text("name", ""), days(body));
      audit.accept(created.token.id);
      JsonObject json = json(created.token);
      json.addProperty("token", created.secret);
      return Outcome.done("", json);
    } catch (ApiTokens.RefusedException e) {
      return Outcome.conflict(e.getMessage());
    }
  }

  private static OptionalInt days(JsonBody body) {
    try {
      String days = body.text("days", "");
      return days.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(days));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("days must be a whole number, such as 30", e);
    }
  }

  private static JsonObject json(ApiToken token) {
    JsonObject json = new JsonObject();
    json.addProperty("id", token.id);
    json.addProperty("user", token.user);
    json.addProperty("name", token.name);
    json.addProperty("created", token.created.toString());
    json.addProperty("expires", token.expires.toString());
    json.addProperty("valid", token.valid);
    return json;
  }
}
