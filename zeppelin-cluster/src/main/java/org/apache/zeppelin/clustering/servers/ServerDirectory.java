// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.LeaderReply;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.servers.wire.ClusterLoads;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines data about the servers from the metadata, the leader and the list of members.
 * Thread-safe.
 */
final class ServerDirectory {

  private static final Logger LOGGER = LoggerFactory.getLogger(ServerDirectory.class);
  private static final long WAIT_MILLIS = 1_500;
  private static final String NO_LEADER = "";

  private final Metadata metadata;
  private final Supplier<ServerLease.State> session;
  private final Supplier<OptionalLong> silentNanos;
  private volatile ClusterLoads heard = new ClusterLoads(NO_LEADER, List.of());

  /**
   * @param session state of this server's session
   * @param silentNanos time since the last answer of the leader
   */
  ServerDirectory(
      Metadata metadata, Supplier<ServerLease.State> session, Supplier<OptionalLong> silentNanos) {
    this.metadata = metadata;
    this.session = session;
    this.silentNanos = silentNanos;
  }

  /**
   * Returns all servers, sorted by id. The result is the same on every server, apart from changes
   * in the meantime.
   */
  ClusterView view() {
    LeaderReply reply = await(metadata.askLeaderAndRead(LeaderMessages.LOAD_COUNTS, new byte[0]));
    List<ServerView> servers =
        merge(
            reply.view().rows(Schema.SERVERS),
            LeaderMessages.read(reply.payload(), new ClusterLoads()),
            metadata.status().servers());
    return new ClusterView(servers, reply.view());
  }

  /** Returns the last load that each server has reported to the leader. */
  ClusterLoads loads() {
    return LeaderMessages.read(
        await(metadata.askLeader(LeaderMessages.LOADS, new byte[0])), new ClusterLoads());
  }

  /** Needs no timeout: the metadata has one, and its error message gives the reason. */
  private static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof MetadataException) {
        throw (MetadataException) e.getCause();
      }
      throw new MetadataException("Cannot list the servers", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MetadataException("Interrupted while the servers were listed", e);
    }
  }

  /** The state according to the leader, or else the last one that this server has received. */
  ClusterStatus status() {
    // Heartbeats renew a lapsed session as soon as there is a leader, so do not wait for one here.
    return (session.get() == ServerLease.State.LAPSED ? Optional.<ClusterStatus>empty() : present())
        .orElseGet(this::last);
  }

  private Optional<ClusterStatus> present() {
    try {
      LeaderReply reply =
          metadata
              .askLeaderAndRead(LeaderMessages.LOADS, new byte[0])
              .get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
      ClusterLoads loads = LeaderMessages.read(reply.payload(), new ClusterLoads());
      heard = loads;
      return Optional.of(status(loads, reply.view(), true));
    } catch (ExecutionException | TimeoutException | MetadataException e) {
      LOGGER.debug("The leader does not answer, showing the last known state", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  private ClusterStatus last() {
    return status(new ClusterLoads(NO_LEADER, heard.getServers()), metadata.local(), false);
  }

  private ClusterStatus status(ClusterLoads loads, MetadataView view, boolean majority) {
    OptionalLong silence = silentNanos.get();
    return new ClusterStatus(
        merge(view.rows(Schema.SERVERS), LoadBoard.counted(loads), metadata.status().servers()),
        view,
        loads.getServers(),
        majority,
        silence.isPresent()
            ? Optional.of(Duration.ofNanos(silence.getAsLong()))
            : Optional.empty());
  }

  private static List<ServerView> merge(
      List<Row<ServerEntry>> entries, ClusterLoads loads, List<String> configuredServers) {
    Map<String, ServerLoad> byServer = new HashMap<>();
    loads.getServers().forEach(load -> byServer.put(load.getServer(), load));
    Map<String, ServerView> views = new TreeMap<>();
    for (String id : configuredServers) {
      views.put(id, ServerView.offline(id, id.equals(loads.getLeader())));
    }
    for (Row<ServerEntry> entry : entries) {
      ServerEntry server = entry.value();
      String id = server.getId();
      views.put(
          id,
          ServerView.present(
              server, Optional.ofNullable(byServer.get(id)), id.equals(loads.getLeader())));
    }
    return new ArrayList<>(views.values());
  }
}
