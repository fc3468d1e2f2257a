// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.metadata.wire.StoreEntry;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.junit.Test;

/** What health says about the remains of earlier releases. */
public class InstallHealthTest {

  private static final ContentEntry TEXT =
      new ContentEntry(new SegmentPointer(1, 1, 1, ByteBuffer.allocate(32)));

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.SAFE_DEFAULTS);
  private final InstallHealth health = new InstallHealth();

  private List<Statement> statements() {
    return health.of(metadata.local(), Map.of());
  }

  @Test
  public void anUnfinishedRestoreIsNamedWhileItIsARemovedNote() {
    metadata.apply(Schema.NOTE_STORE.put(new StoreEntry("id", List.of("a"))));
    metadata.apply(Schema.OPENED_NOTES.put("2LEFT", Flag.SET), Schema.CONTENTS.put("2LEFT", TEXT));
    metadata.addNote("2OTHER", "/Unfinished restores/2OTHER");
    metadata.apply(Schema.CONTENTS.put("2OTHER", TEXT));
    assertEquals(List.of(), statements());
    metadata.apply(Commands.raise(Format.UNDERSTOOD, "test"));
    metadata.apply(new TreeCommand(TreeStep.REMOVE_NOTE, "2OTHER"));

    assertEquals(1, statements().size());
    String steps = statements().get(0).steps.toString();
    assertTrue(steps, steps.contains("2LEFT") && steps.contains("removed --restore ID"));
    assertFalse(steps, steps.contains("2OTHER"));

    metadata.apply(Schema.REMOVED_NOTES.remove("2LEFT"));
    assertEquals(List.of(), statements());
  }
}
