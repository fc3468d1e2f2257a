// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Life;

/**
 * The lives of a cluster. After a rollback or a clone of the disks, two logs have the same identity
 * and the same beginning, and then use the same indexes for different requests.
 *
 * <p>A <em>life</em> consists of the requests of one Raft term, and has a random token. Disks that
 * are started again elect a leader before they commit anything. So two logs never continue the same
 * life, and a token with an index names one state. The state machine derives all of this from the
 * log, as Kafka does with its leader epochs.
 *
 * <p>The life in which an old release has begun the log has an empty token. Immutable.
 */
public final class Lineage {

  /** The lineage in earlier formats. */
  public static final Lineage NONE = new Lineage(ImmutableList.of(), new Life("", 0, 0, 0));

  /** Replicas must agree, so this changes only with the format. */
  static final int PREVIOUS_LIVES = 1_000;

  private static final int TOKEN_CHARS = 12;

  /** The oldest first. Nothing changes them. */
  private final ImmutableList<Life> previous;

  private final Life present;

  private Lineage(ImmutableList<Life> previous, Life present) {
    this.previous = previous;
    this.present = present;
  }

  /** Restores a result of {@link #lives}. */
  public static Lineage of(List<Life> lives) {
    return new Lineage(
        ImmutableList.copyOf(lives.subList(0, lives.size() - 1)), Iterables.getLast(lives));
  }

  /** Returns copies, the oldest first. */
  public List<Life> lives() {
    List<Life> all = new ArrayList<>();
    previous.forEach(life -> all.add(life.deepCopy()));
    all.add(present.deepCopy());
    return all;
  }

  /**
   * Returns the lineage with one more request.
   *
   * @param client the random id of its sender
   */
  public Lineage after(long term, long index, String client, long leaderMillis) {
    if (!life().isEmpty() && term == present.getTerm()) {
      return new Lineage(previous, present.deepCopy().setLastIndex(index));
    }
    String seed = life() + " " + term + " " + index + " " + client + " " + leaderMillis;
    String token = Hashing.sha256().hashUnencodedChars(seed).toString().substring(0, TOKEN_CHARS);
    ImmutableList<Life> ended =
        ImmutableList.<Life>builder()
            .addAll(previous.subList(previous.size() < PREVIOUS_LIVES ? 0 : 1, previous.size()))
            .add(life().isEmpty() ? new Life("", 0, 0, index - 1) : present)
            .build();
    return new Lineage(ended, new Life(token, term, index, index));
  }

  /** The token of the present life: 12 characters of 0-9 and a-f, or none. */
  public String life() {
    return present.getToken();
  }

  /** The log index of the last request; 0 in earlier formats. */
  public long lastIndex() {
    return present.getLastIndex();
  }

  /**
   * The token of the life that has the request at this log index, such as the epoch of a claim.
   * Empty if there is none, or if 1,000 lives have ended since.
   */
  public Optional<String> lifeAt(long index) {
    return find(index).map(Life::getToken);
  }

  /** The first log index of the {@link #lifeAt life at} this one. */
  public Optional<Long> beginOfLifeAt(long index) {
    return find(index).map(Life::getFirstIndex);
  }

  private Optional<Life> find(long index) {
    return life().isEmpty() || has(present, index)
        ? Optional.of(present)
        : previous.reverse().stream().filter(life -> has(life, index)).findFirst();
  }

  private static boolean has(Life life, long index) {
    return life.getFirstIndex() <= index && index <= life.getLastIndex();
  }
}
