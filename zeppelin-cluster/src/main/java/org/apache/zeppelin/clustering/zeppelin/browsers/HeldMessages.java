// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.forwarding.OutputBacklog;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.socket.NotebookSocket;

/**
 * Holds back the messages for a connection until what they show is saved. They are then sent in
 * their order. Errors and notices do not wait. Any thread may call.
 */
@TouchesZeppelin("show a page nothing that is not saved")
final class HeldMessages {

  /** Guarded by this. Has only connections that wait, or whose messages are being sent. */
  private final Map<NotebookSocket, Line> lines = new HashMap<>();

  private final ThreadFlag releasing = new ThreadFlag();

  /** Guarded by this. A save can hang while a paragraph prints. */
  private final OutputBacklog output;

  HeldMessages(OutputBacklog output) {
    this.output = output;
  }

  private static final class Line {
    private final Deque<Group> groups = new ArrayDeque<>();
    private boolean sending;
  }

  /** The messages that have followed one postponed save. */
  private static final class Group {
    private final CompletableFuture<Boolean> until;
    private final List<String> texts = new ArrayList<>();

    private Group(CompletableFuture<Boolean> until) {
      this.until = until;
    }
  }

  /**
   * @param until completes with false if this server has lost the note
   */
  @SuppressWarnings("FutureReturnValueIgnored") // A message that cannot be sent is logged.
  void hold(NotebookSocket socket, CompletableFuture<Boolean> until) {
    synchronized (this) {
      lines.computeIfAbsent(socket, any -> new Line()).groups.add(new Group(until));
    }
    until.thenRun(() -> release(socket));
  }

  /** Returns true if the message is sent later. */
  synchronized boolean holds(NotebookSocket socket, String text) {
    Line line = lines.get(socket);
    if (line == null || releasing.isSet() || BrowserMessage.isForUser(text)) {
      return false;
    }
    if (line.groups.isEmpty()) {
      line.groups.add(new Group(CompletableFuture.completedFuture(true)));
    }
    output.admit(text).ifPresent(line.groups.getLast().texts::add);
    return true;
  }

  /** Sends without a lock of this object, because Zeppelin 0.10 locks the connection first. */
  private void release(NotebookSocket socket) {
    Line line;
    synchronized (this) {
      line = lines.get(socket);
      if (line == null || line.sending) {
        return;
      }
      line.sending = true;
    }
    releasing.run(
        () -> {
          for (Group group = next(socket, line); group != null; group = next(socket, line)) {
            send(socket, group);
          }
        });
  }

  private synchronized Group next(NotebookSocket socket, Line line) {
    Group first = line.groups.peek();
    if (first == null) {
      lines.remove(socket);
    }
    line.sending = first != null && first.until.isDone();
    if (!line.sending) {
      return null;
    }
    first.texts.forEach(output::left);
    return line.groups.remove();
  }

  /** The paragraphs of a lost note are dropped. The page gets that note from its next owner. */
  private static void send(NotebookSocket socket, Group group) {
    boolean outdated = !group.until.join();
    for (String text : group.texts) {
      outdated = outdated && !BrowserMessage.operationOf(text).equals("NOTE");
      if (!outdated || !BrowserMessage.operationOf(text).contains("PARAGRAPH")) {
        ZeppelinBrowser.send(socket, text);
      }
    }
  }
}
