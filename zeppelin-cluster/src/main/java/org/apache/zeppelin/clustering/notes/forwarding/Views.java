// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.notes.LocalBrowser;

/**
 * The browsers of this server that use, or have used, notes of other servers. Any thread may call.
 */
final class Views {

  /**
   * Begins with a random number. After a restart of this server, an owner may still send messages
   * for browsers of the previous process. They must not reach a browser of this process.
   */
  private final AtomicLong numbers =
      new AtomicLong(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));

  private final Map<LocalBrowser, View> byBrowser = new ConcurrentHashMap<>();
  private final Map<Long, Visit> visits = new ConcurrentHashMap<>();
  private final Consumer<Visit> ended;

  /**
   * @param ended called when a visit has ended; must return quickly
   */
  Views(Consumer<Visit> ended) {
    this.ended = ended;
  }

  /** Returns the view of the browser. Creates it if there is none. */
  View of(LocalBrowser browser) {
    return byBrowser.computeIfAbsent(browser, b -> new View(b, this));
  }

  Optional<View> known(LocalBrowser browser) {
    return Optional.ofNullable(byBrowser.get(browser));
  }

  /**
   * The visit with that number. Empty if its browser has disconnected, or has begun many visits
   * since.
   */
  Optional<Visit> numbered(long number) {
    return Optional.ofNullable(visits.get(number));
  }

  /** Begins a visit with a new number. */
  Visit begin(View view, String server, String session, String noteId) {
    Visit visit = new Visit(numbers.incrementAndGet(), view, server, session, noteId);
    visits.put(visit.number(), visit);
    return visit;
  }

  void ended(Visit visit) {
    ended.accept(visit);
  }

  /** Stops the delivery of messages of the visit. */
  void forget(Visit visit) {
    visits.remove(visit.number());
  }

  /** Call this when the browser has disconnected. */
  void remove(LocalBrowser browser) {
    View view = byBrowser.remove(browser);
    if (view != null) {
      view.close();
    }
  }

  /** The browsers that show the note from another server. */
  List<View> lookingAt(String noteId) {
    return find(view -> view.noteId().filter(noteId::equals).isPresent());
  }

  List<View> all() {
    return find(view -> true);
  }

  /**
   * The browsers that show a note of another server, but last opened it in another session of this
   * server.
   */
  List<View> before(String session) {
    return find(view -> view.isBefore(session));
  }

  /** The browsers that show a note of that server. */
  List<View> lookingOn(String server) {
    return find(view -> view.server().filter(server::equals).isPresent());
  }

  private List<View> find(Predicate<View> condition) {
    return byBrowser.values().stream().filter(condition).collect(Collectors.toList());
  }
}
