// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.junit.Before;
import org.junit.Test;

/** User {@code ann} has a credential and the notes A and B. */
public class UserRenameTest {
  private static final Map<String, String> SECRET = Map.of("db", "secret");

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final DepartedUsers.Cluster cluster = mock(DepartedUsers.Cluster.class);
  private final Map<String, Map<String, String>> stored = new HashMap<>(Map.of("ann", SECRET));
  private String broken = "";

  @Before
  public void prepare() throws IOException {
    for (String noteId : List.of("A", "B")) {
      metadata.addNote(noteId, "/" + noteId);
      metadata.setOwners(noteId, "ann");
    }
    SharedCredentials credentials = mock(SharedCredentials.class);
    when(cluster.credentials()).thenReturn(credentials);
    when(credentials.of(any()))
        .then(call -> stored.getOrDefault(call.<String>getArgument(0), Map.of()));
    when(credentials.change(any(), any()))
        .then(
            call -> {
              String user = call.getArgument(0);
              UnaryOperator<Map<String, String>> change = call.getArgument(1);
              return stored.put(user, change.apply(stored.getOrDefault(user, Map.of())));
            });
    when(cluster.ask(any())).then(call -> owner(call.getArgument(0)));
  }

  private ClusterRest.Answer owner(ClusterRest.Call call) {
    NoteRename rename = NoteRename.of(call.body());
    if (rename.noteId.equals(broken)) {
      return new ClusterRest.Answer(503, "{\"message\":\"no owner\"}");
    }
    metadata.setOwners(rename.noteId, rename.to);
    return new ClusterRest.Answer(200, "{}");
  }

  private Outcome rename(String to, boolean handOver) throws IOException {
    return rename(Map.of("from", "ann", "to", to, handOver ? "handOver" : "samePerson", true));
  }

  private Outcome rename(Map<String, Object> request) throws IOException {
    String json = new Gson().toJson(request);
    return new UserRename(
            metadata, cluster, new JsonBody(json.getBytes(StandardCharsets.UTF_8)), "dan")
        .run();
  }

  @Test
  public void anInterruptedRenameStaysARename() throws IOException {
    broken = "A";
    String error = assertThrows(IOException.class, () -> rename("anna", false)).getMessage();
    assertTrue(error, error.endsWith("Repeat the same command. Note A: no owner"));
    assertEquals(409, rename("bob", false).status);
    assertEquals(409, rename("anna", true).status);
    broken = "";
    String summary = rename("anna", false).message;
    assertTrue(summary, summary.startsWith("Rename") && summary.contains("Permissions: 1 note."));
    assertEquals(Map.of("ann", Map.of(), "anna", SECRET), stored);
    assertEquals(404, rename("anna", false).status);
  }

  @Test
  public void anInterruptedHandOverStaysOneWithoutItsOption() throws IOException {
    metadata.setOwners("B", "eve");
    broken = "A";
    assertThrows(IOException.class, () -> rename("bob", true));
    broken = "";
    assertEquals(200, rename("bob", false).status);
    assertFalse(stored.containsKey("bob"));
  }

  @Test
  public void anUnknownNameGetsNoCredentialsWithoutAConfirmation() throws IOException {
    assertEquals(409, rename(Map.of("from", "ann", "to", "bob")).status);
    assertEquals(Map.of("ann", SECRET), stored);
  }

  @Test
  public void aKnownNameGetsNoCredentialsEvenWithAConfirmation() throws IOException {
    metadata.setOwners("B", "bob");
    assertEquals(200, rename("bob", false).status);
    assertEquals(Map.of("ann", SECRET), stored);
  }

  @Test
  public void badNamesChangeNothing() {
    long before = metadata.local().index();
    for (String name : List.of("", " ", "ann", "a\nb", "anonymous", "x".repeat(2_000))) {
      assertThrows(IllegalArgumentException.class, () -> rename(name, false));
    }
    assertEquals(before, metadata.local().index());
  }
}
