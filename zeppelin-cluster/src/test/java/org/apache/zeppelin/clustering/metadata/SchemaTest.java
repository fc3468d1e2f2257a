// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.junit.Test;

/** The rules for a declaration, and the checks with which other tests hold features to them. */
public class SchemaTest {

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);

  @Test
  public void eachDeclarationIsComplete() {
    for (Table<?> table : Schema.tables()) {
      assertTrue(
          table + " needs a key such as name/<note> or name/word",
          table.pattern.matches("(?=.*/)[a-z-]+(/[a-z-]+)?(/<[a-z]+>)*"));
      assertTrue(table + " needs a known format", table.firstFormat <= Format.UNDERSTOOD);
      assertNotNull(table + " needs backup()", table.backup);
      assertNotNull(table + " needs writtenBy()", table.writers);
      assertNotNull(table + " needs about()", table.description);
    }
  }

  @Test
  public void noKeyBelongsToTwoTables() {
    for (Table<?> table : Schema.tables()) {
      List<Table<?>> owners = new ArrayList<>(Schema.tables());
      owners.removeIf(other -> !other.hasKey(table.key("")));
      assertEquals(List.of(table), owners);
    }
  }

  @Test
  public void noBackupCarriesARowOfASession() {
    for (Table<?> table : Schema.tables()) {
      if (table.sessionTie != Table.SessionTie.NEVER) {
        assertEquals(table.pattern, Table.Backup.DROPPED, table.backup);
      }
    }
  }

  @Test
  public void newTablesHaveAStructOfTheirOwn() {
    for (Table<?> table : Schema.tables()) {
      assertFalse(
          table + " needs a struct in Metadata.thrift",
          table.firstFormat > 0 && table.field() == EntryValue._Fields.LOCK);
    }
  }

  @Test
  public void theCheckOfAStateFindsUndeclaredAndUnreadableEntries() {
    EntryValue word = EntryValue.lock(new LockEntry("word", ""));
    metadata.apply(
        Commands.put("lock/leader", word),
        Commands.put("lock/leaders", word),
        Commands.put("lock/restored", word));

    List<String> faults = SchemaCheck.faults(metadata.local());

    assertEquals(faults.toString(), 2, faults.size());
    assertEquals("no table declares lock/leaders", faults.get(0));
    assertTrue(faults.get(1), faults.get(1).startsWith("cannot decode lock/restored"));
  }

  @Test
  public void theDoublesFindAReaderThatChangesAValue() {
    metadata.setOwners("note", "ann");
    PermissionEntry read = metadata.local().value(Schema.PERMISSIONS, "note").orElseThrow();
    read.getOwners().add("bob");

    AssertionError found =
        assertThrows(
            AssertionError.class, () -> metadata.apply(Schema.PERMISSIONS.put("note", read)));

    assertEquals("a reader has changed permission/note without a deepCopy()", found.getMessage());
  }
}
