// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Separates the lines that {@link RunClients} print from the cluster's notices. Pure functions. */
final class RunOutput {

  /** Notices are sentences. No line of a run begins with a capital letter. */
  private static final Pattern NOTICE = Pattern.compile("(?m)^[A-Z].*\n?");

  private RunOutput() {}

  /** Returns the lines of a result. A successful one must have no notice. */
  static List<String> ofResult(JsonObject paragraph) {
    List<String> messages = new ArrayList<>();
    if (paragraph.has("results") && paragraph.getAsJsonObject("results").has("msg")) {
      for (JsonElement each : paragraph.getAsJsonObject("results").getAsJsonArray("msg")) {
        messages.add(each.getAsJsonObject().get("data").getAsString());
      }
    }
    return String.join("", messages).lines().collect(Collectors.toList());
  }

  /** Returns the text of a running paragraph, which can also say what the run waits for. */
  static String ofStream(Collection<? extends CharSequence> messages) {
    return messages.stream()
        .map(each -> NOTICE.matcher(each).replaceAll(""))
        .collect(Collectors.joining());
  }
}
