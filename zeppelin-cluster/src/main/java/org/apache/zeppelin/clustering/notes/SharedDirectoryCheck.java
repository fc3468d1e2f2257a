// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether the directory of the notes is the same as that of the other servers. A starting
 * server creates a file with a random name there, and the leader looks for it in its own directory.
 * With a clone or a copy for each server, each would have only a part of the changes.
 *
 * <p>The {@link WorkingDirectory} is compared all the time, and the leader's can be the wrong one.
 * So for that, the leader only passes on the names of the files, and each server looks for them.
 *
 * <p>Any thread may call.
 */
public final class SharedDirectoryCheck implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedDirectoryCheck.class);
  private static final String TOPIC = "shared-directory";
  private static final String TOPIC_OF_PROBES = "working-directory";

  /** Zeppelin skips files whose names begin with a dot. */
  private static final String PREFIX = ".zeppelin-cluster-probe-";

  /** A network file system can show a new file late. */
  private static final int ATTEMPTS = 5;

  private static final long PAUSE_MILLIS = 500;
  private static final long LONG_PAUSE_MILLIS = 3_000;
  private static final long LOOK_MILLIS = 1_000;

  /** The first word of the leader's answer. The second one is its id. */
  private enum Answer {
    FOUND,
    MISSING,
    BUSY,
    NO_DIRECTORY
  }

  /** Waits between two attempts. */
  interface Pause {
    void millis(long millis) throws InterruptedException;
  }

  private final Metadata metadata;

  private final Optional<Path> directory;

  private final Runnable stepDown;
  private final Pause pause;
  private final ProbeBoard board = new ProbeBoard();

  /** A file system that hangs must not block the threads that answer heartbeats. */
  private final ExecutorService disk = DaemonThreads.pool("cluster-directory-answer", 1);

  /**
   * @param directory empty if the cluster keeps no copy in a directory
   * @param stepDown transfers the leadership if this server leads
   */
  public SharedDirectoryCheck(Metadata metadata, Optional<Path> directory, Runnable stepDown) {

    this(metadata, directory, stepDown, TimeUnit.MILLISECONDS::sleep);
  }

  SharedDirectoryCheck(
      Metadata metadata, Optional<Path> directory, Runnable stepDown, Pause pause) {

    this.metadata = metadata;

    this.directory = directory;

    this.stepDown = stepDown;
    this.pause = pause;
  }

  /**
   * Waits without a timeout until another server has looked for the file. This server must be a
   * member, and must not open a session before.
   *
   * @return why this server must not run, and what to do; empty if it may
   */
  public Optional<String> problem() throws InterruptedException {
    int missed = 0;

    while (directory.isPresent() && anotherServerVotes()) {
      String[] reply;
      try {
        reply = ask(directory.get()).split(" ", 2);
      } catch (IOException e) {
        // A full disk or a missing mount can be repaired while this server waits.
        LOGGER.warn(
            "Cannot write to the directory of the notes directory={} reason={}. This server serves"
                + " no user before it can. Mount it, and let Zeppelin's user write to it",
            directory.get(),
            e.toString());
        pause.millis(LONG_PAUSE_MILLIS);
        continue;
      } catch (MetadataException e) {
        LOGGER.debug("Directory of notes not compared yet", e);
        pause.millis(PAUSE_MILLIS);
        continue;
      }
      Answer answer = Answer.valueOf(reply[0]);
      String other = reply[1];
      if (other.equals(metadata.serverId())) {
        stepDown.run();
      } else if (answer == Answer.FOUND || answer == Answer.NO_DIRECTORY) {
        LOGGER.info("Directory of notes compared server={} result={}", other, answer);
        return Optional.empty();
      } else if (answer == Answer.MISSING && ++missed == ATTEMPTS) {
        return Optional.of(notShared(other));
      }
      // Random, or two starting servers could pass the leadership to each other for ever.
      pause.millis(PAUSE_MILLIS / 2 + ThreadLocalRandom.current().nextLong(PAUSE_MILLIS));
    }
    return Optional.empty();
  }

  private boolean anotherServerVotes() {
    return !List.of(metadata.serverId()).containsAll(metadata.status().members().voters());
  }

  private String notShared(String other) {
    return "The directory of the notes, "
        + directory.get()
        + ", is not shared: server "
        + other
        + " does not find a file that this server has written there. The cluster keeps a copy of"
        + " the notes in it. Mount the same directory on all servers and set"
        + " zeppelin.notebook.dir to it. Or set zeppelin.cluster.notes.remote.copy=false on all"
        + " servers.";
  }

  /** Each question has a new name, because clients of a network file system cache missing files. */
  private String ask(Path notes) throws IOException {
    String id = UUID.randomUUID().toString();
    Path file = Files.createFile(Files.createDirectories(notes).resolve(PREFIX + id));
    try {
      byte[] reply = Blocking.await(metadata.askLeader(TOPIC, id.getBytes(StandardCharsets.UTF_8)));
      return new String(reply, StandardCharsets.UTF_8);
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Names this server's latest probe to the leader, and returns those of the others.
   *
   * @throws MetadataException if no leader answers
   */
  ProbeBoard.Reply exchange(ProbeBoard.Post own) {
    byte[] post = own.line().getBytes(StandardCharsets.UTF_8);
    byte[] reply = Blocking.await(metadata.askLeaderPatiently(TOPIC_OF_PROBES, post));
    return ProbeBoard.Reply.parse(new String(reply, StandardCharsets.UTF_8));
  }

  /** Adds the answer to this check to the duties of a leader. */
  public LeaderDuties addTo(LeaderDuties others) {
    return new LeaderDuties() {
      @Override
      public void started(long term) {
        others.started(term);
      }

      @Override
      public void stopped() {
        others.stopped();
      }

      @Override
      public byte[] answer(String topic, byte[] payload) {
        if (topic.equals(TOPIC_OF_PROBES)) {
          ProbeBoard.Post post = ProbeBoard.Post.parse(new String(payload, StandardCharsets.UTF_8));
          return board
              .exchange(post, metadata.status().servers(), System.nanoTime())
              .text()
              .getBytes(StandardCharsets.UTF_8);
        }
        if (!topic.equals(TOPIC)) {
          return others.answer(topic, payload);
        }
        UUID id = UUID.fromString(new String(payload, StandardCharsets.UTF_8));
        Answer answer =
            directory.map(notes -> look(notes.resolve(PREFIX + id))).orElse(Answer.NO_DIRECTORY);
        return (answer + " " + metadata.serverId()).getBytes(StandardCharsets.UTF_8);
      }
    };
  }

  private Answer look(Path file) {
    return CompletableFuture.supplyAsync(() -> lookNow(file), disk)
        .completeOnTimeout(Answer.BUSY, LOOK_MILLIS, TimeUnit.MILLISECONDS)
        .join();
  }

  /** A leader that cannot read its own directory must not end the servers that can. */
  private static Answer lookNow(Path file) {
    if (Files.exists(file)) {
      return Answer.FOUND;
    }
    return Files.isDirectory(file.getParent()) && Files.notExists(file)
        ? Answer.MISSING
        : Answer.BUSY;
  }

  @Override
  public void close() {
    disk.shutdown();
  }
}
