// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterSetting;

/**
 * Reduces the settings in a websocket's answers to what pages need. Every user gets these answers,
 * because the rules in {@code [urls]} of {@code shiro.ini} protect only the REST API.
 */
@TouchesZeppelin("send no secret of a setting to a browser")
public final class PublicSettings {
  private static final String INTERPRETERS = "interpreterSettings";
  private static final String CONFIGURATION = "configurations";

  /** Pages read the first two. The port tells which server a load balancer has chosen. */
  private static final Set<String> KEYS =
      Set.of(
          "zeppelin.websocket.max.text.message.size",
          "isRevisionSupported",
          "zeppelin.server.port");

  private PublicSettings() {}

  /** Changes a message that Zeppelin is about to send. */
  public static void reduce(Message message) {
    if (message.get(INTERPRETERS) instanceof List) {
      List<?> all = (List<?>) message.get(INTERPRETERS);
      message.put(
          INTERPRETERS, all.stream().map(PublicSettings::names).collect(Collectors.toList()));
    }
    if (message.get(CONFIGURATION) instanceof Map) {
      Map<Object, Object> needed = new TreeMap<>((Map<?, ?>) message.get(CONFIGURATION));
      needed.keySet().retainAll(KEYS);
      message.put(CONFIGURATION, needed);
    }
  }

  /** A later Zeppelin has reduced the setting itself. */
  private static Object names(Object entry) {
    if (!(entry instanceof InterpreterSetting)) {
      return entry;
    }
    InterpreterSetting setting = (InterpreterSetting) entry;
    Map<String, String> names = new TreeMap<>();
    names.put("id", setting.getId());
    names.put("name", setting.getName());
    names.put("group", setting.getGroup());
    return names;
  }
}
