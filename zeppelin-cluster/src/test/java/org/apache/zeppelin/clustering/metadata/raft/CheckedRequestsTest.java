// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

/** Tests how a refused request ends a call to Ratis. */
public class CheckedRequestsTest {

  private final ServerCall<String, String> call = mock();
  private final ServerCall.Listener<String> ratis = mock();
  private final CheckedRequests<String> requests =
      new CheckedRequests<>(call, ratis, request -> Optional.of(request).filter("wrong"::equals));

  @Test
  public void acceptedRequestsReachRatis() {
    requests.onMessage("right");
    requests.onHalfClose();

    verify(ratis).onMessage("right");
    verify(ratis).onHalfClose();
    verifyNoInteractions(call);
  }

  @Test
  public void aRefusalEndsTheCallWithItsReason() {
    requests.onMessage("right");
    requests.onMessage("wrong");
    requests.onMessage("later");
    requests.onHalfClose();

    verify(ratis).onMessage("right");
    verifyNoMoreInteractions(ratis);
    ArgumentCaptor<Status> status = ArgumentCaptor.forClass(Status.class);
    verify(call).close(status.capture(), any());
    assertEquals(Status.Code.FAILED_PRECONDITION, status.getValue().getCode());
    assertEquals("wrong", status.getValue().getDescription());
  }
}
