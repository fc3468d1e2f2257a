// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** An audit log in memory, of a cluster that has the note N at the path /a. */
public final class RecordedAudit {

  final Map<String, String> paths = new HashMap<>(Map.of("N", "/a"));
  private final List<String> lines = new ArrayList<>();
  private boolean on = true;
  private final AuditLog log =
      new AuditLog(logger(), Clock.systemUTC(), "s", id -> Optional.ofNullable(paths.get(id)));

  private Logger logger() {
    return (Logger)
        Proxy.newProxyInstance(
            Logger.class.getClassLoader(),
            new Class<?>[] {Logger.class},
            (proxy, method, arguments) ->
                method.getName().equals("debug") ? lines.add((String) arguments[0]) : on);
  }

  public AuditLog log() {
    return log;
  }

  public void turn(boolean wanted) {
    on = wanted;
  }

  /** Removes the lines, and returns the values of each, without time and server. */
  public List<String> take() {
    List<String> taken = lines.stream().map(RecordedAudit::values).collect(Collectors.toList());
    lines.clear();
    return taken;
  }

  private static String values(String line) {
    JsonObject fields = JsonParser.parseString(line).getAsJsonObject();
    return fields.entrySet().stream()
        .skip(2)
        .map(Map.Entry::getValue)
        .map(RecordedAudit::text)
        .collect(Collectors.joining(" "));
  }

  private static String text(JsonElement value) {
    return value.isJsonPrimitive() ? value.getAsString() : value.toString().replace("\"", "");
  }
}
