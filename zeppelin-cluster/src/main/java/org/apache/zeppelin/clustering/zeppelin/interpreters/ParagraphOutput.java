// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.zeppelin.release.ResentOutput;

/**
 * The messages that a paragraph has printed, and the part of them that pages have received.
 *
 * <p>While events may be missing, it holds back all others, so that no page shows a line before an
 * earlier one. The whole output ends this. Thread-safe; it calls the pages under its lock, which
 * keeps the order.
 *
 * <p>Zeppelin's limit of the output does not count the redraws of a progress bar, so this copy has
 * its own bound. Beyond it, a notice replaces the beginning. The result of the paragraph stays
 * whole.
 */
final class ParagraphOutput {

  private static final String TEXT = "TEXT";

  /** All messages together keep so much appended text for later pages, and up to twice as much. */
  private static final int KEPT_CHARS = ResentOutput.KEPT;

  private static final String GAP = ResentOutput.GAP;

  /** Receives the output of the paragraph. A type is a name such as TEXT or HTML. */
  interface Pages extends Page {
    void append(int index, String text);

    void clear();
  }

  /** Receives one message with its whole text. */
  interface Page {
    void update(int index, String type, String text);
  }

  private static final class Message {
    private final String type;

    /** The text of the last update. It can be large, and is not copied. */
    private final String start;

    private final StringBuilder appended = new StringBuilder();
    private boolean startSent;
    private int appendedSent;

    private Message(String type, String start, boolean startSent) {
      this.type = type;
      this.start = start;
      this.startSent = startSent;
    }

    private void keepLast(int chars) {
      int dropped = appended.length() - chars;
      if (dropped > GAP.length()) {
        appended.replace(0, dropped, GAP).trimToSize();
        appendedSent = appendedSent < dropped ? 0 : appendedSent - dropped + GAP.length();
      }
    }

    /** Only plain text can be cut. */
    private String startForLaterPages() {
      return type.equals(TEXT) && start.length() > 2 * KEPT_CHARS
          ? GAP + start.substring(start.length() - KEPT_CHARS)
          : start;
    }
  }

  private final Pages pages;
  private final NavigableMap<Integer, Message> messages = new TreeMap<>();
  private final NavigableSet<Integer> unsent = new TreeSet<>();
  private boolean running;
  private boolean held;

  /** Characters that can be appended before old text is dropped. */
  private long room = 2L * KEPT_CHARS;

  /** The routes on which events of the run have arrived. */
  private final Set<String> routes = new HashSet<>();

  /**
   * @param running false for output after the end of a run, which is not kept once it is sent
   */
  ParagraphOutput(Pages pages, boolean running) {
    this.pages = pages;
    this.running = running;
  }

  /** Call this when events may have been lost. */
  synchronized void hold() {
    held = running;
  }

  /** Call this when the whole output cannot be had. Pages then get the events that have arrived. */
  synchronized void release() {
    held = false;
    send();
  }

  /**
   * Call this before {@link #append} and {@link #update}. The process drops its events between two
   * servers, so those on a new route are held back. Known routes can alternate without a loss, if
   * one Kubernetes service stands for all servers.
   *
   * @param route names the server that received the event from the process
   * @return true if the caller must request the whole output
   */
  synchronized boolean arrivesThrough(String route) {
    boolean changed = running && routes.add(route) && routes.size() > 1;
    held |= changed;
    return changed;
  }

  /** Adds text, which pages get with the next {@link #send}. */
  synchronized void append(int index, String text) {
    // Zeppelin sends no update before a first line that has no line break.
    Message message = messages.computeIfAbsent(index, any -> new Message(TEXT, "", true));
    message.appended.append(text);
    unsent.add(index);
    room -= text.length();
    if (room < 0) {
      send();
      dropOldText();
    }
  }

  private void dropOldText() {
    int left = KEPT_CHARS;
    for (Message message : messages.descendingMap().values()) {
      message.keepLast(left);
      left = Math.max(0, left - message.appended.length());
    }
    room = (long) KEPT_CHARS + left;
  }

  synchronized void update(int index, String type, String text) {
    send();
    put(index, type, text);
    send();
  }

  /**
   * Replaces the whole output.
   *
   * @param route see {@link #arrivesThrough}
   * @param all type and text of each message; empty when the paragraph clears its output
   */
  synchronized void replace(String route, List<Map.Entry<String, String>> all) {
    routes.add(route);
    held = false;
    NavigableMap<Integer, Message> surplus = messages.tailMap(all.size(), true);
    // Zeppelin's page removes no message while the paragraph runs.
    new TreeMap<>(surplus)
        .forEach(
            (index, old) -> {
              if (unsent.contains(index) || !old.start.isEmpty() || old.appended.length() > 0) {
                put(index, old.type, "");
              }
            });
    for (int index = 0; index < all.size(); index++) {
      put(index, all.get(index).getKey(), all.get(index).getValue());
    }
    send();
    surplus.clear();
    if (all.isEmpty()) {
      pages.clear();
    }
  }

  private void put(int index, String type, String text) {
    messages.put(index, new Message(type, text, false));
    unsent.add(index);
  }

  /** Sends what pages lack, unless it is held back. Returns whether it has sent anything. */
  synchronized boolean send() {
    if (held || unsent.isEmpty()) {
      return false;
    }
    while (!unsent.isEmpty()) {
      int index = unsent.pollFirst();
      Message message = running ? messages.get(index) : messages.remove(index);
      if (!message.startSent) {
        message.startSent = true;
        pages.update(index, message.type, message.start);
      }
      String added = message.appended.substring(message.appendedSent);
      message.appendedSent = message.appended.length();
      if (!added.isEmpty()) {
        pages.append(index, added);
      }
    }
    return true;
  }

  /** Sends a page that has opened the note what the other pages have received. */
  synchronized void showTo(Page page) {
    for (Map.Entry<Integer, Message> each : messages.entrySet()) {
      Message message = each.getValue();
      if (!message.startSent) {
        // A held update has replaced it. The page gets the rest with the whole output.
        return;
      }
      String appended = message.appended.substring(0, message.appendedSent);
      page.update(each.getKey(), message.type, message.startForLaterPages().concat(appended));
    }
  }

  /** Ends the run. What is held back is dropped, because pages get the result next. */
  synchronized void end() {
    send();
    running = false;
    held = false;
    unsent.clear();
    messages.clear();
  }
}
