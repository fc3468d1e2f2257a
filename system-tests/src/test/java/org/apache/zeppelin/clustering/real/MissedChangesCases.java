// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests what the others do while server 1 is down, and what it has after its restart. */
public class MissedChangesCases {

  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;

  private static final String SETTINGS = "/interpreter/setting";

  private final RealCluster cluster = SHARED.cluster();

  @Test
  public void othersTakeOverAndTheRestartedServerHasTheirChanges() throws Exception {
    String open = cluster.note(1, "open");
    String paragraph = cluster.paragraph(1, open, "%sample echo start");
    String closed = cluster.note(1, "closed", "%sample echo x");
    String removed = cluster.note(2, "removed");
    awaitAnswer(1, "/notebook", all -> all.contains(removed));
    cluster.sampleSetting("stays", Map.of());
    cluster.sampleSetting("abandoned", Map.of());
    setZone(1, "CET");

    killOwnerBetweenEdits(open, paragraph);
    cluster.await(
        "the job of a note without an owner",
        () -> cluster.get(3, "/notebook/jobmanager/").getAsJsonObject(),
        jobs -> JobManagerCases.statuses(jobs, closed).equals(List.of("READY")));
    String added = cluster.note(2, "added");
    cluster.delete(3, "/notebook/" + removed);
    cluster.changeProperty(2, "stays", "changed", "meanwhile");
    cluster.delete(3, SETTINGS + "/abandoned");
    setZone(2, "UTC");

    cluster.script("start", "1");
    cluster.awaitOnline(SharedServers.SERVERS);
    for (int server = 1; server <= SharedServers.SERVERS; server++) {
      JsonObject edited = cluster.paragraphOf(server, open, paragraph);
      assertEquals("%sample echo after", edited.get("text").getAsString());
      awaitAnswer(server, "/notebook", all -> all.contains(added) && !all.contains(removed));
      awaitAnswer(server, SETTINGS, all -> all.contains("meanwhile") && !all.contains("abandoned"));
      awaitAnswer(server, "/helium/config", all -> all.contains("UTC"));
    }
  }

  private void killOwnerBetweenEdits(String note, String paragraph) throws Exception {
    try (Browser author = Browser.open(cluster, 2, note);
        Browser reader = Browser.open(cluster, 3, note)) {
      author.commitText(note, paragraph, "%sample echo before");
      reader.awaitHeard("PARAGRAPH", "echo before");
      int ofAuthor = author.heard("NOTE").size();
      int ofReader = reader.heard("NOTE").size();

      cluster.script("kill", "1");

      cluster.await("the note again", () -> author.heard("NOTE"), all -> all.size() > ofAuthor);
      cluster.await("the note again", () -> reader.heard("NOTE"), all -> all.size() > ofReader);
      author.commitText(note, paragraph, "%sample echo after");
      reader.awaitHeard("PARAGRAPH", "echo after");
    }
  }

  private void setZone(int server, String zone) throws Exception {
    cluster.post(server, "/helium/config/clock/test:clock:1", Map.of("zone", zone));
  }

  private void awaitAnswer(int server, String path, Predicate<String> fits) throws Exception {
    cluster.await(path + " on server " + server, () -> cluster.raw(server, path), fits);
  }
}
