// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a script prepare the stop of this server without a login. While the file exists, the server
 * drains itself. It deletes the file when the cluster can do without it. One thread calls {@link
 * #run} repeatedly.
 *
 * <p>Several servers can be stopped at once. Each commits its drain before it counts the others,
 * and counts none that is drained. So those that stop first leave a majority behind.
 *
 * <p>A server that will not return waits until it is removed, because a stopped voter would cost
 * the cluster its tolerance of faults. {@link ListedMembers} on the leader removes it.
 */
public final class DrainFile implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(DrainFile.class);

  private final Path file;
  private final Metadata metadata;
  private final Servers servers;
  private final BooleanSupplier member;
  private final Consumer<String> lead;
  private String reported = "";
  private volatile boolean leaving;

  /** True if the last attempt has reached no leader. */
  private boolean unanswered;

  /**
   * @param member false before this server has joined the cluster, and after it has left
   * @param lead makes a voter the leader
   */
  public DrainFile(
      Path file,
      Metadata metadata,
      Servers servers,
      BooleanSupplier member,
      Consumer<String> lead) {
    this.file = file;
    this.metadata = metadata;
    this.servers = servers;
    this.member = member;
    this.lead = lead;
  }

  @Override
  public void run() {
    if (!Files.exists(file)) {
      return;
    }
    String problem;
    try {
      problem = prepare().orElse("");
      if (problem.isEmpty()) {
        LOG.info("Server can be stopped, deleting the drain file file={}", file);
        Files.delete(file);
      }
    } catch (IOException e) {
      problem = e.toString();
    } catch (MetadataException | ServerChangeException e) {
      problem = String.valueOf(e.getMessage());
    }
    if (!problem.isEmpty() && !problem.equals(reported)) {
      LOG.info("Server cannot be stopped yet reason={}", problem);
    }
    reported = problem;
  }

  /** True if the file has asked this server to stop after its removal. Thread-safe. */
  public boolean isLeaving() {
    return leaving;
  }

  /** Returns why this server must keep running. */
  Optional<String> prepare() throws IOException {
    String word = SavedText.read(file).strip().replaceAll("^[\"']|[\"']$", "");
    leaving = word.equalsIgnoreCase("leave");
    if (!member.getAsBoolean() || !metadata.status().majority()) {
      return Optional.empty();
    }
    boolean again = unanswered;
    unanswered = false;
    try {
      return prepare(leaving || word.equalsIgnoreCase("restart") ? Drain.RESTART : Drain.STAY);
    } catch (MetadataUnavailableException e) {
      // After "helm uninstall", the names of the servers have gone. They still answer polls on open
      // connections, but elect no leader, or one that cannot confirm a read.
      if (again || metadata.status().leader().isEmpty()) {
        return Optional.empty();
      }
      unanswered = true;
      throw e;
    }
  }

  private Optional<String> prepare(Drain processes) {
    String self = servers.id();
    List<ServerView> all = servers.list();
    List<ServerView> staying =
        all.stream()
            .filter(server -> server.state() == ServerState.ONLINE && !server.id().equals(self))
            .collect(Collectors.toList());
    Optional<ServerView> own = all.stream().filter(server -> server.id().equals(self)).findAny();
    // Without a server that stays, the whole cluster stops.
    if (staying.isEmpty() || own.isEmpty()) {
      return Optional.empty();
    }
    if (own.get().state() != ServerState.OFFLINE
        && !own.get().drain().equals(Optional.of(processes))) {
      servers.drain(self, processes);
      return Optional.of("the drain has just begun");
    }
    Membership members = metadata.status().members();
    StopDecision stop = StopDecision.of(self, all, members, RemainingWork.read(metadata));
    // Nobody reads a warning here, so only a safe stop goes ahead.
    boolean safe = stop.verdict() == StopDecision.Verdict.SAFE;
    if (safe && !leaving) {
      return Optional.empty();
    }
    // A pod that stops gets no new file of members, so it would remove nobody as the leader.
    if (stop.verdict() != StopDecision.Verdict.BUSY && metadata.status().leading()) {
      staying.stream().map(ServerView::id).filter(members::votes).findFirst().ifPresent(lead);
    }
    if (safe) {
      return Optional.of("it waits until the leader removes it from the members");
    }
    String unsaved =
        own.get().load().stream()
            .flatMap(RemainingWork::unsavedNotes)
            .collect(Collectors.joining(", "));
    return Optional.of(stop.reason() + (unsaved.isEmpty() ? "" : "; waiting for " + unsaved));
  }
}
