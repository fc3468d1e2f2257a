// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.DiskState;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the repeated write of {@link DiskWatch}, without a server. */
public class DiskCheckTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** A check that never ends would count as a disk that hangs, until the next restart. */
  @Test
  public void theChecksGoOnAfterAShortageOfHeap() throws Exception {
    AtomicBoolean full = new AtomicBoolean(true);
    DiskWatch watch =
        new DiskWatch(
            new DiskDecision("a:1", 5_000),
            () -> Membership.of(List.of("a:1"), List.of()),
            List::of,
            () -> {},
            () -> {
              if (full.getAndSet(false)) {
                throw new OutOfMemoryError("planted");
              }
              return new Operations(System::nanoTime);
            });
    Path directory = folder.getRoot().toPath();
    try {
      watch.start(Map.of(DiskState.NOTES, directory), new DurableFiles());
      Await.until("the next check", () -> Files.exists(directory.resolve(".disk-check")));
    } finally {
      watch.close();
    }
  }
}
