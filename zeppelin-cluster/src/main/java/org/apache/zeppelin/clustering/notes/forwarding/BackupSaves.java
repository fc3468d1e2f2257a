// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the owners of all notes save typed text before a backup. The request is a forwarded REST
 * call with a path that Zeppelin does not have. Any thread may call.
 */
public final class BackupSaves {

  private static final Logger LOGGER = LoggerFactory.getLogger(BackupSaves.class);
  private static final String PATH = "cluster-delayed-saves";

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

  /** Waits for a short time only: a backup is needed most when a server or its disk fails. */
  public void flushEverywhere() {
    // A server accepts a forwarded call only for one of its notes.
    Map<String, String> noteOf = new HashMap<>();
    for (Row<NoteEntry> entry : metadata.local().rows(Schema.NOTE_CLAIMS)) {
      noteOf.put(entry.value().getOwner(), entry.id());
    }
    DaemonThreads.forEach(
        "cluster-backup-saves", noteOf.keySet(), server -> flush(server, noteOf.get(server)));
  }

  private void flush(String server, String noteId) {
    if (server.equals(metadata.serverId())) {
      saver.flushAll(waitMillis);
      return;
    }
    RestCall call =
        new RestCall(noteId, "anonymous", "POST", PATH, ByteBuffer.allocate(0), release);
    try {
      peers.call(server, 2 * waitMillis, client -> client.rest(call));
    } catch (TException e) {
      LOGGER.info("Backup may lack the last typed text server={} reason={}", server, e.toString());
    }
  }

  /** Handles the request of another server, and passes all other calls to Zeppelin. */
  public RestAnswer handle(RestCall call, Function<RestCall, RestAnswer> zeppelin) {
    if (!call.getPath().equals(PATH)) {
      return zeppelin.apply(call);
    }
    saver.flushAll(waitMillis);
    return new RestAnswer(200, ByteBuffer.allocate(0));
  }
}
