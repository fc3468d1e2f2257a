// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.fixtures.ReleasedFiles;
import org.apache.zeppelin.clustering.metadata.raft.StoredMetadata;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The tables read and write what released jars have stored. */
public class ReleasedRecordsTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void eachReleasedTableHasASample() {
    List<Table<?>> missing = new ArrayList<>(Schema.tables());
    missing.removeIf(table -> table.firstFormat > ReleasedFiles.LAST_FORMAT);
    ReleasedRecords.ALL.forEach(sample -> missing.removeIf(table -> table.hasKey(sample.key)));

    assertEquals("A new table needs since()", List.of(), missing);
  }

  @Test
  public void eachSampleIsWrittenAgainWithTheSameBytes() {
    for (ReleasedRecords.Stored sample : ReleasedRecords.ALL) {
      String name = sample.key + " " + sample.variant;
      Table<?> table =
          Schema.tableOf(sample.key).orElseThrow(() -> new AssertionError("No table has " + name));

      PutCommand again = writeAgain(table, sample.command());

      PutCommand expected = withoutUnreadMembers(sample.command());
      assertEquals(name, expected.toString(), again.toString());
      byte[] bytes = expected.equals(sample.command()) ? sample.bytes : Codec.encode(expected);
      assertArrayEquals(name, bytes, Codec.encode(again));
    }
  }

  /** Release 0.6.0 writes this member of a run, but does not use it. */
  private static PutCommand withoutUnreadMembers(PutCommand stored) {
    if (!Schema.RUNS.hasKey(stored.getKey())) {
      return stored;
    }
    PutCommand copy = stored.deepCopy();
    LockEntry texts = copy.getValue().getLock();
    texts.setOwner(texts.getOwner().replaceFirst("\"savesOwnValues\":(true|false),", ""));
    return copy;
  }

  /** This also compares the session with the declaration. */
  private static <V> PutCommand writeAgain(Table<V> table, PutCommand stored) {
    V value = table.codec.decode(stored.getValue());
    return table.put(table.id(stored.getKey()), value, stored.getSession()).getPut();
  }

  @Test
  public void theStateOfEachFormatIsDeclaredAndDecodes() throws IOException {
    for (int format : ReleasedFiles.FORMATS) {
      assertDeclared(ReleasedFiles.ofFormat(format), "");
    }
  }

  /** These have logins, schedules and the first encodings of runs. */
  @Test
  public void theStateOfEarlyClustersIsDeclaredAndDecodes() throws IOException {
    for (String name : List.of("6b85c655-shared", "59e6c84c-own", "c87ebdd7-own", "c40c2a2e-own")) {
      assertDeclared(Path.of("../system-tests/released", name + ".txt"), "n1/raft/");
    }
  }

  private void assertDeclared(Path recording, String clusterDir) throws IOException {
    Path directory = folder.newFolder().toPath();
    ReleasedFiles.unpack(recording, directory, name -> name.startsWith(clusterDir + "raft/"));

    MetadataView view = StoredMetadata.read(directory.resolve(clusterDir)).view();

    assertFalse(view.rows(Schema.PERMISSIONS).isEmpty());
    assertEquals(recording.toString(), List.of(), SchemaCheck.faults(view));
  }
}
