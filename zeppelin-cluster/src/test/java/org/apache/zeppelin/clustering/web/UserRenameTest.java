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
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.HomeEntry;
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.junit.Before;
import org.junit.Test;

/** User {@code ann} has a credential and the notes A and B. */
public class UserRenameTest {
  private static final Map<String, String> SECRET = Map.of("db", "secret");

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final DepartedUsers.Cluster cluster = mock(DepartedUsers.Cluster.class);
  private final Map<String, Map<String, String>> stored = new HashMap<>(Map.of("ann", SECRET));
  private String broken = "";
  private UnaryOperator<String> naming = name -> name;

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
    when(cluster.loginName(any())).then(call -> naming.apply(call.getArgument(0)));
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
  public void namesAreReadAsTheLoginReadsThem() throws IOException {
    naming = String::toLowerCase;
    String summary = rename("Anna", false).message;
    assertEquals(Map.of("ann", Map.of(), "anna", SECRET), stored);
    assertEquals(List.of("anna"), owners(Schema.PERMISSIONS, "A"));
    assertTrue(summary, summary.startsWith("Rename of ann to anna."));

    rename(Map.of("from", "ANNA", "to", "ann", "samePerson", true));
    assertEquals(List.of("ann"), owners(Schema.PERMISSIONS, "A"));
    for (String name : List.of("Ann", "Anonymous")) {
      assertThrows(IllegalArgumentException.class, () -> rename(name, false));
    }
  }

  @Test
  public void aUserGetsBackWhatIsStoredUnderASpellingThatCannotLogIn() throws IOException {
    rename("Anna", false);
    naming = String::toLowerCase;
    when(cluster.loginUsers()).thenReturn(Set.of("anna"));
    rename(Map.of("from", "Anna", "to", "anna", "samePerson", true));
    assertEquals(SECRET, stored.get("anna"));
    assertEquals(List.of("anna"), owners(Schema.PERMISSIONS, "A"));
  }

  @Test
  public void theSummaryHasEachRowThatChanges() throws IOException {
    PermissionEntry last =
        new PermissionEntry(List.of("ann", "bob"), List.of(), List.of(), List.of());
    metadata.apply(
        Schema.LAST_PERMISSIONS.put("removed", last),
        Schema.LAST_USED.put("ann", new LastUsedEntry(List.of())));
    for (String scope : List.of("ann", "ann-A", "ann-marie", "anna", "zoe-A")) {
      metadata.apply(Schema.HOMES.put(scope, new HomeEntry(List.of("of " + scope))));
    }
    MetadataView before = metadata.local();
    String plan = rename(Map.of("from", "ann", "to", "zoe", "dryRun", true)).message;
    assertEquals(before.index(), metadata.local().index());
    for (String line :
        List.of(
            "Homes: 2 homes.",
            "Permissions at the removal: 1 note.",
            "Recently used interpreters: 1 list.",
            "personalised")) {
      assertTrue(plan, plan.contains(line));
    }

    assertEquals(plan.replace("Nothing was changed.", "Done."), rename("zoe", false).message);
    MetadataView after = metadata.local();
    assertEquals(Set.of("ann", "ann-A", "zoe"), after.changedSince(before, Schema.HOMES));
    assertEquals(before.value(Schema.HOMES, "ann"), after.value(Schema.HOMES, "zoe"));
    assertEquals(Set.of("zoe"), after.versions(Schema.LAST_USED).keySet());
    assertEquals(List.of("bob", "zoe"), owners(Schema.LAST_PERMISSIONS, "removed"));
    assertEquals(
        "earlier states stay",
        List.of("ann", "bob"),
        before.value(Schema.LAST_PERMISSIONS, "removed").orElseThrow().getOwners());
  }

  private List<String> owners(Table<PermissionEntry> table, String noteId) {
    return metadata.local().value(table, noteId).orElseThrow().getOwners();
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
