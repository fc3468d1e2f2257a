// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.zeppelin.clustering.security.PeerNames;
import org.apache.zeppelin.clustering.words.Repeats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects calls to the Raft port from servers that are not members. With a valid certificate they
 * can only ask for the members, which a server must do before it is added.
 */
final class MemberCalls implements ServerInterceptor {

  private static final Logger LOG = LoggerFactory.getLogger(MemberCalls.class);
  private static final String OPEN = "groupInfo";

  private final Predicate<X509Certificate> admitted;
  private final Repeats repeats = new Repeats(System::nanoTime);

  MemberCalls(Predicate<X509Certificate> admitted) {
    this.admitted = admitted;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String refusal = refusal(call);
    if (refusal.isEmpty()) {
      return next.startCall(call, headers);
    }
    tell(refusal, call);
    call.close(Status.PERMISSION_DENIED.withDescription(refusal), new Metadata());
    return new ServerCall.Listener<Q>() {};
  }

  private String refusal(ServerCall<?, ?> call) {
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (session == null) {
      return "The connection does not use TLS";
    }
    try {
      X509Certificate peer = (X509Certificate) session.getPeerCertificates()[0];
      boolean open = OPEN.equals(call.getMethodDescriptor().getBareMethodName());
      return open || admitted.test(peer)
          ? ""
          : "The certificate belongs to no member of the cluster: " + PeerNames.of(peer);
    } catch (SSLPeerUnverifiedException e) {
      return "The client sent no certificate";
    }
  }

  private void tell(String refusal, ServerCall<?, ?> call) {
    Object client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    repeats
        .admit(refusal)
        .ifPresent(
            more ->
                LOG.warn(
                    "Call to the Raft port refused client={} reason={}{}", client, refusal, more));
  }
}
