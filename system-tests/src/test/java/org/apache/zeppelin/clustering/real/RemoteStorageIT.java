// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The relays and the access to files, which other tests rely on, with a plain Zeppelin. */
public class RemoteStorageIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void s3() throws Exception {
    try (RemoteStorage storage = RemoteStorage.s3(folder.newFolder().toPath())) {
      check(storage);
    }
  }

  @Test
  public void hdfs() throws Exception {
    try (RemoteStorage storage = RemoteStorage.hdfs(folder.newFolder().toPath())) {
      check(storage);
    }
  }

  private void check(RemoteStorage storage) throws IOException, InterruptedException {
    try (RealCluster plain =
        Launcher.USUAL.up(folder.newFolder().toPath(), 1, storage.options("--plain"))) {
      String id = plain.note(1, "a b/Plän", "%md first");
      String file = storage.fileOf(id);
      assertEquals("/a b/Plän_" + id + ".zpln", file);
      storage.write("/c d_2OUTSIDE1.zpln", storage.read(file).replace(id, "2OUTSIDE1"));
      assertTrue(storage.read("/c d_2OUTSIDE1.zpln").contains("%md first"));
      storage.delete("/c d_2OUTSIDE1.zpln");
      assertEquals(List.of(), storage.filesOf("2OUTSIDE1"));

      try (StorageRelay.Rule denied = storage.relay().refuse(call -> call.is(Kind.RENAME, id))) {
        assertThrows(
            Throwable.class,
            () -> plain.put(1, "/notebook/" + id + "/rename", Map.of("name", "/Moved")));
        StorageCall call = denied.awaitCall();
        assertEquals(List.of(file, "/Moved_" + id + ".zpln"), List.of(call.file, call.target));
        assertTrue(call.isFrom(plain, 1));
        assertFalse(call.isFrom(plain, 2));
      }

      String other = plain.note(1, "Late");
      try (StorageRelay.Rule held = storage.relay().hold(call -> call.is(Kind.DELETE, other))) {
        var unanswered =
            Caller.http1().begin("DELETE", plain.url(1) + "/api/notebook/" + other, 60);
        held.awaitCall();
        assertFalse(unanswered.isDone());
        plain.script("kill", "1");
        assertEquals(1, storage.filesOf(other).size());
      }
      assertEquals(List.of(), storage.filesOf(other));
    }
  }
}
