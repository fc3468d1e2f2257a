// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a change of the Raft group to the leader, until this server has received the change. */
final class LeaderRequests {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderRequests.class);
  private static final int ATTEMPT_MILLIS = 15_000;
  private static final long PAUSE_MILLIS = 200;

  private final RaftChannels channels;
  private final RaftPeerId self;
  private final RaftNode local;
  private final AtomicLong calls = new AtomicLong();

  /** Creates a request with the id of the call. */
  interface Request {
    RaftClientRequest to(long id, RaftPeerId leader);
  }

  LeaderRequests(RaftChannels channels, RaftPeerId self, RaftNode local) {
    this.channels = channels;
    this.self = self;
    this.local = local;
  }

  /**
   * Sends requests until the change is done.
   *
   * @param members servers that can be the leader
   * @param failure the first part of the error message
   * @throws MetadataException if the leader refuses the change, or does not carry it out in time
   */
  void repeat(
      Membership members, String failure, BooleanSupplier done, Request request, long waitMillis) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis);
    String last = "no leader is known";
    try (RaftClientRpc rpc = channels.client(members, ATTEMPT_MILLIS)) {
      while (!done.getAsBoolean()) {
        if (end - System.nanoTime() <= 0) {
          throw new MetadataException(failure + ": " + last);
        }
        RaftPeerId leader = local.leader();
        if (leader != null) {
          last = attempt(rpc, leader, request.to(calls.incrementAndGet(), leader), last);
        }
        pause();
      }
    } catch (Refused e) {
      throw new MetadataException(failure + ": " + e.getMessage(), e);
    } catch (IOException e) {
      LOG.debug("Connection to the leader not closed", e);
    }
  }

  /** Sends a request once, and returns its outcome as a text for people. */
  private String attempt(
      RaftClientRpc rpc, RaftPeerId leader, RaftClientRequest request, String last) throws Refused {
    try {
      RaftClientReply reply =
          leader.equals(self) ? local.change(request) : rpc.sendRequest(request);
      if (reply.isSuccess()) {
        return "the leader has accepted the change, but this server has not received it yet";
      }
      Throwable cause = reply.getException();
      return refusal(cause, last);
    } catch (IOException | CompletionException e) {
      rpc.handleException(leader, e, false);
      return refusal(e instanceof CompletionException ? e.getCause() : e, last);
    }
  }

  private static String refusal(Throwable cause, String last) throws Refused {
    boolean passing =
        cause instanceof NotLeaderException
            || cause instanceof LeaderNotReadyException
            || cause instanceof ReconfigurationInProgressException
            || cause instanceof SetConfigurationException
            || cause instanceof TransferLeadershipException;
    LOG.info("Leader refused it{} reason={}", passing ? " for now" : "", String.valueOf(cause));
    if (cause instanceof ReconfigurationTimeoutException) {
      throw new Refused("it does not answer. Start it with a member in its zeppelin.cluster.addr");
    }
    return cause == null || cause.getMessage() == null ? last : cause.getMessage();
  }

  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("Interrupted during a change of the members", e);
    }
  }

  /** The leader rejected the change, and a retry does not help. */
  private static final class Refused extends IOException {
    private static final long serialVersionUID = 1L;

    private Refused(String message) {
      super(message);
    }
  }
}
