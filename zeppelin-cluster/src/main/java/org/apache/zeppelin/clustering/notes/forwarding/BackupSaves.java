// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the owners of all notes save typed text before a backup. The request is a forwarded REST
 * call with a path that Zeppelin does not have. The answer has the ids of the unsaved notes. Any
 * thread may call.
 */
public final class BackupSaves {

  private static final Logger LOGGER = LoggerFactory.getLogger(BackupSaves.class);
  private static final String PATH = "cluster-delayed-saves";
  private static final int OK = 200;
  private static final long PAUSE_MILLIS = 100;

  /** The saves get this multiple of the wait for one call, so that a large note fails no backup. */
  private static final int SAVES = 5;

  private final Metadata metadata;
  private final Peers peers;
  private final NoteSaver saver;
  private final long waitMillis;
  private final String release;

  public BackupSaves(
      Metadata metadata, Peers peers, NoteSaver saver, Config settings, String release) {
    this.metadata = metadata;
    this.peers = peers;
    this.saver = saver;
    this.waitMillis = settings.get(Fixed.HANDLING_MS);
    this.release = release;
  }

  /**
   * Waits for a short time only: a backup is needed most when a server or its disk fails.
   *
   * @return what a backup lacks that begins now, as clauses
   */
  public List<String> flushEverywhere() {
    Set<String> lacks = new ConcurrentSkipListSet<>();
    DaemonThreads.forEach(
        "cluster-backup-saves", noteOfOwners().keySet(), server -> lacks.addAll(flush(server)));
    return List.copyOf(lacks);
  }

  /** A server accepts a forwarded call only for one of its notes. */
  private Map<String, String> noteOfOwners() {
    Map<String, String> noteOf = new HashMap<>();
    for (Row<NoteEntry> entry : metadata.local().rows(Schema.NOTE_CLAIMS)) {
      noteOf.put(entry.value().getOwner(), entry.id());
    }
    return noteOf;
  }

  private List<String> flush(String server) {
    try {
      List<String> unsaved =
          server.equals(metadata.serverId()) ? saver.flushAll(SAVES * waitMillis) : ask(server);
      return unsaved.stream().map(noteId -> lack(noteId, server)).collect(Collectors.toList());
    } catch (TException | IOException e) {
      LOGGER.warn("Backup may lack the last typed text server={} reason={}", server, e.toString());
      return List.of(
          "The notes that are open on "
              + server
              + ": it did not confirm that their last changes are saved");
    }
  }

  private String lack(String noteId, String server) {
    return "Note "
        + metadata.local().notes().path(noteId).map(path -> path + " ").orElse("")
        + "("
        + noteId
        + "): "
        + server
        + " could not save its last changes";
  }

  /** Tries again while the server has notes. It can release one meanwhile, or be lost. */
  private List<String> ask(String server) throws TException, IOException {
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2 * SAVES * waitMillis);
    while (true) {
      String noteId = noteOfOwners().get(server);
      if (noteId == null) {
        return List.of();
      }
      try {
        return ask(server, noteId, endNanos);
      } catch (TException e) {
        if (!metadata.status().majority()) {
          throw e;
        }
        pause(endNanos, e.toString());
      }
    }
  }

  private List<String> ask(String server, String noteId, long endNanos)
      throws TException, IOException {
    RestCall call =
        new RestCall(noteId, "anonymous", "POST", PATH, ByteBuffer.allocate(0), release);
    RestAnswer answer = peers.call(server, 2 * waitMillis, client -> client.rest(call));
    while (answer.isSetPending()) {
      String pending = answer.getPending();
      pause(endNanos, "it is still saving");
      answer = peers.call(server, 2 * waitMillis, client -> client.restAnswer(pending));
    }
    return new String(answer.getBody(), UTF_8).lines().collect(Collectors.toList());
  }

  private static void pause(long endNanos, String reason) throws IOException {
    if (System.nanoTime() - endNanos > 0) {
      throw new IOException(reason);
    }
    Pause.of(PAUSE_MILLIS, "this server is stopping");
  }

  /** Handles the request of another server, and passes all other calls to Zeppelin. */
  public RestAnswer handle(RestCall call, Function<RestCall, RestAnswer> zeppelin) {
    if (!call.getPath().equals(PATH)) {
      return zeppelin.apply(call);
    }
    String unsaved = String.join("\n", saver.flushAll(SAVES * waitMillis));
    return new RestAnswer(OK, ByteBuffer.wrap(unsaved.getBytes(UTF_8)));
  }
}
