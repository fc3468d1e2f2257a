// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The claims of this server on notes. Any thread may call. */
public final class NoteClaims {

  private final Supplier<Optional<String>> ownSession;
  private final Map<String, Claim> owned = new ConcurrentHashMap<>();

  /** Claimed notes that are still being read, or are not in the list of notes yet. */
  private final Set<String> taking = ConcurrentHashMap.newKeySet();

  private final LoadingCache<String, Object> locks =
      CacheBuilder.newBuilder().weakValues().build(CacheLoader.from(Object::new));
  private volatile String lost = "";

  /**
   * @param ownSession this server's session, if it has one
   */
  public NoteClaims(Supplier<Optional<String>> ownSession) {
    this.ownSession = ownSession;
  }

  /** A claim on one note. */
  static final class Claim {
    private final String session;
    private final long version;

    Claim(String session, long version) {
      this.session = session;
      this.version = version;
    }

    String session() {
      return session;
    }

    /** Version of the note's entry in the metadata. */
    long version() {
      return version;
    }
  }

  /** A thread holds this monitor while it claims or releases the note, or needs its claim. */
  Object monitor(String noteId) {
    return locks.getUnchecked(noteId);
  }

  Optional<Claim> get(String noteId) {
    return Optional.ofNullable(owned.get(noteId));
  }

  /** True while this server, and no other, may change the note. */
  boolean owns(String noteId) {
    Optional<String> claimed = get(noteId).map(Claim::session);
    return claimed.isPresent() && claimed.equals(ownSession.get());
  }

  /**
   * True while this server has claimed the note, or has begun to read or create it. This is also
   * true while the lease has lapsed: if the session is renewed, this server's copy is still
   * current.
   */
  boolean keeps(String noteId) {
    return isTaking(noteId) || get(noteId).isPresent();
  }

  /** Call this before a claimed note is read or added to the list of notes. */
  void beginTaking(String noteId) {
    taking.add(noteId);
  }

  /** Reverts {@link #beginTaking}. */
  void endTaking(String noteId) {
    taking.remove(noteId);
  }

  boolean isTaking(String noteId) {
    return taking.contains(noteId);
  }

  /** Ids of the claimed notes, sorted. */
  List<String> notes() {
    return owned.keySet().stream().sorted().collect(Collectors.toList());
  }

  void put(String noteId, Claim claim) {
    owned.put(noteId, claim);
  }

  /** Undoes {@link #remove}, unless the session has ended or there is a newer claim. */
  void putBack(String noteId, Claim claim) {
    owned.computeIfAbsent(noteId, id -> claim.session.equals(lost) ? null : claim);
  }

  Optional<Claim> remove(String noteId) {
    return Optional.ofNullable(owned.remove(noteId));
  }

  void sessionLost(String session) {
    lost = session;
    owned.values().removeIf(claim -> claim.session.equals(session));
  }

  /** Removes the claim if it is older than this change of the note's entry. */
  void changed(String noteId, long index) {
    // The claim may be stored here before this server has applied it from the log.
    owned.computeIfPresent(noteId, (id, claim) -> index > claim.version ? null : claim);
  }

  void clear() {
    owned.clear();
  }
}
