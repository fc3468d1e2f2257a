// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.files.PrivateFiles;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.state.SnapshotFile;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Makes a stopped server the only member of a cluster with a new identity, which has the metadata
 * of the previous one. Its log begins with a snapshot. It deletes nothing. Used by one thread.
 *
 * <p>It replays the whole log, including entries that had no majority, and ends all sessions and
 * logins. The log index rises by 10^9, because the lost servers can have used further indexes as
 * epochs and as names of segments.
 */
public final class ForcedCluster {

  private static final String ASIDE = ".before-recover-";
  private static final String STAGED = ".unfinished";

  /**
   * Log indexes are the epochs of claims, and name the segments of notes. The previous cluster can
   * have used more of them than this disk has.
   */
  private static final long INDEX_GAP = 1_000_000_000L;

  private static final long TERM = 1;

  /** No leader has had this term, so the recovery continues no life of the previous cluster. */
  private static final long NO_TERM = 0;

  private final Path directory;
  private final List<String> members;
  private final Instant now;
  private final DurableFiles disk = new DurableFiles();

  /**
   * @param directory the value of zeppelin.cluster.dir
   * @param members this server first; it adds the others when they start
   * @throws IllegalArgumentException if the members are invalid, with a message for the user
   */
  public ForcedCluster(Path directory, List<String> members, Instant now) {
    for (String server : members) {
      if (!Membership.isServer(server)
          || Membership.port(server) < 1
          || Membership.port(server) > Character.MAX_VALUE) {
        throw new IllegalArgumentException("The member '" + server + "' is not host:port");
      }
    }
    if (members.isEmpty() || new HashSet<>(members).size() < members.size()) {
      throw new IllegalArgumentException("Name each member once, and this server first");
    }
    this.directory = directory;
    this.members = List.copyOf(members);
    this.now = now;
  }

  /**
   * Reads the metadata. After an interrupted {@link #write}, it first puts the previous ones back.
   */
  public StoredMetadata read() throws IOException {
    StoredMetadata.requireStopped(directory);
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> earlier = Files.newDirectoryStream(directory, ASIDE + "*")) {
        for (Path aside : earlier) {
          if (Files.exists(aside.resolve(STAGED))) {
            putBack(aside);
          }
        }
      }
    }
    return StoredMetadata.read(directory);
  }

  private void putBack(Path aside) throws IOException {
    for (String name : List.of("raft", StorageDirectory.MARKER)) {
      if (Files.exists(aside.resolve(name))) {
        disk.move(aside.resolve(name), directory.resolve(name));
      }
    }
    disk.move(aside.resolve(STAGED), aside.resolve(".interrupted"));
  }

  /**
   * @param changes further commands for the metadata
   * @param linked directories of files that never change, but which the server can delete
   * @param copied other directories to keep as they are
   * @return a directory with the previous data
   * @throws IOException with a message for the user
   */
  public Path write(
      StoredMetadata stored, List<Command> changes, List<Path> linked, List<Path> copied)
      throws IOException {
    ClusterIdentity identity = ClusterIdentity.NEW.completed(new SecureRandom().nextLong());
    MetadataState state = detach(stored.state(), identity, changes);
    Path raft = directory.resolve("raft");
    Path aside = Files.createDirectory(directory.resolve(ASIDE + now.toString().replace(":", "")));
    if (!Files.getOwner(aside).equals(Files.getOwner(raft))) {
      Files.delete(aside);
      throw new IOException("Run this command as " + Files.getOwner(raft) + ", who owns " + raft);
    }
    PrivateFiles.make(aside);
    Path staged = aside.resolve(STAGED);
    writeRaft(staged, stored.group().getFileName().toString(), state, identity);
    for (Path tree : linked) {
      keep(tree, aside, true);
    }
    for (Path tree : copied) {
      keep(tree, aside, false);
    }
    Path marker = directory.resolve(StorageDirectory.MARKER);
    if (Files.exists(marker)) {
      disk.replace(aside.resolve(StorageDirectory.MARKER), Files.readAllBytes(marker));
      // First, so that the previous log does not start under its previous name after an
      // interruption.
      disk.replace(marker, StorageDirectory.renamed(marker, members.get(0)));
    }
    disk.move(raft, aside.resolve("raft"));
    disk.move(staged, raft);
    return aside;
  }

  /** Ends everything that the servers of the previous cluster were doing. */
  private MetadataState detach(
      MetadataState previous, ClusterIdentity identity, List<Command> changes) throws IOException {
    List<Command> commands = new ArrayList<>(changes);
    previous.rows(Schema.PROCESSES).forEach(row -> commands.add(Schema.PROCESSES.remove(row.id())));
    previous
        .sessions()
        .forEach(
            session ->
                commands.add(
                    Command.expireSession(
                        new ExpireSessionCommand(session.getId(), "the cluster was recovered"))));
    commands.add(OwnIdentity.replace(previous, identity));
    commands.add(RecoveryMark.set(previous, identity));
    Request request = new Request(new RequestId(UUID.randomUUID().toString(), 1, 0), commands);
    ApplyResult applied =
        previous.apply(
            RequestGroup.record(List.of(request), now.toEpochMilli()),
            NO_TERM,
            previous.index() + INDEX_GAP);
    Result result = applied.results().get(0);
    if (result.getCode() != ResultCode.OK) {
      throw new IOException("The metadata cannot be changed: " + result);
    }
    return applied.state();
  }

  /** The files are those that Ratis has after it has received a snapshot. */
  private void writeRaft(Path raft, String group, MetadataState state, ClusterIdentity identity)
      throws IOException {
    Path current = raft.resolve(group).resolve("current");
    Path snapshots = raft.resolve(group).resolve("sm");
    for (Path folder : List.of(raft, raft.resolve(group), current, snapshots)) {
      disk.createDirectory(folder);
    }
    Path snapshot = snapshots.resolve("snapshot." + TERM + "_" + state.index());
    SnapshotFile.write(state, TERM, snapshot);
    MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
    disk.flushNames(snapshots);
    RaftConfigurationProto alone =
        RaftConfigurationProto.newBuilder()
            .addPeers(RaftOptions.peer(members.get(0)).getRaftPeerProto())
            .build();
    disk.replace(
        current.resolve("raft-meta.conf"),
        LogEntryProto.newBuilder()
            .setTerm(TERM)
            .setIndex(state.index())
            .setConfigurationEntry(alone)
            .build()
            .toByteArray());
    disk.replace(
        current.resolve("raft-meta"),
        ("term=" + TERM + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8));
    disk.replace(raft.resolve(OwnIdentity.FILE), OwnIdentity.content(identity));
    disk.replace(
        raft.resolve(Invitations.FILE), Invitations.content(members.subList(1, members.size())));
    PrivateFiles.make(raft);
  }

  private static void keep(Path from, Path aside, boolean link) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    Path real = from.toRealPath();
    try (Stream<Path> walk = Files.walk(real)) {
      for (Path file : walk.collect(Collectors.toList())) {
        Path target = aside.resolve(from.getFileName()).resolve(real.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (!link || !link(file, target)) {
          Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    }
  }

  /** A hard link needs no space. Returns false if the file system cannot make it. */
  private static boolean link(Path file, Path target) {
    try {
      Files.createLink(target, file);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }
}
