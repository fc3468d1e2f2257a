// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.ClassRule;
import org.junit.Test;

/** Tests changes of the members while the cluster is running. */
@SpoilsServers("server 1 is no member")
public class MembersCases {

  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  private final RealCluster cluster = SHARED.cluster();

  private List<String> all(int asked, String field) throws IOException, InterruptedException {
    return cluster.servers(asked).stream()
        .map(server -> server.has(field) ? server.get(field).getAsString() : "-")
        .collect(Collectors.toList());
  }

  private String leader(int asked) throws IOException, InterruptedException {
    return cluster.servers(asked).stream()
        .filter(server -> server.get("leader").getAsBoolean())
        .map(server -> server.get("id").getAsString())
        .collect(Collectors.joining());
  }

  @Test
  public void aServerCanBeAddedAndTheFirstOneRemoved() throws Exception {
    String note = cluster.note(1, "kept", "%sample echo before");
    String pid = cluster.run(1, "%sample pid").success();
    List<String> ids = all(1, "id");

    cluster.script("add");
    cluster.awaitOnline(4);
    assertEquals(List.of("voter", "voter", "voter", "listener"), all(4, "role"));
    assertEquals(pid, cluster.run(4, "%sample pid").success());
    String added = cluster.paragraph(4, note, "%sample echo of the fourth");
    assertTrue(cluster.paragraphIds(2, note).contains(added));
    String again = cluster.refused(1, "/cluster/servers", Map.of("address", ids.get(0)));
    assertTrue(again, again.contains(ids.get(0)));
    String leads = cluster.refused(1, "/cluster/leader", Map.of("server", all(1, "id").get(3)));
    assertTrue(leads, leads.contains("listener"));

    String next = leader(1).equals(ids.get(1)) ? ids.get(2) : ids.get(1);
    cluster.post(4, "/cluster/leader", Map.of("server", next));
    cluster.await("the new leader", () -> leader(4), next::equals);

    String first = ids.get(0);
    assertEquals(
        "a server in use must not be removed",
        409,
        cluster.call(2, "DELETE", "/cluster/servers/" + first, null).statusCode());
    cluster.script("drain", "1", "--wait", "60");
    cluster.script("remove", "1");
    cluster.await("removal of server 1", () -> all(2, "id"), servers -> !servers.contains(first));
    assertEquals(List.of("voter", "voter", "voter"), all(2, "role"));
    cluster.awaitText("a log entry", () -> cluster.log(1), "is no member of");
    cluster.await(
        "an error of the removed server",
        () -> cluster.call(1, "GET", "/notebook/" + note, null).statusCode(),
        status -> status >= 400);

    cluster.awaitBody(3, "/cluster/events", "was added to the cluster", first + " was removed");

    cluster.script("stop", "1");
    IOException refusal = assertThrows(IOException.class, () -> cluster.script("start", "1"));
    assertTrue(
        refusal.getMessage(), refusal.getMessage().contains("Server " + first + " is no member"));
    for (int server = 2; server <= 4; server++) {
      assertEquals(pid, cluster.run(server, "%sample pid").success());
      assertTrue(cluster.paragraphIds(server, note).contains(added));
    }
    String events = cluster.raw(3, "/cluster/events");
    String afterRemoval = events.substring(events.indexOf(first + " was removed"));
    assertFalse(events, afterRemoval.contains(first + " was marked as offline"));
    JsonObject address = cluster.get(3, "/cluster/address").getAsJsonObject();
    assertEquals(all(3, "id"), List.of(address.get("clusterAddr").getAsString().split(",")));
    assertAStoppedServerReleasesItsNotesAtOnce();
  }

  private void assertAStoppedServerReleasesItsNotesAtOnce() throws Exception {
    String note = cluster.note(2, "stopped", "%sample echo before");
    int loggedBy3 = cluster.log(3).length();
    int loggedBy4 = cluster.log(4).length();

    cluster.script("stop", "2");

    String added = cluster.paragraph(4, note, "%sample echo after");
    assertTrue(cluster.paragraphIds(3, note).contains(added));
    String logged = cluster.log(3).substring(loggedBy3) + cluster.log(4).substring(loggedBy4);
    assertFalse(logged, logged.contains("Ending session server=" + cluster.id(2)));
  }
}
