// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TokenUser;

/**
 * The fields of one action, and their form in the log: a JSON object in printable ASCII, of limited
 * length. For one thread at a time.
 */
public final class AuditLine {

  static final int MAX_CHARACTERS = 256;
  static final int MAX_ELEMENTS = 50;

  /** A user can send an API token by mistake in place of its id, or as a name. */
  private static final Pattern TOKEN = Pattern.compile(TokenUser.PREFIX + "[0-9a-f]{64}");

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** How an action ended. */
  public enum Outcome {
    OK,
    /** The action was handed to Zeppelin, which executes it later. */
    ACCEPTED,
    REFUSED,
    FAILED,
    /** The user got an error, but the action may have been executed. */
    UNKNOWN
  }

  private final Instant time;
  private final String action;
  private final String user;
  private final Map<String, Object> fields = new LinkedHashMap<>();

  AuditLine(Instant time, String action, String user) {
    this.time = time;
    this.action = action;
    this.user = user;
  }

  /**
   * Adds a field.
   *
   * @param value a text, an integer or a collection; null adds nothing
   */
  public AuditLine with(String name, Object value) {
    if (value != null) {
      fields.put(name, value instanceof Collection ? List.copyOf((Collection<?>) value) : value);
    }
    return this;
  }

  /** Null if the line has no such field. */
  Object get(String name) {
    return fields.get(name);
  }

  String json(String server, Outcome outcome) {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("time", TIME.format(time));
    all.put("server", server);
    all.put("user", user);
    all.put("action", action);
    all.put("outcome", outcome.name().toLowerCase(Locale.ROOT));
    fields.forEach(all::putIfAbsent);
    StringJoiner json = new StringJoiner(",", "{", "}");
    all.forEach(
        (name, value) -> {
          if (value != null) {
            json.add(quoted(name) + ":" + json(value));
          }
        });
    return json.toString();
  }

  private static String json(Object value) {
    if (!(value instanceof List)) {
      return value instanceof Integer ? value.toString() : quoted(value.toString());
    }
    List<?> elements = (List<?>) value;
    StringJoiner json = new StringJoiner(",", "[", "]");
    elements.stream().limit(MAX_ELEMENTS).forEach(each -> json.add(quoted(each.toString())));
    if (elements.size() > MAX_ELEMENTS) {
      json.add(quoted("... " + (elements.size() - MAX_ELEMENTS) + " more"));
    }
    return json.toString();
  }

  /**
   * Escapes more than JSON requires: terminals and editors interpret some characters beyond ASCII,
   * and some logging libraries replace expressions that begin with a dollar sign.
   */
  private static String quoted(String given) {
    String text = TOKEN.matcher(given).replaceAll(TokenUser.PREFIX + "...");
    int end = Math.min(text.length(), MAX_CHARACTERS);
    if (end < text.length() && Character.isHighSurrogate(text.charAt(end - 1))) {
      end--;
    }
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < end; i++) {
      char next = text.charAt(i);
      if (next == '"' || next == '\\') {
        json.append('\\').append(next);
      } else if (next < ' ' || next > '~' || next == '$') {
        json.append(String.format("\\u%04x", (int) next));
      } else {
        json.append(next);
      }
    }
    return json.append(end < text.length() ? "...\"" : "\"").toString();
  }
}
