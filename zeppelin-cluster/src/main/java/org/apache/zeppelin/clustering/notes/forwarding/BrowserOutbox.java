// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.rpc.wire.BrowserText;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to the browsers of one other server, once and in order for each browser. Retries
 * while the session of that server is open. No method blocks.
 *
 * <p>Events of processes do not use this queue: they need answers, and none may be dropped.
 */
final class BrowserOutbox {

  private static final Logger LOGGER = LoggerFactory.getLogger(BrowserOutbox.class);
  private static final int MAX_BATCH_CHARS = 256 * 1024;

  /** The other server keeps this many large messages in memory until its browsers receive them. */
  private static final int MAX_LARGE = 2;

  /** Twice what {@link OutputBacklog} admits, so that live output alone causes no gap. */
  private static final long MAX_WAITING_BYTES = Runtime.getRuntime().maxMemory() / 4;

  private final String target;
  private final String self;
  private final String life;
  private final Peers peers;
  private final BooleanSupplier present;
  private final Executor executor;
  private final long callMillis;
  private final TextQueue queue;
  private final UnaryOperator<String> errors;
  private long sequence;

  /**
   * @param self id of this server
   * @param life unique id of this queue; the receiver uses it to recognize repeated calls
   * @param present false once the session of the browsers' server has ended, or this server stops
   * @param errors converts a sentence for the user to a message for the browser
   */
  BrowserOutbox(
      String target,
      String self,
      String life,
      Peers peers,
      BooleanSupplier present,
      Executor executor,
      Config settings,
      UnaryOperator<String> errors) {
    this.target = target;
    this.self = self;
    this.life = life;
    this.peers = peers;
    this.present = present;
    this.executor = executor;
    this.callMillis = settings.get(Fixed.NOTE_CALL_MS);
    this.queue =
        new TextQueue(
            settings.get(Fixed.WAITING_TEXTS_MAX),
            MAX_WAITING_BYTES,
            MAX_BATCH_CHARS,
            MAX_LARGE,
            new OutputBacklog());
    this.errors = errors;
  }

  /** Call {@link #send} after the last message. */
  synchronized void add(BrowserText text) {
    queue.add(text);
  }

  synchronized boolean isDelivered(long number) {
    return queue.isDelivered(number);
  }

  /** Starts a call for each batch that can be sent at this time. */
  synchronized void send() {
    for (BrowserTexts texts = next(); texts != null; texts = next()) {
      BrowserTexts batch = texts;
      try {
        executor.execute(() -> run(batch));
      } catch (RejectedExecutionException e) {
        LOGGER.debug("Server is stopping, messages for browsers dropped server={}", target);
        return;
      } catch (Error e) {
        // The JVM could not create a thread.
        lost(batch, e);
        queue.done(batch.getTexts());
        return;
      }
    }
  }

  private BrowserTexts next() {
    List<BrowserText> batch = queue.takeBatch();
    return batch.isEmpty()
        ? null
        : new BrowserTexts(self, life, ++sequence, batch, queue.takeGap());
  }

  private void run(BrowserTexts first) {
    BrowserTexts texts = first;
    while (texts != null) {
      if (!deliver(texts)) {
        return;
      }
      texts = after(texts);
    }
  }

  private synchronized BrowserTexts after(BrowserTexts done) {
    queue.done(done.getTexts());
    BrowserTexts texts = next();
    send();
    return texts;
  }

  /** Returns false if the browsers are gone with the session of their server, or this one stops. */
  private boolean deliver(BrowserTexts texts) {
    try {
      return peers
          .callUntilAnswered(
              target,
              callMillis,
              "Messages for browsers",
              present,
              client -> {
                client.browserTexts(texts);
                return true;
              })
          .isPresent();
    } catch (TException e) {
      refused(texts, e);
    } catch (RuntimeException | Error e) {
      lost(texts, e);
    }
    return true;
  }

  /** Has the next batch report that earlier messages are missing. */
  private synchronized void lost(BrowserTexts texts, Throwable reason) {
    LOGGER.error(
        "Messages for browsers lost server={} count={}", target, texts.getTextsSize(), reason);
    queue.lost();
  }

  /**
   * Does not retry, because the server would refuse the messages again. The user gets an error in
   * place of a large message, which has a batch of its own. After small ones, and after a batch
   * that had to report a gap, the next batch reports a gap.
   */
  private void refused(BrowserTexts texts, TException reason) {
    LOGGER.warn(
        "Messages for browsers refused server={} count={}", target, texts.getTextsSize(), reason);
    BrowserText first = texts.getTexts().get(0);
    boolean large = first.getText().length() > MAX_BATCH_CHARS;
    synchronized (this) {
      if (texts.isGap() || !large) {
        queue.lost();
      }
    }
    if (large) {
      String error = errors.apply(reason.getMessage());
      TextQueue.browsers(first).forEach(number -> add(new BrowserText(number, error)));
    }
  }
}
