// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import com.google.common.primitives.Longs;
import com.google.gson.JsonParseException;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.web.Escapes;
import org.apache.zeppelin.clustering.web.JsonDepth;

/**
 * The operation, sender and note ids of a browser's message. Reads them without storing the rest,
 * which can be long. Immutable.
 */
public final class MessageHead {

  private static final Set<String> PARTS =
      Set.of("op", "principal", "ticket", "roles", "clusterBeats", "clusterSeen", "cluster");
  private static final String DATA = "data";
  private static final Set<String> DATA_PARTS =
      Set.of("id", "noteId", "revisionId", "known", "patch");

  /** Zeppelin accepts a number where it expects text. */
  private static final Set<JsonToken> TEXTS = Set.of(JsonToken.STRING, JsonToken.NUMBER);

  private final boolean readable;
  private final Map<String, String> parts;

  private MessageHead(boolean readable, Map<String, String> parts) {
    this.readable = readable;
    this.parts = parts;
  }

  /**
   * Reads a message. If Zeppelin could read the text differently, the result has no parts and is
   * not {@link #readable}. This applies if one of the parts occurs twice, or if only Gson's lenient
   * mode accepts the text. It also applies to a text that nests deeper than {@link JsonDepth#MAX}
   * levels, which would overflow Gson's stack.
   */
  public static MessageHead of(String text) {
    Map<String, String> parts = new HashMap<>();
    try (JsonReader reader = new JsonReader(new StringReader(text))) {
      read(reader, "", PARTS, parts);
      if (reader.peek() == JsonToken.END_DOCUMENT) {
        return new MessageHead(true, parts);
      }
    } catch (IOException | IllegalStateException | JsonParseException | NumberFormatException e) {
      // Not a valid message.
    }
    return new MessageHead(false, Map.of());
  }

  /** Returns false if Zeppelin must not receive the text. */
  boolean readable() {
    return readable;
  }

  private static void read(
      JsonReader reader, String prefix, Set<String> wanted, Map<String, String> parts)
      throws IOException {
    reader.beginObject();
    boolean dataSeen = false;
    while (reader.hasNext()) {
      String name = reader.nextName();
      if (wanted.contains(name)) {
        String value = TEXTS.contains(reader.peek()) ? reader.nextString() : null;
        if (value == null) {
          JsonDepth.skipValue(reader);
        }
        if (parts.containsKey(prefix + name)) {
          throw new IllegalStateException(name + " is there twice");
        }
        parts.put(prefix + name, value);
      } else if (prefix.isEmpty() && name.equals(DATA)) {
        if (dataSeen) {
          throw new IllegalStateException(name + " is there twice");
        }
        dataSeen = true;
        if (reader.peek() == JsonToken.BEGIN_OBJECT) {
          read(reader, DATA + ".", DATA_PARTS, parts);
        } else {
          JsonDepth.skipValue(reader);
        }
      } else {
        JsonDepth.skipValue(reader);
      }
    }
    reader.endObject();
  }

  /** Empty if the message has none. */
  public String operation() {
    return part("op").orElse("");
  }

  public Optional<String> principal() {
    return part("principal");
  }

  public Optional<String> ticket() {
    return part("ticket");
  }

  /** The number of heartbeats that the page had received; empty if the message may be late. */
  Optional<Long> beats() {
    return part("clusterBeats").map(Longs::tryParse);
  }

  /** What the page had seen when it sent a change. */
  Optional<String> seen() {
    return part("clusterSeen");
  }

  /** The sender's roles as a JSON array, according to the browser. */
  Optional<String> roles() {
    return part("roles");
  }

  /** Empty unless the script of a page has sent the message. */
  Optional<Mark> mark() {
    return part("cluster").flatMap(Mark::parse);
  }

  /** True if the message has a patch that deletes more than one key does. */
  boolean deletesText() {
    return data("patch").stream()
            .flatMap(String::lines)
            .filter(line -> line.startsWith("-"))
            .map(line -> Escapes.decode(line.substring(1)).replace("\r\n", "\n"))
            .mapToInt(text -> text.codePointCount(0, text.length()))
            .sum()
        > 1;
  }

  /** Returns a field of the message's data that is among {@link #DATA_PARTS}. */
  Optional<String> data(String name) {
    return part(DATA + "." + name);
  }

  private Optional<String> part(String name) {
    return Optional.ofNullable(parts.get(name));
  }
}
