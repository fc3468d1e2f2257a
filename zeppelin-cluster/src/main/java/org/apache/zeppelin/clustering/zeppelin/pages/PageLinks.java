// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.MapMaker;
import java.io.IOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.saves.Mark;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.release.Websockets;
import org.apache.zeppelin.socket.NotebookSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows pages and load balancers that this server lives, and sends pages away while it is not
 * ready. The server speaks first, because a connection handles no message while an earlier one
 * takes long. All messages to browsers pass here, so it also closes those that do not read.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call. No lock
 * is held while a message is sent, because Zeppelin sends under locks of its own.
 */
@TouchesZeppelin("keep the connections of browsers alive")
public final class PageLinks implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(PageLinks.class);

  private static final String HELLO = "zeppelin-cluster page 1";

  /** Only the script may receive this: see {@link #reopens}. */
  public static final String REOPEN = "{\"op\":\"CLUSTER_REOPEN\"}";

  /**
   * The {@code msgId} of a message that a plain Zeppelin does not send. Only the script gets it.
   */
  public static final String FOR_SCRIPT = "cluster-script";

  /**
   * Zeppelin reports new permissions with the whole note, in which the script finds no difference.
   */
  public static final String PERMISSIONS =
      "{\"op\":\"CLUSTER_PERMISSIONS\",\"msgId\":\"" + FOR_SCRIPT + "\"}";

  private static final Pattern SCRIPT_ONLY =
      Pattern.compile("\"msgId\":\\s*\"" + FOR_SCRIPT + "\"");

  private static final Pattern NOTE = Pattern.compile("\\{\\s*\"op\":\\s*\"NOTE\"");

  /** A page sees nothing of a message until it is complete, so long ones are sent in parts. */
  static final int PART_CHARS = 16_384;

  /** A client without the script gets heartbeats so long after its last message. */
  private static final int SILENT_SECONDS = 300;

  /** A page that has missed more heartbeats has given its connection up. */
  private static final int MISSED_BEATS = 3;

  /** A waiting character takes up to three bytes. */
  private static final int HEAP_BYTES_PER_CHAR = 8;

  private static final int CHECKS_PER_SUM = 16;

  private final Supplier<State> state;
  private final Supplier<List<NotebookSocket>> connected;
  private final Websockets wires;
  private final long maxBacklog;
  private final long maxBacklogSum;
  private final AtomicLong uncheckedChars = new AtomicLong();
  private final Map<NotebookSocket, Link> links = new MapMaker().weakKeys().makeMap();
  private final AtomicLong longMessages = new AtomicLong();

  /** By the identity of a message with a note, which all its pages share. */
  private final LoadingCache<String, String> withoutResults =
      CacheBuilder.newBuilder()
          .weakKeys()
          .softValues()
          .build(CacheLoader.from(KnownTexts::withoutResults));

  /** Its own thread: all other timers can wait for the disk or for a majority. */
  private final ScheduledExecutorService timer = DaemonThreads.scheduler("cluster-page-heartbeats");

  private final ExecutorService pongs = DaemonThreads.pool("cluster-pongs");

  /** What a heartbeat says about this server. */
  public enum State {
    READY,
    /** It works, but pages should use another server. */
    LEAVING,
    /** It cannot save. */
    CUT
  }

  private static final class Link {
    private final AtomicInteger silentSeconds = new AtomicInteger();
    private final AtomicLong beats = new AtomicLong();
    private final AtomicBoolean ponging = new AtomicBoolean();
    private final AtomicBoolean toldToReopen = new AtomicBoolean();
    private final SendBacklog backlog = new SendBacklog();
    private volatile boolean scripted;

    /** False after the script has stepped aside. */
    private volatile boolean opensItself;

    private volatile String known = "";
    private volatile boolean noteFollows;

    /** The script has a copy of the open note. */
    private volatile boolean hasNote;
  }

  /**
   * @param state must not block
   * @param connected all websockets of this server
   * @param maxBacklog characters that may wait for one connection
   * @param heapBytes of this JVM, which limits the characters that wait for all connections
   */
  public PageLinks(
      Supplier<State> state,
      Supplier<List<NotebookSocket>> connected,
      Websockets wires,
      long maxBacklog,
      long heapBytes) {
    this.state = state;
    this.connected = connected;
    this.wires = wires;
    this.maxBacklog = maxBacklog;
    this.maxBacklogSum = heapBytes / HEAP_BYTES_PER_CHAR;
  }

  public void start() {
    DaemonThreads.repeat(timer, this::beat, 1, 1, TimeUnit.SECONDS);
  }

  /** Sends the next heartbeats at once. Does not block. */
  public void stateChanged() {
    DaemonThreads.offer(timer, this::beat);
  }

  void beat() {
    String heartbeat = heartbeat();
    for (NotebookSocket socket : connected.get()) {
      Link link = link(socket);
      if (link.scripted) {
        link.beats.incrementAndGet();
        send(socket, heartbeat);
      } else if (link.silentSeconds.incrementAndGet() < SILENT_SECONDS
          && !link.ponging.getAndSet(true)) {
        DaemonThreads.offer(pongs, () -> pong(socket, link));
      }
    }
    links.forEach(
        (socket, link) -> {
          if (link.backlog.overflows(maxBacklog)) {
            String limit = Settings.PAGE_BACKLOG_MAX_BYTES.key() + "=" + maxBacklog;
            DaemonThreads.offer(pongs, () -> abort(socket, limit));
          }
        });
  }

  /** Does not wait for a heartbeat, because many pages can fill the heap within a second. */
  private void limitSum(int sentChars) {
    if (uncheckedChars.addAndGet(sentChars) < maxBacklogSum / CHECKS_PER_SUM) {
      return;
    }
    uncheckedChars.set(0);
    IdentityHashMap<NotebookSocket, SendBacklog> backlogs = new IdentityHashMap<>();
    links.forEach((socket, link) -> backlogs.put(socket, link.backlog));
    for (NotebookSocket socket : SendBacklog.beyondSum(backlogs, maxBacklogSum)) {
      DaemonThreads.offer(pongs, () -> abort(socket, "limitOfAllConnections=" + maxBacklogSum));
    }
  }

  private void abort(NotebookSocket socket, String limit) {
    LOGGER.warn(
        "Closing a connection that has stopped reading browser={} user={} {}",
        socket,
        socket.getUser(),
        limit);
    try {
      wires.abort(socket);
    } catch (IOException e) {
      LOGGER.warn("Connection not closed browser={}", socket, e);
    }
  }

  private String heartbeat() {
    return "!" + state.get().name().toLowerCase(Locale.ROOT);
  }

  private void pong(NotebookSocket socket, Link link) {
    try {
      wires.pong(socket);
    } catch (IOException e) {
      LOGGER.debug("Heartbeat not sent browser={}", socket, e);
    } finally {
      link.ponging.set(false);
    }
  }

  private Link link(NotebookSocket socket) {
    return links.computeIfAbsent(socket, any -> new Link());
  }

  /** Call this with each message. Returns true if it is the greeting of the script. */
  public boolean greets(NotebookSocket socket, String text) {
    Link link = link(socket);
    link.silentSeconds.set(0);
    boolean hello = HELLO.equals(text);
    if (hello) {
      link.scripted = true;
      link.opensItself = true;
      link.beats.incrementAndGet();
      send(socket, heartbeat());
    }
    return hello;
  }

  /**
   * Call this with each message that opens a note.
   *
   * @param known the digests of the texts that the page has
   */
  public void opens(NotebookSocket socket, boolean marked, String known) {
    Link link = link(socket);
    link.opensItself = link.scripted && marked;
    link.known = link.opensItself ? known : "";
    link.hasNote = false;
    link.toldToReopen.set(false);
  }

  /**
   * True for a change that the network has held up. The note may have changed since, or the user
   * may have cancelled it.
   *
   * @param beats the number of heartbeats that the page had received when it sent the change
   */
  public boolean isOverdue(NotebookSocket socket, long beats) {
    return link(socket).beats.get() - beats > MISSED_BEATS;
  }

  /** True if the page keeps its unsaved changes, and tells its user about them. */
  public boolean looksAfterItself(NotebookSocket socket) {
    return link(socket).opensItself;
  }

  /** True if the message is only for the script, and the page has none. */
  public boolean withholds(NotebookSocket socket, String text) {
    return !link(socket).scripted && text.contains(FOR_SCRIPT) && SCRIPT_ONLY.matcher(text).find();
  }

  /** Asks the page to open its note again. Returns false if the caller must do that for it. */
  public boolean reopens(NotebookSocket socket) {
    Link link = link(socket);
    if (link.opensItself && !link.toldToReopen.getAndSet(true)) {
      send(socket, REOPEN);
    }
    return link.opensItself;
  }

  /**
   * Sends a message to a connection of this server, in place of Zeppelin. Does not wait for the
   * client.
   */
  public void send(NotebookSocket socket, String text) {
    Link link = link(socket);
    String sent = link.scripted ? withoutKnownTexts(link, text) : text;
    try {
      boolean whole = !link.scripted || sent.length() <= PART_CHARS;
      link.backlog.add(whole ? wires.send(socket, sent) : sendInParts(socket, sent), sent.length());
      limitSum(sent.length());
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Message not sent browser={}", socket, e);
    }
  }

  private String withoutKnownTexts(Link link, String text) {
    if (Mark.announcesNote(text)) {
      link.noteFollows = true;
    } else if (link.noteFollows && NOTE.matcher(text).lookingAt()) {
      link.noteFollows = false;
      link.hasNote = link.opensItself;
      return link.known.isEmpty() ? text : KnownTexts.leaveOut(text, link.known);
    } else if (link.hasNote && text.length() > PART_CHARS && NOTE.matcher(text).lookingAt()) {
      // Zeppelin sends the whole note after a rename. Jetty would compress it for each page.
      return withoutResults.getUnchecked(text);
    }
    return text;
  }

  /** Returns the result for the last part. */
  private Future<?> sendInParts(NotebookSocket socket, String text) throws IOException {
    long id = longMessages.incrementAndGet();
    int from = 0;
    Future<?> last;
    do {
      int to = Math.min(text.length(), from + PART_CHARS);
      if (to < text.length() && Character.isLowSurrogate(text.charAt(to))) {
        to--;
      }
      last =
          wires.send(
              socket, (to < text.length() ? "+" : ".") + id + " " + text.substring(from, to));
      from = to;
    } while (from < text.length());
    return last;
  }

  @Override
  public void close() {
    timer.shutdownNow();
    pongs.shutdownNow();
  }
}
