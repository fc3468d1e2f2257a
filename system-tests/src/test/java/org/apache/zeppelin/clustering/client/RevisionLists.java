// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import java.util.regex.Pattern;

/** Tells the named revisions from the automatic versions in the list that a page gets. */
public final class RevisionLists {
  private static final Pattern AUTOMATIC =
      Pattern.compile(
          "Before \\S+ (\\w+ed (the|a|all) \\w+|replaced .*)|(Before|After) a .*run (as|by) .*");

  private RevisionLists() {}

  /** What a plain Zeppelin lists too. */
  public static JsonArray named(JsonArray revisions) {
    JsonArray named = new JsonArray();
    for (JsonElement each : revisions) {
      if (!AUTOMATIC.matcher(each.getAsJsonObject().get("message").getAsString()).matches()) {
        named.add(each);
      }
    }
    return named;
  }
}
