// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.notes.LocalBrowser;
import org.junit.Test;

/**
 * One browser opens notes of several servers. Its messages, the ends of its visits, and the
 * messages of the servers arrive in random order. In the end, the browser shows the note that it
 * opened last, and receives the edits of this note only.
 */
public class VisitInterleavingTest {

  private static final int SCHEDULES = 20_000;
  private static final int SERVERS = 3;

  /** A server's state for one visit. */
  private static final class Seat {
    final Visit visit;

    /** Notes to open, in order. */
    final Deque<String> inbox = new ArrayDeque<>();

    final Deque<String> outbox = new ArrayDeque<>();
    String noteId;

    Seat(Visit visit) {
      this.visit = visit;
    }
  }

  private static final class Schedule implements LocalBrowser {
    final Random random;
    final Views views = new Views(visit -> step(() -> left(visit)));
    final View view = views.of(this);
    final Map<Long, Seat> seats = new HashMap<>();
    final List<Runnable> steps = new ArrayList<>();
    final List<String> shown = new ArrayList<>();
    long sequence;

    Schedule(long seed) {
      random = new Random(seed);
    }

    /** Schedules an event for a random later time. */
    void step(Runnable what) {
      steps.add(what);
    }

    void any() {
      if (!steps.isEmpty()) {
        steps.remove(random.nextInt(steps.size())).run();
      }
    }

    /** Returns after some random events, so the server may not have opened the note yet. */
    void open(String noteId) {
      Visit visit = view.visit(server(noteId), "session", noteId);
      step(() -> arrives(visit, noteId));
      for (int i = random.nextInt(6); i > 0; i--) {
        any();
      }
      view.looksAt(noteId, visit);
    }

    static String server(String noteId) {
      return noteId.substring(0, 1);
    }

    void arrives(Visit visit, String noteId) {
      // If the end of the visit arrived before, this seat stays until settle() removes it.
      seats.computeIfAbsent(visit.number(), number -> new Seat(visit)).inbox.add(noteId);
      step(() -> handle(seats.get(visit.number())));
    }

    void handle(Seat seat) {
      if (seat != null && !seat.inbox.isEmpty()) {
        seat.noteId = seat.inbox.remove();
        send(seat, "note " + seat.noteId);
      }
    }

    void left(Visit visit) {
      seats.remove(visit.number());
    }

    void send(Seat seat, String text) {
      seat.outbox.add(text);
      // Messages of one visit arrive in order. Those of different visits arrive in any order.
      step(() -> view.take(seat.visit, "life", ++sequence, List.of(seat.outbox.remove())));
    }

    /** Sends the edit to all visits that show the note. */
    void edit(String noteId, String text) {
      for (Seat seat : List.copyOf(seats.values())) {
        if (noteId.equals(seat.noteId)) {
          send(seat, text);
        }
      }
    }

    void settle() {
      while (!steps.isEmpty()) {
        any();
      }
      seats.values().removeIf(seat -> !seat.visit.isUnderWay());
    }

    @Override
    public void send(String text) {
      shown.add(text);
    }

    @Override
    public boolean isForUser(String text) {
      return false;
    }

    @Override
    public void lookAt(String noteId) {}

    @Override
    public void lookAway() {}

    @Override
    public boolean reopen(String noteId) {
      return true;
    }
  }

  @Test
  public void theBrowserShowsTheNoteThatItOpenedLast() {
    for (int seed = 0; seed < SCHEDULES; seed++) {
      Schedule schedule = new Schedule(seed);
      String noteId = null;
      for (int i = 0; i < 6; i++) {
        noteId = schedule.random.nextInt(SERVERS) + "/" + schedule.random.nextInt(2);
        schedule.open(noteId);
        schedule.edit(noteId, "early edit of " + noteId);
      }
      schedule.settle();
      String seen = "seed " + seed + ": " + schedule.shown;
      List<String> notes = new ArrayList<>(schedule.shown);
      notes.removeIf(text -> !text.startsWith("note "));
      assertEquals(seen, "note " + noteId, notes.get(notes.size() - 1));
      String last = schedule.shown.get(schedule.shown.size() - 1);
      assertEquals(seen, noteId, last.substring(last.lastIndexOf(' ') + 1));
      assertEquals(seen, 1, schedule.seats.size());
      schedule.shown.clear();
      schedule.edit(noteId, "edit");
      schedule.settle();
      assertEquals(seen, List.of("edit"), schedule.shown);
    }
  }
}
