// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.FolderVote.Verdict;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps checking that this server has the same working directory of interpreter processes as the
 * others. One thread calls {@link #check} repeatedly. No other thread touches the folder, so a file
 * system that hangs blocks nothing else.
 *
 * <p>A launch in the 10 s before the check notices a hanging folder can wait for its timeout.
 * Running processes are not stopped.
 */
public final class WorkingDirectory {

  /** The time between two checks of a folder that is in use. */
  public static final long PERIOD_MILLIS = 5_000;

  /** The time between two checks of any other folder. */
  public static final long RETRY_MILLIS = 1_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(WorkingDirectory.class);
  private static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Another server must find a probe for as long as the leader lists it. */
  private static final long KEEP_NANOS = 3 * ProbeBoard.VALID_NANOS;

  private final SharedFolder folder;
  private final Metadata metadata;
  private final SharedDirectoryCheck servers;
  private final Operations operations;
  private final Function<Path, Optional<String>> overlap;
  private final LongSupplier nanoTicker;

  /** The times of this server's probes, by name. */
  private final Map<String, Long> probes = new HashMap<>();

  private Path withoutOverlap;
  private Verdict verdict = Verdict.UNDECIDED;
  private volatile Optional<String> problem = Optional.of("was not compared yet");
  private volatile Optional<Long> waitingSince = Optional.empty();

  /**
   * @param overlap says how a real path collides with the server's own files; may block
   */
  public WorkingDirectory(
      SharedFolder folder,
      Metadata metadata,
      SharedDirectoryCheck servers,
      Operations operations,
      Function<Path, Optional<String>> overlap,
      LongSupplier nanoTicker) {
    this.folder = folder;
    this.metadata = metadata;
    this.servers = servers;
    this.operations = operations;
    this.overlap = overlap;
    this.nanoTicker = nanoTicker;
  }

  /** Why no process may start in the folder; the subject is the server. Does not block. */
  public Optional<String> obstacle() {
    return waitingSince
        .filter(since -> nanoTicker.getAsLong() - since > HANGING_NANOS)
        .map(since -> "does not answer")
        .or(() -> problem)
        .map(why -> "cannot use the working directory " + folder.path() + ", which " + why);
  }

  /** Reports a failure to health. Returns whether processes may start in the folder. */
  public boolean check() {
    Optional<String> before = problem;
    try {
      operations.count(
          Operations.Kind.DIRECTORY, folder.path().toString(), this::compare, Optional::of);
    } catch (IOException e) {
      LOGGER.debug("Check of the working directory failed", e);
    } finally {
      waitingSince = Optional.empty();
    }
    if (problem.isPresent() && !problem.equals(before)) {
      LOGGER.warn(
          "Working directory not used directory={} reason=\"{}\"", folder.path(), problem.get());
    } else if (problem.isEmpty() && before.isPresent()) {
      LOGGER.info("Working directory is shared directory={}", folder.path());
    }
    return problem.isEmpty();
  }

  private Void compare() throws IOException {
    waitingSince = Optional.of(nanoTicker.getAsLong());
    requireFolder();
    String probe = "";
    IOException unwritten = null;
    try {
      probe = renewProbe();
    } catch (IOException e) {
      // Users need a process to delete files in a full folder.
      unwritten = new IOException("This server cannot write to the folder", e);
    }
    boolean marked = folder.isMarked();
    FolderVote vote = vote(new ProbeBoard.Post(metadata.serverId(), probe, marked));
    Verdict next = marked ? vote.withMark(verdict) : vote.withoutMark(folder.wasMarked());
    if (next == Verdict.SHARED && !marked) {
      folder.mark();
    }
    follow(next, vote);
    if (unwritten != null) {
      throw unwritten;
    }
    if (verdict == Verdict.UNMARKED || verdict == Verdict.OUTVOTED) {
      throw new IOException("The folder " + problem.orElseThrow());
    }
    return null;
  }

  private void requireFolder() throws IOException {
    if (!Files.isDirectory(folder.path())) {
      throw refuse("is missing");
    }
    Path real = folder.path().toRealPath();
    Optional<String> collision =
        real.equals(withoutOverlap) ? Optional.empty() : overlap.apply(real);
    if (collision.isPresent()) {
      throw refuse(collision.get());
    }
    withoutOverlap = real;
  }

  private IOException refuse(String why) {
    problem = Optional.of(why);
    return new IOException("The folder " + why);
  }

  private String renewProbe() throws IOException {
    long now = nanoTicker.getAsLong();
    probes.values().removeIf(time -> now - time > KEEP_NANOS);
    String probe = folder.addProbe(metadata.serverId());
    probes.put(probe, now);
    folder.removeProbes(metadata.serverId(), probes.keySet());
    return probe;
  }

  private FolderVote vote(ProbeBoard.Post own) {
    int members = metadata.status().servers().size();
    waitingSince = Optional.empty();
    try {
      ProbeBoard.Reply reply = servers.exchange(own);
      waitingSince = Optional.of(nanoTicker.getAsLong());
      FolderVote vote = new FolderVote(own.server, members, reply.complete);
      for (ProbeBoard.Post other : reply.others) {
        if (folder.hasProbe(other.probe)) {
          vote.same.add(other.server);
        } else if (other.marked) {
          vote.rivals.add(other.server);
        }
      }
      return vote;
    } catch (MetadataException e) {
      LOGGER.debug("Working directory not compared", e);
      return new FolderVote(own.server, members, false);
    }
  }

  private void follow(Verdict next, FolderVote vote) throws IOException {
    verdict = next == Verdict.UNDECIDED ? verdict : next;
    if (next == Verdict.SHARED) {
      problem = Optional.empty();
      folder.remember();
    } else if (next == Verdict.UNMARKED) {
      problem = Optional.of(unmarked(vote));
    } else if (next == Verdict.OUTVOTED) {
      problem = Optional.of(differs(vote));
    }
  }

  private String unmarked(FolderVote vote) throws IOException {
    if (!vote.rivals.isEmpty()) {
      return differs(vote);
    }
    return folder.wasMarked()
        ? "is not mounted, or has lost its file " + SharedFolder.MARK
        : "is not shared with a majority of the servers";
  }

  private static String differs(FolderVote vote) {
    return "is not the same as that of " + String.join(" and ", vote.rivals);
  }
}
