// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.BooleanSupplier;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.common.collect.Iterables;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;

/**
 * Ratis's gRPC transport, extended to register each log appender in {@link Appenders}, to use the
 * module's TLS context for connections to other servers, and to send the identity of the cluster.
 */
public final class AppendersRpc implements RpcType {

  private static final String APPENDERS = "zeppelin.cluster.appenders";
  private static final String WITHDRAWN = "zeppelin.cluster.withdrawn";
  private static final String TLS = "zeppelin.cluster.tls";
  private static final String IDENTITY = "zeppelin.cluster.identity";

  /** Ratis creates this object by its class name. */
  public AppendersRpc() {}

  /**
   * Configures a Ratis server to register its log appenders in {@code appenders}.
   *
   * @param withdrawn while true, the server sends no entries, heartbeats and requests for votes
   */
  static void use(
      RaftProperties properties,
      Parameters parameters,
      Appenders appenders,
      OwnIdentity identity,
      BooleanSupplier withdrawn) {
    parameters.put(WITHDRAWN, withdrawn, BooleanSupplier.class);
    parameters.put(IDENTITY, identity, OwnIdentity.class);
    properties.set(RaftConfigKeys.Rpc.TYPE_KEY, AppendersRpc.class.getName());
    parameters.put(APPENDERS, appenders, Appenders.class);
  }

  /** Configures a Ratis server to connect to other servers with TLS. */
  static void encrypt(Parameters parameters, SslContext outgoing) {
    parameters.put(TLS, outgoing, SslContext.class);
  }

  @Override
  public String name() {
    return AppendersRpc.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final Parameters parameters;
    private final Appenders appenders;
    private final OwnIdentity identity;
    private final BooleanSupplier withdrawn;
    private volatile GrpcServicesImpl services;

    private Factory(Parameters parameters) {
      super(parameters);
      this.parameters = parameters;
      this.withdrawn = parameters.getNonNull(WITHDRAWN, BooleanSupplier.class);
      this.appenders = parameters.getNonNull(APPENDERS, Appenders.class);
      this.identity = parameters.getNonNull(IDENTITY, OwnIdentity.class);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      services =
          GrpcServicesImpl.newBuilder()
              .setServer(server)
              .setCustomizer(GrpcConfigKeys.Server.servicesCustomizer(parameters))
              .setServerSslContextForClient(parameters.get(TLS, SslContext.class))
              .build();
      // The class is final.
      return (GrpcServices)
          Proxy.newProxyInstance(
              GrpcServices.class.getClassLoader(),
              new Class<?>[] {GrpcServices.class},
              (proxy, method, arguments) -> call(method, arguments));
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("requestVote") && withdrawn.getAsBoolean()) {
        throw new IOException(DiskGuard.REFUSAL);
      }
      if (arguments != null && arguments[0] instanceof Message) {
        arguments[0] = IdentityGuard.mark((Message) arguments[0], identity.get());
      }
      try {
        return method.invoke(services, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }

    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      PacedAppender appender = new MarkingListenerAppender(server, state, follower);
      appenders.add(appender);
      return appender;
    }

    /** Appenders use the connections without {@link GrpcServices}. */
    private final class MarkingListenerAppender extends PacedAppender {
      private MarkingListenerAppender(
          RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
      }

      @Override
      public GrpcServicesImpl getServerRpc() {
        return services;
      }

      @Override
      public long getWaitTimeMs() {
        return withdrawn.getAsBoolean() ? LOOK_MILLIS : super.getWaitTimeMs();
      }

      @Override
      public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
          throws RaftLogIOException {
        AppendEntriesRequestProto request =
            withdrawn.getAsBoolean() ? null : super.newAppendEntriesRequest(callId, heartbeat);
        return request == null ? null : IdentityGuard.mark(request, identity.get());
      }

      /**
       * Ratis believes that a follower has lost acknowledged entries only when it refuses the next
       * entry. An idle log has no next entry, so the follower would stay behind (RATIS-2523).
       */
      @Override
      protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        long usual = super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        return usual < getRaftLog().getNextIndex() ? usual : Math.min(usual, replyNextIndex);
      }

      @Override
      public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
          String requestId, SnapshotInfo snapshot) {
        return Iterables.transform(
            super.newInstallSnapshotRequests(requestId, snapshot),
            request -> IdentityGuard.mark(request, identity.get()));
      }
    }
  }
}
