// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import static org.junit.Assert.assertEquals;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.Test;

/** Tests when notes that are older than the cluster become public. */
public class FormerPermissionsTest {

  private static final Permission PUBLIC = Permission.PUBLIC;
  private static final Permission LOCKED = FormerPermissions.LOCKED;
  private static final Permission ANNS = PUBLIC.with(Permission.Kind.READERS, Set.of("ann"));
  private static final String EXAMPLE = "/Spark Tutorial/1. Basics";
  private static final Map<String, String> NOTES = Map.of("a", "/a", "b", "/b", "e", EXAMPLE);

  private static Permission others(Map<String, Permission> kept, Map<String, Permission> loaded) {
    return new FormerPermissions(kept, loaded).ofOthers(NOTES);
  }

  @Test
  public void notesAreLockedUnlessTheFileHasOneOfThem() {
    assertEquals(LOCKED, others(Map.of(), Map.of()));
    assertEquals(LOCKED, others(Map.of("foreign", ANNS, "e", PUBLIC), Map.of()));
    assertEquals(LOCKED, others(Map.of("a", LOCKED), Map.of("a", LOCKED, "b", PUBLIC)));
    assertEquals(PUBLIC, others(Map.of("a", PUBLIC), Map.of()));
    assertEquals(PUBLIC, others(Map.of(), Map.of("a", ANNS)));
  }

  @Test
  public void aNoteThatIsLockedInABackupStaysLockedBesideOthers() {
    Map<String, Permission> backup = Map.of("a", LOCKED, "b", ANNS);
    FormerPermissions file = new FormerPermissions(backup, Map.of());
    assertEquals(LOCKED, file.of("a", file.ofOthers(NOTES)));
    assertEquals(ANNS, file.of("b", file.ofOthers(NOTES)));
    assertEquals(PUBLIC, file.of("e", file.ofOthers(NOTES)));
    Map<String, Permission> returned = Map.of("a", FirstPermissions.LOCKED);
    assertEquals(
        FirstPermissions.LOCKED, new FormerPermissions(returned, returned).of("a", PUBLIC));
  }

  @Test
  public void theExamplesOfANewInstallationArePublic() {
    FormerPermissions none = new FormerPermissions(Map.of(), Map.of());
    assertEquals(PUBLIC, none.ofOthers(Map.of("e", EXAMPLE)));
  }

  @Test
  public void onlyAnEntryUnlocksANote() {
    Map<String, Permission> kept = Map.of("a", ANNS);
    Map<String, Permission> loaded = Map.of("a", LOCKED, "b", PUBLIC);
    FormerPermissions file = new FormerPermissions(kept, loaded);
    assertEquals(Optional.of(ANNS), file.recorded("a"));
    assertEquals(Optional.empty(), file.recorded("b"));
  }
}
