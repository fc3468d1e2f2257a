// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSyntaxException;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.heap.Streamed;

/**
 * Takes the schedule and the unfinished jobs out of the JSON of a note, so that no code runs when
 * the note comes back.
 */
final class StoppedText {
  private static final List<String> SCHEDULE =
      List.of("cron", "cronExecutingUser", "cronExecutingRoles");
  private static final List<String> RUN = List.of("isRunning", "inIsolatedMode", "startTime");
  private static final String JOBS = "clusterJobs";
  private static final Set<JsonElement> UNFINISHED =
      Set.of(new JsonPrimitive("RUNNING"), new JsonPrimitive("PENDING"));

  private StoppedText() {}

  /** Parses only a text that can have any of them, because a note can be too large for the heap. */
  static Streamed of(Streamed text) throws IOException {
    for (String word : List.of("cron", JOBS, "startTime", "RUNNING", "PENDING")) {
      if (text.contains(('"' + word + '"').getBytes(UTF_8))) {
        return Streamed.of(HeapRoom.OWN.load(text.length(), () -> stopped(text.whole())));
      }
    }
    return text;
  }

  private static byte[] stopped(byte[] text) throws IOException {
    JsonObject note;
    try {
      note =
          object(
              JsonParser.parseReader(new InputStreamReader(new ByteArrayInputStream(text), UTF_8)));
    } catch (JsonSyntaxException e) {
      // Zeppelin cannot run a damaged note.
      return text;
    }
    SCHEDULE.forEach(object(note.get("config"))::remove);
    RUN.forEach(object(note.get("info"))::remove);
    note.remove(JOBS);
    if (note.get("paragraphs") instanceof JsonArray) {
      for (JsonElement each : note.getAsJsonArray("paragraphs")) {
        JsonObject paragraph = object(each);
        if (paragraph.has("status") && UNFINISHED.contains(paragraph.get("status"))) {
          paragraph.addProperty("status", "ABORT");
        }
      }
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length);
    try (Writer out = new BufferedWriter(new OutputStreamWriter(bytes, UTF_8))) {
      new GsonBuilder().setPrettyPrinting().create().toJson(note, out);
    }
    return bytes.toByteArray();
  }

  private static JsonObject object(JsonElement value) {
    return value instanceof JsonObject ? value.getAsJsonObject() : new JsonObject();
  }
}
