// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.interpreters.TestNodes;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** Tests reads and changes of permissions on three servers. */
@Category(Slow.class)
public class PermissionsTest extends PermissionServers {

  @Rule public final TestThreads threads = new TestThreads();

  @Test
  public void theListenerIsCalledOnlyForRealChanges() throws Exception {
    make(0, "n", ANNS);
    permissions.get(0).change("n", present -> readers(present, "bob"));
    assertEquals(List.of("n"), changed);
    changed.clear();
    permissions.get(0).change("n", present -> present);
    assertEquals("nothing has changed", List.of(), changed);
  }

  @Test
  public void aChangeIsEffectiveOnAllServersAtOnce() throws Exception {
    make(0, "n", ANNS);
    for (int round = 0; round < 50; round++) {
      Permission wanted = readers(ANNS, "r" + round);
      permissions.get(0).change("n", p -> wanted);
      for (Permissions each : permissions) {
        assertEquals(Optional.of(wanted), each.of("n"));
      }
    }
  }

  @Test
  public void aListingContainsAllChangesCommittedBeforeIt() throws Exception {
    make(0, "n", ANNS);
    for (int round = 0; round < 50; round++) {
      Permission wanted = readers(ANNS, "r" + round);
      permissions.get(0).change("n", p -> wanted);
      Permissions lister = permissions.get(1 + round % 2);
      lister.beginListing();
      try {
        assertEquals(Optional.of(wanted), lister.of("n"));
      } finally {
        lister.endListing();
      }
    }
  }

  /** Otherwise, a slow listing would show the name that a note got after it became private. */
  @Test
  public void aListingContainsChangesThatWereAppliedDuringIt() throws Exception {
    make(0, "n", Permission.PUBLIC);
    Permissions lister = permissions.get(1);
    lister.beginListing();
    try {
      assertEquals(Optional.of(Permission.PUBLIC), lister.of("n"));
      permissions.get(0).change("n", p -> ANNS);
      nodes.get(1).metadata.get(Keys.permission("n")).get();
      assertEquals(Optional.of(ANNS), lister.of("n"));
    } finally {
      lister.endListing();
    }
  }

  /** Lists filter what was collected earlier: jobs, hits and runs of a note that is removed now. */
  @Test
  public void aListingDeniesARemovedNoteToEverybody() throws Exception {
    make(0, "n", ANNS);
    nodes.get(0).metadata.commit(List.of(Commands.delete(Keys.permission("n")))).get();
    Permissions lister = permissions.get(1);
    lister.beginListing();
    try {
      assertEquals(Optional.of(false), lister.of("n").map(Permission::known));
    } finally {
      lister.endListing();
    }
  }

  @Test
  public void concurrentChangesOfOneNoteAreAllKept() throws Exception {
    make(0, "n", Permission.PUBLIC);
    Kind[] kinds = Kind.values();
    threads.runAll(
        kinds.length,
        4,
        i -> permissions.get(0).change("n", p -> p.with(kinds[i], Set.of(kinds[i].name()))));
    Permission seen = permissions.get(2).of("n").get();
    for (Kind kind : Kind.values()) {
      assertEquals(Set.of(kind.name()), seen.names(kind));
    }
  }

  @Test
  public void onlyTheOwnerOfTheNoteCanChangeItsPermissions() throws Exception {
    make(0, "n", ANNS);
    assertThrows(IOException.class, () -> permissions.get(1).change("n", p -> Permission.PUBLIC));
    assertEquals(Optional.of(ANNS), permissions.get(1).of("n"));
  }

  @Test
  public void permissionsThatWereNeverSetCannotBeChanged() throws Exception {
    own(0, "n");
    assertThrows(IOException.class, () -> permissions.get(0).change("n", p -> Permission.PUBLIC));
    assertEquals(Optional.empty(), permissions.get(0).of("n"));
  }

  @Test
  public void aServerWithoutMajorityDeniesListsAndChanges() throws Exception {
    make(0, "n", Permission.PUBLIC);
    nodes.get(1).crash();
    nodes.get(2).crash();
    TestNodes.await("the session is not usable", () -> nodes.get(0).servers.session().isEmpty());
    Permission said = permissions.get(0).of("n").get();
    assertFalse(said.known());
    for (Kind kind : Kind.values()) {
      String name = said.names(kind).iterator().next();
      assertTrue(name, name.contains(nodes.get(0).id));
    }
    assertThrows(IOException.class, () -> permissions.get(0).beginListing());
    permissions.get(0).beginListingLater();
    assertFalse(permissions.get(0).of("n").get().known());
    permissions.get(0).endListing();
    assertThrows(IOException.class, () -> permissions.get(0).change("n", p -> ANNS));
  }

  @Test
  public void aServerWithoutMajorityDeniesAccessBeforeItsSessionEnds() throws Exception {
    make(1, "n", Permission.PUBLIC);
    nodes.get(1).crash();
    nodes.get(2).crash();
    // The session of server 0 may still be usable, but server 0 does not own the note.
    assertFalse(permissions.get(0).of("n").get().known());
  }
}
