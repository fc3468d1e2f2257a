// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.RpcUnreachableException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.junit.Before;
import org.junit.Test;

/** A call has been forwarded to the owner, which then does not answer in time. */
public class SlowOwnerTest {

  private static final String OWNER = "b:6000";

  private final OwnerCalls owners = mock(OwnerCalls.class);
  private final Peers peers = mock(Peers.class);
  private final RpcUnreachableException timeout = mock(RpcUnreachableException.class);
  private final RestForwarder forwarder =
      new RestForwarder(owners, peers, Config.DEFAULTS.with(Fixed.NOTE_CALL_MS, 1), "release");

  @Before
  public void callIsPending() throws Exception {
    RestAnswer pending = new RestAnswer(0, ByteBuffer.allocate(0)).setPending("id");
    doReturn(Optional.of(new OwnerCalls.Answer<>(OWNER, pending)))
        .when(owners)
        .call(any(), anyBoolean(), any());
  }

  @Test
  public void theAnswerIsAwaitedWhileTheOwnerHasASession() throws Exception {
    RestAnswer answer = new RestAnswer(200, ByteBuffer.allocate(0));
    when(peers.isListed(OWNER)).thenReturn(true);
    when(peers.callIdempotent(eq(OWNER), anyLong(), any())).thenThrow(timeout).thenReturn(answer);
    assertEquals(Optional.of(answer), forwarder.forward(new RestCall()));
  }

  @Test
  public void theCallFailsWhenTheOwnerIsLost() throws Exception {
    when(peers.callIdempotent(eq(OWNER), anyLong(), any())).thenThrow(timeout);
    IOException error = assertThrows(IOException.class, () -> forwarder.forward(new RestCall()));
    assertTrue(error.getMessage(), error.getMessage().contains(OWNER));
  }

  @Test
  public void aReadGoesOnToTheNextOwner() throws Exception {
    RestAnswer pending = new RestAnswer(0, ByteBuffer.allocate(0)).setPending("id");
    RestAnswer answer = new RestAnswer(200, ByteBuffer.allocate(0));
    doReturn(Optional.of(new OwnerCalls.Answer<>(OWNER, pending)))
        .doReturn(Optional.of(new OwnerCalls.Answer<>("c:6000", answer)))
        .when(owners)
        .call(any(), anyBoolean(), any());
    when(peers.callIdempotent(eq(OWNER), anyLong(), any())).thenThrow(timeout);
    assertEquals(Optional.of(answer), forwarder.forward(new RestCall().setMethod("GET")));
  }

  @Test
  public void aServerThatWasSuspendedAnswersNoReadFromItsOutdatedNote() throws Exception {
    NoteOwners claims = mock(NoteOwners.class);
    when(claims.isOutdated("n")).thenReturn(true);
    Config impatient = Config.DEFAULTS.with(Fixed.USER_WAIT_MS, 1);
    OwnerCalls calls =
        new OwnerCalls(
            claims, new NoteUses(System::nanoTime), peers, impatient, null, System::nanoTime);
    RestForwarder own = new RestForwarder(calls, peers, impatient, "release");
    RestCall read = new RestCall().setMethod("GET").setNoteId("n");
    assertThrows(IOException.class, () -> own.forward(read));

    when(claims.isOutdated("n")).thenReturn(false);
    assertEquals(Optional.empty(), own.forward(read));
  }
}
