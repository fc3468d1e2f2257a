// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.zeppelin.clustering.metadata.records.CopyRecord;
import org.apache.zeppelin.clustering.metadata.records.CopySource;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.metadata.records.LeavingServer;
import org.apache.zeppelin.clustering.metadata.records.MirrorState;
import org.apache.zeppelin.clustering.metadata.records.PlaceRecord;

/** The stored texts of the records about the Git mirror and the copy. */
final class CopyCodecs {
  static final ValueCodec<MirrorState> MIRROR =
      ValueCodec.texts(
          CopyCodecs::mirror,
          state -> state.server,
          state ->
              state.session
                  + "\n"
                  + state.goodMillis
                  + "\n"
                  + state.failures
                  + "\n"
                  + state.failure);

  static final ValueCodec<CopySource> SOURCE =
      ValueCodec.text(
          word -> CopySource.valueOf(word.toUpperCase(Locale.ROOT)),
          source -> source.name().toLowerCase(Locale.ROOT));

  static final ValueCodec<CopyWriterState> WRITER =
      ValueCodec.texts(
          (server, json) -> WriterJson.read(json),
          state -> state.server,
          state -> WriterJson.write(state));

  static final ValueCodec<LeavingServer> LEAVING =
      ValueCodec.texts(LeavingServer::new, leaving -> leaving.server, leaving -> leaving.session);

  static final ValueCodec<CopyRecord> COPIED =
      ValueCodec.texts(
          CopyCodecs::copied,
          last -> last.place,
          last -> last.file + " " + last.text + " " + last.version + lateWord(last.lateIndex));

  static final ValueCodec<Long> REMOVED =
      ValueCodec.text(text -> lateIndex(text.split(" ", -1), 1), late -> "copy" + lateWord(late));

  static final ValueCodec<PlaceRecord> PLACE =
      ValueCodec.texts(
          CopyCodecs::place, place -> place.cluster, place -> place.standing + "\n" + place.mark);

  private CopyCodecs() {}

  private static MirrorState mirror(String server, String text) {
    String[] lines = text.split("\n", 4);
    return new MirrorState(
        lines[0], server, Long.parseLong(lines[1]), Long.parseLong(lines[2]), lines[3]);
  }

  private static CopyRecord copied(String place, String text) {
    String[] words = text.split(" ", -1);
    return new CopyRecord(place, words[0], words[1], Long.parseLong(words[2]))
        .withLateIndex(lateIndex(words, 3));
  }

  private static String lateWord(long lateIndex) {
    return lateIndex == 0 ? "" : " " + lateIndex;
  }

  private static long lateIndex(String[] words, int position) {
    return words.length > position ? Long.parseLong(words[position]) : 0;
  }

  private static PlaceRecord place(String cluster, String text) {
    String[] lines = text.split("\n", 2);
    return new PlaceRecord(cluster, lines[0], lines[1]);
  }

  /** Loaded at its first use, because the command line lacks Gson. */
  private static final class WriterJson {
    private static final Gson GSON = new Gson();

    static CopyWriterState read(String text) {
      JsonObject json = GSON.fromJson(text, JsonObject.class);
      CopyWriterState state = new CopyWriterState();
      state.session = json.get("session").getAsString();
      state.server = json.get("server").getAsString();
      state.proven = json.get("proven").getAsBoolean();
      state.elections = json.get("elections").getAsLong();
      state.location = json.get("location").getAsString();
      state.movedIndex = json.has("movedIndex") ? json.get("movedIndex").getAsLong() : 0;
      json.getAsJsonObject("elsewhere")
          .entrySet()
          .forEach(each -> state.elsewhere.put(each.getKey(), each.getValue().getAsString()));
      state.failed.addAll(texts(json, "failed"));
      state.problems = texts(json, "problems");
      state.outside = texts(json, "outside");
      state.outsideCount = json.get("outsideCount").getAsInt();
      return state;
    }

    private static List<String> texts(JsonObject json, String field) {
      List<String> texts = new ArrayList<>();
      json.getAsJsonArray(field).forEach(text -> texts.add(text.getAsString()));
      return texts;
    }

    static String write(CopyWriterState state) {
      JsonObject json = new JsonObject();
      json.addProperty("session", state.session);
      json.addProperty("server", state.server);
      json.addProperty("proven", state.proven);
      json.addProperty("elections", state.elections);
      json.addProperty("location", state.location);
      json.addProperty("movedIndex", state.movedIndex);
      json.add("elsewhere", GSON.toJsonTree(state.elsewhere));
      json.add("failed", GSON.toJsonTree(new ArrayList<>(state.failed)));
      json.add("problems", GSON.toJsonTree(new ArrayList<>(state.problems)));
      json.add("outside", GSON.toJsonTree(new ArrayList<>(state.outside)));
      json.addProperty("outsideCount", state.outsideCount);
      return GSON.toJson(json);
    }
  }
}
