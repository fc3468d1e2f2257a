// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.notes.saves.TextDigest;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;

/**
 * What link.js and exchange.js add to the messages of a note's only page, for paragraphs without
 * titles and forms. It repeats nothing: a change that the script would send again has failed.
 */
final class PageProtocol {

  static final String HELLO = "zeppelin-cluster page 1";

  private static final Gson GSON = new Gson();

  private final String id = UUID.randomUUID().toString().replace("-", "");
  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, StringBuilder> parts = new HashMap<>();
  private final Map<Long, CompletableFuture<Long>> unsaved = new HashMap<>();
  private CompletableFuture<Long> done = CompletableFuture.completedFuture(0L);
  private CompletableFuture<Long> saved = done;
  private long beats;
  private boolean perishable = true;
  private long round;
  private long number;
  private boolean opening;

  /** Adds the fields of the script to an opening or a change. A PING has none. */
  synchronized void mark(JsonObject message) {
    String op = message.get("op").getAsString();
    if (op.equals("PING")) {
      return;
    }
    JsonObject data = message.getAsJsonObject("data");
    if (op.equals("GET_NOTE")) {
      round = ++number;
      opening = true;
      unsaved.clear();
      done = CompletableFuture.completedFuture(0L);
      saved = done;
      data.addProperty("known", "");
      message.addProperty("cluster", "open " + id + " " + round + " " + number);
    } else {
      String mark = "change " + id + " " + round + " " + ++number;
      if (data.has("paragraph")) {
        String after = data.get("paragraph").getAsString();
        String before = texts.put(data.get("id").getAsString(), after);
        mark += " " + TextDigest.of(before) + " " + TextDigest.of(after);
        message.addProperty("clusterSeen", TextDigest.of(""));
      }
      message.addProperty("cluster", mark);
      if (perishable) {
        message.addProperty("clusterBeats", beats);
      }
      done = new CompletableFuture<>();
      unsaved.put(number, new CompletableFuture<>());
      saved = saved.thenCombine(unsaved.get(number), Math::max);
    }
  }

  /** From now on, the server also takes a late change, as it takes the script's repetition. */
  synchronized void acceptDelays() {
    perishable = false;
  }

  /** Completes when the next change may be sent. */
  synchronized CompletableFuture<Long> done() {
    return done;
  }

  /** Completes when all changes of the round are saved. */
  synchronized CompletableFuture<Long> saved() {
    return saved;
  }

  /**
   * Returns the message that this text completes, if there is one.
   *
   * @throws IOException if the server has not taken a change, or has ended the round
   */
  synchronized Optional<String> receive(String text) throws IOException {
    String message = text;
    if (text.startsWith("!")) {
      beats++;
    } else if (text.startsWith("+") || text.startsWith(".")) {
      String[] part = text.substring(1).split(" ", 2);
      parts.computeIfAbsent(part[0], any -> new StringBuilder()).append(part[1]);
      if (text.startsWith("+")) {
        return Optional.empty();
      }
      message = parts.remove(part[0]).toString();
    }
    if (message.equals(PageLinks.REOPEN)) {
      throw failure(message);
    } else if (Mark.isReceipt(message)) {
      receipt(data(message));
    } else if (opening && message.contains("\"NOTE\"")) {
      opening = false;
      for (JsonElement each : data(message).getAsJsonObject("note").getAsJsonArray("paragraphs")) {
        JsonObject paragraph = each.getAsJsonObject();
        texts.put(
            paragraph.get("id").getAsString(),
            paragraph.has("text") ? paragraph.get("text").getAsString() : "");
      }
    }
    return Optional.of(message);
  }

  private static JsonObject data(String message) {
    return GSON.fromJson(message, JsonObject.class).getAsJsonObject("data");
  }

  private void receipt(JsonObject receipt) throws IOException {
    long answered = receipt.get("number").getAsLong();
    String outcome = receipt.get("outcome").getAsString();
    if (answered < round || outcome.equals("opening")) {
      return;
    }
    if (outcome.equals("saved")) {
      unsaved.remove(answered).complete(answered);
    } else if (!outcome.equals("done")) {
      throw failure(receipt.toString());
    } else if (answered == number) {
      done.complete(answered);
    }
  }

  private IOException failure(String answer) {
    IOException failure = new IOException("The server answered " + answer);
    done.completeExceptionally(failure);
    saved.completeExceptionally(failure);
    return failure;
  }
}
