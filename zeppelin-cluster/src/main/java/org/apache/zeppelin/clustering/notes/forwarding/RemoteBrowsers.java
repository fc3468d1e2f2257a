// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.ThreadFlag;

/** Represents browsers of other servers that use notes of this server. */
final class RemoteBrowsers implements MetadataListener {

  private final String self;
  private final Metadata metadata;
  private final Peers peers;
  private final RemoteBrowser.Factory factory;
  private final ExecutorService executor;
  private final Config settings;
  private final BoundedWait wait;
  private final Map<BrowserRef, Seat> seats = new ConcurrentHashMap<>();
  private final Map<String, BrowserOutbox> outboxes = new ConcurrentHashMap<>();
  private final ThreadFlag collecting = new ThreadFlag();

  RemoteBrowsers(
      String self,
      Metadata metadata,
      Peers peers,
      RemoteBrowser.Factory factory,
      ExecutorService executor,
      Config settings) {
    this.self = self;
    this.metadata = metadata;
    this.peers = peers;
    this.factory = factory;
    this.executor = executor;
    this.settings = settings;
    this.wait = BoundedWait.of(settings);
  }

  /**
   * Handles a browser's message after its earlier messages. Waits for a limited time until the
   * message is handled.
   *
   * @param end called when the message has been handled, or will not be
   */
  BrowserAnswer receive(BrowserMessage message, BrowserCall call, Runnable end)
      throws UnavailableException, RefusedException {
    BrowserRef browser = message.getBrowser();
    if (!isOpen(browser.getSession())) {
      end.run();
      throw new UnavailableException(
          self
              + " cannot execute the request: the session of "
              + browser.getServer()
              + " is not open yet, or has ended");
    }
    AtomicBoolean ended = new AtomicBoolean();
    Runnable endOnce =
        () -> {
          if (!ended.getAndSet(true)) {
            end.run();
          }
        };
    Seat seat;
    FutureTask<Void> work = null;
    boolean queued = false;
    try {
      do {
        // A closed one is being replaced: the browser is back before its previous visit has ended.
        seat = seats.computeIfAbsent(browser, this::seat);
        work = seat.handling(call, endOnce);
        queued = seat.execute(work);
      } while (!queued);
    } finally {
      if (!queued) {
        if (work != null) {
          // Without a thread for it, the executor keeps the work for later.
          work.cancel(false);
        }
        endOnce.run();
      }
    }
    BrowserAnswer answer = new BrowserAnswer(await(work));
    seat.remoteBrowser.viewed().ifPresent(answer::setViewed);
    return answer;
  }

  private boolean await(Future<Void> work) throws UnavailableException, RefusedException {
    try {
      return wait.ended(work);
    } catch (ExecutionException e) {
      throw new RefusedException(self + " could not execute the request: " + e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(self + " is stopping");
    }
  }

  private boolean isOpen(String session) {
    return metadata.local().session(session).isPresent();
  }

  private Seat seat(BrowserRef browser) {
    BrowserOutbox outbox =
        outboxes.computeIfAbsent(
            browser.getSession(),
            session ->
                new BrowserOutbox(
                    browser.getServer(),
                    self,
                    // Each queue numbers its calls from 1. With the same id, the receiver would
                    // take the calls of a new queue for repetitions.
                    UUID.randomUUID().toString(),
                    peers,
                    () -> !executor.isShutdown() && isOpen(session),
                    executor,
                    settings,
                    factory::error));
    String name = browser.getServer() + "#" + browser.getNumber();
    Consumer<String> out =
        text -> {
          outbox.add(new BrowserText(browser.getNumber(), text));
          if (!collecting.isSet()) {
            outbox.send();
          }
        };
    return new Seat(factory.open(name, out), out, new SequentialExecutor(executor));
  }

  /** Begins no call for the messages of the action before it has ended. */
  void together(Runnable sending) {
    try {
      collecting.run(sending::run);
    } finally {
      outboxes.values().forEach(BrowserOutbox::send);
    }
  }

  /** True if the browser shows the note, and no message for it is on its way. */
  boolean isUpToDate(BrowserRef browser, String noteId) {
    Seat seat = seats.get(browser);
    BrowserOutbox outbox = outboxes.get(browser.getSession());
    return seat != null
        && outbox != null
        && seat.remoteBrowser.viewed().filter(noteId::equals).isPresent()
        && outbox.isDelivered(browser.getNumber());
  }

  /** Call this when the browser has disconnected, or shows a note of another server. */
  void left(BrowserRef browser) {
    Seat seat = seats.remove(browser);
    if (seat != null) {
      seat.close();
    }
  }

  /**
   * Asks the other servers whether their browsers still use this server. If a browser does not, its
   * server reports the end of the visit again. The first report may have been lost, or have arrived
   * before the browser's last message. Does not block.
   */
  void releaseGone() {
    outboxes.keySet().removeIf(session -> !isOpen(session));
    seats.forEach(
        (browser, seat) -> {
          if (isOpen(browser.getSession())) {
            seat.out.accept(BrowserInbox.STILL_THERE);
          } else {
            left(browser);
          }
        });
  }

  /** Closes the remote browsers of a server whose session has ended. */
  @Override
  public void sessionExpired(long index, Session session, String reason) {
    outboxes.remove(session.getId());
    for (BrowserRef browser : seats.keySet()) {
      if (browser.getSession().equals(session.getId())) {
        left(browser);
      }
    }
  }

  private static final class Seat {
    private final RemoteBrowser remoteBrowser;
    private final Consumer<String> out;
    private final SequentialExecutor turns;
    private boolean closed;

    private Seat(RemoteBrowser remoteBrowser, Consumer<String> out, SequentialExecutor turns) {
      this.remoteBrowser = remoteBrowser;
      this.out = out;
      this.turns = turns;
    }

    FutureTask<Void> handling(BrowserCall call, Runnable end) {
      return new FutureTask<>(
          () -> {
            try {
              remoteBrowser.receive(call);
            } finally {
              end.run();
            }
            return null;
          });
    }

    /** Returns false if the remote browser is closed, and the work will not run. */
    synchronized boolean execute(Runnable work) {
      if (!closed) {
        turns.execute(work);
      }
      return !closed;
    }

    synchronized void close() {
      closed = true;
      turns.execute(remoteBrowser::close);
    }
  }
}
