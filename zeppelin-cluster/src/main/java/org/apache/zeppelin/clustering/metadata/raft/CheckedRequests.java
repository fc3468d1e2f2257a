// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** Passes the requests of a call on to Ratis. The first one that is refused ends the call. */
final class CheckedRequests<Q> extends SimpleForwardingServerCallListener<Q> {

  private final ServerCall<Q, ?> call;
  private final Function<Q, Optional<String>> check;
  private boolean refused;

  /**
   * @param check returns why a request is refused; the caller gets this text
   */
  CheckedRequests(
      ServerCall<Q, ?> call, ServerCall.Listener<Q> ratis, Function<Q, Optional<String>> check) {
    super(ratis);
    this.call = call;
    this.check = check;
  }

  /** Returns a call that passes each reply of Ratis through a function, which keeps its type. */
  static <Q, A> ServerCall<Q, A> replying(ServerCall<Q, A> call, UnaryOperator<Object> change) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      @SuppressWarnings("unchecked")
      public void sendMessage(A reply) {
        super.sendMessage((A) change.apply(reply));
      }
    };
  }

  @Override
  public void onMessage(Q request) {
    if (refused) {
      return;
    }
    Optional<String> refusal = check.apply(request);
    refused = refusal.isPresent();
    if (refused) {
      call.close(Status.FAILED_PRECONDITION.withDescription(refusal.get()), new Metadata());
    } else {
      super.onMessage(request);
    }
  }

  @Override
  public void onHalfClose() {
    if (!refused) {
      super.onHalfClose();
    }
  }
}
