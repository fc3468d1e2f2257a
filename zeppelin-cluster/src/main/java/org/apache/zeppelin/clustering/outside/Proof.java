// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;

/**
 * The rule for each kill, overwrite, deletion and grant outside the servers. Such an act needs:
 *
 * <ol>
 *   <li>an answer of the other side about this very object, with its {@link Moment}. Absence from a
 *       list is no answer.
 *   <li>a proof {@link #fromNow}: a majority confirms the session of this server.
 *   <li>that the proof {@link #covers} the moment, and that its {@link #view} gives the reason.
 * </ol>
 *
 * <p>Use a proof for one decision, and do not keep it. Immutable.
 */
public final class Proof {

  private final MetadataView view;
  private final long openedAt;

  private Proof(MetadataView view, long openedAt) {
    this.view = view;
    this.openedAt = openedAt;
  }

  /**
   * Blocks for a linearizable read, but not if this server has no session.
   *
   * @param session of this server, while its lease is valid
   * @return empty without a session or a majority
   */
  public static Optional<Proof> fromNow(Metadata metadata, Supplier<Optional<String>> session) {
    if (session.get().isEmpty()) {
      return Optional.empty();
    }
    try {
      MetadataView view = metadata.latest();
      return session.get().flatMap(view::session).map(open -> new Proof(view, open.getOpenedAt()));
    } catch (MetadataException e) {
      return Optional.empty();
    }
  }

  /** Has everything that was committed before {@link #fromNow} was called. */
  public MetadataView view() {
    return view;
  }

  /**
   * Whether this lineage has made an object with this moment. An object that is newer than the
   * proof is not covered.
   */
  public boolean covers(Moment moment) {
    return moment.seenFrom(view).isOurs();
  }

  /**
   * Whether the session of this server dates from the life of the moment, or from before it. Then
   * these disks were not rolled back or cloned since. An object that is only {@link #covers
   * covered} can still be in use by the original of this cluster.
   */
  public boolean hasWitnessed(Moment moment) {
    // Earlier formats have one life, whatever happens to the disks.
    boolean withoutLives = view.lineage().lifeAt(openedAt).filter(String::isEmpty).isPresent();
    return covers(moment)
        && (withoutLives ? moment.index() >= openedAt : moment.isSinceLifeAt(view, openedAt));
  }
}
