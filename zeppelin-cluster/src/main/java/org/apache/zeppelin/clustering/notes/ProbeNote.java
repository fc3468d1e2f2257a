// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.notes.wire.TreeChange;
import org.apache.zeppelin.clustering.notes.wire.TreeChanges;
import org.apache.zeppelin.clustering.notes.wire.TreeOperation;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/**
 * Compares the directory of the notes with a server of a release without {@link
 * SharedDirectoryCheck}. Every release looks for an unknown note in its first storage when it is
 * asked to claim the note. So this server puts an empty note into the trash for a moment, and reads
 * from the metadata whether the other server has claimed it.
 */
public final class ProbeNote {

  /** The topic under which releases before format 4 publish changes of the tree of notes. */
  public static final String TREE_TOPIC = "notes/tree";

  /** The other server lists all notes. */
  private static final long TIMEOUT_MILLIS = 120_000;

  private static final String NAME = "Check of the shared directory";

  private final Metadata metadata;
  private final Peers peers;

  ProbeNote(Metadata metadata, Peers peers) {
    this.metadata = metadata;
    this.peers = peers;
  }

  /**
   * Returns whether the server finds a note that is written to the directory. Blocks.
   *
   * @throws IOException if the directory cannot be written
   * @throws MetadataException if there is no result, because a server does not answer
   */
  boolean isFoundBy(String server, Path notes) throws IOException {
    String id = UUID.randomUUID().toString().replace("-", "").toUpperCase(Locale.ROOT);
    String name = NAME + " " + id;
    Path file = Files.createDirectories(notes.resolve("~Trash")).resolve(name + "_" + id + ".zpln");
    try {
      Files.writeString(
          file, "{\"id\":\"" + id + "\",\"name\":\"" + name + "\",\"paragraphs\":[]}");
      peers.call(server, TIMEOUT_MILLIS, client -> client.takeNote(id));
      return Blocking.await(metadata.get(Keys.note(id))).isPresent();
    } catch (TException e) {
      throw new MetadataException("Server " + server + " did not look for the note: " + e, e);
    } finally {
      remove(id, file);
    }
  }

  private void remove(String id, Path file) throws IOException {
    // First, or a server that lists its storage would add the note again.
    Files.deleteIfExists(file);
    List<TreeChange> removal = List.of(new TreeChange(TreeOperation.REMOVE_NOTE, id));
    byte[] payload = Codec.encode(new TreeChanges(metadata.serverId(), removal));
    Blocking.await(
        metadata.commit(
            List.of(
                Command.publish(new PublishCommand().setTopic(TREE_TOPIC).setPayload(payload)),
                EntryCommands.remove(Keys.note(id)),
                EntryCommands.remove(Keys.permission(id)))));
    // The other server may have saved the note meanwhile.
    Files.deleteIfExists(file);
  }
}
