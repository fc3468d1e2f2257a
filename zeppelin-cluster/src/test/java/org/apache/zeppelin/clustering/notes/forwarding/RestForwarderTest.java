// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/** The owner of a note answers the REST calls of all servers. */
@Category(Slow.class)
public class RestForwarderTest extends NoteServers {

  @Test
  public void aRestCallIsAnsweredByTheOwnerForItsUser() throws Exception {
    browsers.get(0).say(NOTE, false, "open");
    assertTrue(servers.get(0).notes.requests().forward(call()).isEmpty());
    assertEquals(
        "someone on " + nodes.get(0).id,
        new String(
            servers.get(1).notes.requests().forward(call()).orElseThrow().getBody(),
            StandardCharsets.UTF_8));
  }

  @Test
  public void aReadIsRepeatedWhenTheOwnerIsLost() throws Exception {
    browsers.get(0).say(NOTE, false, "open");
    servers.get(0).uponRest = nodes.get(0)::crash;
    assertTrue(servers.get(1).notes.requests().forward(call()).isEmpty());
  }

  @Test
  public void aWriteIsNotRepeatedWhenTheOwnerIsLost() throws Exception {
    browsers.get(0).say(NOTE, false, "open");
    servers.get(0).uponRest = nodes.get(0)::crash;
    IOException refusal =
        assertThrows(
            IOException.class,
            () -> servers.get(1).notes.requests().forward(call().setMethod("PUT")));
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("may have been executed"));
  }

  /** A server executes at most 256 calls from other servers at the same time. */
  @Test
  public void manyLongRunsDoNotBlockEdits() throws Exception {
    browsers.get(0).say(NOTE, false, "open");
    browsers.get(1).say(NOTE, false, "open");
    Semaphore begun = new Semaphore(0);
    CountDownLatch end = new CountDownLatch(1);
    servers.get(0).uponRest =
        () -> {
          begun.release();
          Await.open(end);
        };
    try {
      List<Future<Boolean>> runs = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        runs.add(
            threads.submit(
                () ->
                    servers.get(1).notes.requests().forward(call().setMethod("POST")).isPresent()));
        // 300 new calls at the same time exceed their timeout on a slow machine.
        begun.acquire();
      }
      browsers.get(1).say(NOTE, true, "edit");
      // A slow owner answers before it has handled the edit.
      await("the edit is stored", () -> storage.get(NOTE).equals(List.of("edit")));
      end.countDown();
      for (Future<Boolean> run : runs) {
        assertTrue(run.get());
      }
    } finally {
      end.countDown();
    }
  }

  private static RestCall call() {
    return new RestCall()
        .setNoteId(NOTE)
        .setUser("someone")
        .setMethod("GET")
        .setPath("notebook/" + NOTE)
        .setBody(ByteBuffer.allocate(0));
  }

  @Test
  public void aCallForAnUnknownNoteIsNotForwarded() throws Exception {
    assertTrue(servers.get(1).notes.requests().forward(call().setNoteId("unknown")).isEmpty());
    assertTrue(nodes.get(0).metadata.list("note/").join().isEmpty());
  }
}
