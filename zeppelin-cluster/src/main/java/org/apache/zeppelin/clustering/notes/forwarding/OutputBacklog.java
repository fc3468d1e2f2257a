// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the live output in a queue of messages for browsers. Beyond the limit, a notice replaces
 * each long piece of output. Beyond twice the limit, all output is dropped. Other messages are
 * never changed, so the page gets the paragraph's whole result. Not thread-safe.
 */
final class OutputBacklog {

  private static final Logger LOGGER = LoggerFactory.getLogger(OutputBacklog.class);
  private static final Gson GSON = new Gson();
  private static final Pattern OUTPUT =
      Pattern.compile("\\{\\s*\"op\":\\s*\"(PARAGRAPH|APP)_(APPEND|UPDATE)_OUTPUT\"");
  private static final String NOTICE =
      "\n[Output is left out while the paragraph runs: it arrives faster than it can be sent]\n";
  private static final int HEAP_PART = 32;

  /** Paragraphs that print little lose nothing beside one that floods the queue. */
  private static final int SHORT_CHARS = 1_024;

  private final long maxChars;
  private long chars;
  private boolean logged;

  /** The limit grows with the heap of the server. */
  OutputBacklog() {
    this(Runtime.getRuntime().maxMemory() / HEAP_PART);
  }

  /**
   * @param maxChars the last long message can exceed it, so that output of any size can pass
   */
  OutputBacklog(long maxChars) {
    this.maxChars = maxChars;
  }

  /** Returns the message to queue, if any. Pass it to {@link #left} later. */
  Optional<String> admit(String message) {
    if (!isOutput(message)) {
      return Optional.of(message);
    }
    if (chars >= 2 * maxChars) {
      return Optional.empty();
    }
    String admitted =
        chars < maxChars || message.length() <= SHORT_CHARS ? message : notice(message);
    chars += weight(admitted);
    return Optional.of(admitted);
  }

  /** Call this when a message is no longer in the queue. */
  void left(String message) {
    chars -= isOutput(message) ? weight(message) : 0;
    logged &= chars > 0;
  }

  /** One huge message leaves room for notices. */
  private long weight(String message) {
    return Math.min(message.length(), maxChars / 2);
  }

  private static boolean isOutput(String message) {
    return OUTPUT.matcher(message).lookingAt();
  }

  private String notice(String message) {
    JsonObject json = GSON.fromJson(message, JsonObject.class);
    JsonObject data = json.getAsJsonObject("data");
    data.addProperty("data", NOTICE);
    if (data.has("type")) {
      data.addProperty("type", "TEXT");
    }
    if (!logged) {
      logged = true;
      LOGGER.warn(
          "Live output left out, its queue is full note={} paragraph={} characters={}",
          data.get("noteId"),
          data.get("paragraphId"),
          chars);
    }
    return json.toString();
  }
}
