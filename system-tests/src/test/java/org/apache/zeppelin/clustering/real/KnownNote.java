// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A note about which the cluster knows more than its text. Needs {@link Logins} and schedules. */
final class KnownNote {

  final String id;

  private final RealCluster ann;
  private final RealCluster bob;
  private final String personal;
  private final Map<String, Object> before;

  KnownNote(RealCluster ann, RealCluster bob) throws IOException, InterruptedException {
    this.ann = ann;
    this.bob = bob;
    id = ann.note(1, "known/Plan ä", "%sample echo first", "%sample echo second");
    ann.permit(1, id, List.of("ann", "bob"));
    ann.post(1, "/cluster/runs/" + id, Map.of());
    ann.awaitBody(1, "/cluster/runs/" + id, "\"succeeded\"");
    bob.run(1, id, ann.paragraphIds(1, id).get(1)).success();
    ann.post(1, "/notebook/cron/" + id, Map.of("cron", "0 0 0 1 1 ? 2099"));

    personal = ann.note(1, "known/Personal");
    String paragraph = ann.paragraph(1, personal, "%sample echo shared");
    try (Browser page = Browser.open(bob, 1, personal)) {
      page.say("UPDATE_PERSONALIZED_MODE", Map.of("id", personal, "personalized", "true"));
      // Zeppelin clears a personal result after the start, so the run must not end before that.
      page.run(paragraph, "%sample sleep 500\necho of-bob");
      page.awaitStatus(paragraph, "FINISHED");
    }
    // The answer to an edit follows a save of the whole note.
    String config = "/notebook/" + personal + "/paragraph/" + paragraph + "/config";
    ann.put(1, config, Map.of("title", true));
    ann.awaitBody(1, "/cluster/runs?only=scheduled", id);
    before = facts();
    assertTrue(before.toString(), before.get("users").toString().equals("[\"ann\", \"bob\"]"));
    assertTrue(before.toString(), before.get("personal").toString().contains("of-bob"));
  }

  void assertKept() throws IOException, InterruptedException {
    assertEquals(before, facts());
    ann.awaitBody(1, "/cluster/runs?only=scheduled", id);
  }

  private Map<String, Object> facts() throws IOException, InterruptedException {
    JsonObject note = ann.get(1, "/notebook/" + id).getAsJsonObject();
    Map<String, Object> facts = new TreeMap<>();
    facts.put("path", ann.notePaths(1).get(id));
    facts.put("config", note.get("config"));
    facts.put("texts", fields(note, "text"));
    facts.put("results", fields(note, "results"));
    facts.put("users", fields(note, "user"));
    facts.put("permissions", ann.get(1, "/notebook/" + id + "/permissions"));
    facts.put("runs", ann.get(1, "/cluster/runs/" + id).getAsJsonObject().get("history"));
    facts.put("homes", ann.get(1, "/cluster/homes"));
    facts.put("personal", fields(bob.get(1, "/notebook/" + personal).getAsJsonObject(), "results"));
    return facts;
  }

  private static List<JsonElement> fields(JsonObject note, String name) {
    List<JsonElement> values = new ArrayList<>();
    ZeppelinClient.objects(note.get("paragraphs")).forEach(each -> values.add(each.get(name)));
    return values;
  }
}
