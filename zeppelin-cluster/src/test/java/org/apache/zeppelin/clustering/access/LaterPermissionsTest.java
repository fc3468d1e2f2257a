// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Permission.Kind;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.junit.Test;

/** Tests which permissions a note has after a rollback. */
public class LaterPermissionsTest {

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);

  private static Permission of(String owner, String... others) {
    Set<String> names = Set.of(others);
    return Permission.PUBLIC
        .with(Kind.OWNERS, Set.of(owner))
        .with(Kind.WRITERS, names)
        .with(Kind.RUNNERS, names)
        .with(Kind.READERS, names);
  }

  private Permission after(Permission old, Map<String, Permission> later) throws IOException {
    metadata.apply(
        EntryCommands.found("note", 0, "/note"), Schema.PERMISSIONS.put("note", old.entry()));
    metadata.apply(LaterPermissions.revoke(metadata.local(), later).toArray(new Command[0]));
    return Permission.of(metadata.local().value(Schema.PERMISSIONS, "note").orElseThrow());
  }

  private Permission after(Permission old, Permission later) throws IOException {
    return after(old, Map.of("note", later));
  }

  @Test
  public void revocationsAreRepeated() throws IOException {
    assertEquals(of("ann", "ann"), after(Permission.PUBLIC, of("ann", "ann")));
    assertEquals(of("ann", "bob"), after(of("ann", "bob", "eve"), of("ann", "bob")));
    assertEquals(of("eve", "eve"), after(of("ann", "ann"), of("eve", "eve")));
  }

  @Test
  public void grantsAreNotRepeated() throws IOException {
    assertEquals(of("ann", "bob"), after(of("ann", "bob"), Permission.PUBLIC));
    assertEquals(of("ann", "bob"), after(of("ann", "bob"), of("ann", "bob", "eve")));
    assertEquals(of("ann", "ann"), after(of("ann", "bob"), of("ann", "eve")));
    assertEquals(FormerPermissions.LOCKED, after(FormerPermissions.LOCKED, of("ann")));
  }

  @Test
  public void aNoteThatWasRemovedSinceIsLeftToItsOwners() throws IOException {
    metadata.addNote("other", "/other");
    assertEquals(of("ann", "ann"), after(of("ann"), Map.of("other", Permission.PUBLIC)));
  }

  @Test
  public void theFileOfAnotherClusterIsRefused() {
    assertThrows(IOException.class, () -> after(of("ann"), Map.of("foreign", of("bob"))));
  }
}
