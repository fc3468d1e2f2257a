// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.access.PermissionFollower;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.raft.SimulatedLog;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.storage.remote.CopiedNotes;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.apache.zeppelin.clustering.storage.remote.Stamp;

/**
 * A server that keeps a copy in a remote storage. The pointer of a note contains its whole text.
 */
final class CopyServer extends Member implements CopiedNotes {

  final RemoteCopy copy;
  final PrivateNotes privateNotes = new PrivateNotes();

  private final PermissionFollower permissions;

  CopyServer(SimulatedLog log, SimulatedBucket bucket) {
    super(log);
    Config settings =
        Config.DEFAULTS
            .with(Settings.NOTES_FORMER_CHECK_MS, 10_000L)
            .with(Settings.NOTES_OWNER_LEASE_MS, 20_000L);
    permissions = new PermissionFollower(metadata, servers.reconciler(), privateNotes);
    copy =
        new RemoteCopy(
            metadata,
            servers.reconciler(),
            servers::session,
            settings,
            bucket,
            this,
            System::nanoTime);
    sessions.start(metadata);
    serve(Map.of());
    servers.start();
    permissions.start();
    copy.start();
  }

  static String text(MetadataView view, String noteId) {
    return new String(
        view.get(Keys.content(noteId)).orElseThrow().getValue().getContent().getPatch(), UTF_8);
  }

  @Override
  public Streamed text(String noteId, ContentEntry pointer) {
    return Streamed.of(pointer.getPatch());
  }

  private static Command save(MetadataView view, String noteId, String text) {
    SegmentPointer none = new SegmentPointer(1, 1, 1, ByteBuffer.allocate(0));
    // As Zeppelin does.
    String json =
        text.contains("\"id\"") ? text : "{\"id\":\"" + noteId + "\"," + text.substring(1);
    EntryValue value = EntryValue.content(new ContentEntry(none).setPatch(json.getBytes(UTF_8)));
    return Commands.cas(Keys.content(noteId), view.version(Keys.content(noteId)), value);
  }

  boolean commit(Command... commands) {
    return Blocking.await(metadata.commit(List.of(commands))).getCode() == ResultCode.OK;
  }

  void create(String noteId, boolean hidden) {
    String text = SimulatedBucket.note((hidden ? PrivateNotes.SECRET : "") + noteId + ";");
    commit(
        PrivateNotes.ofUser(noteId, hidden),
        save(metadata.latest(), noteId, text),
        EntryCommands.found(noteId, 0, "/" + noteId));
  }

  void edit(String noteId, String word) {
    MetadataView view = metadata.latest();
    if (view.get(Keys.content(noteId)).isPresent()) {
      Command save = save(view, noteId, text(view, noteId).replace("\"}", word + "\"}"));
      if (word.contains(PrivateNotes.SECRET)) {
        commit(PrivateNotes.ofUser(noteId, true), save);
      } else {
        commit(save);
      }
    }
  }

  @Override
  public Optional<String> asNote(String noteId, String path, String file) {
    return Optional.of(
        SimulatedBucket.note(
            new Gson().fromJson(file, JsonObject.class).get("text").getAsString()));
  }

  @Override
  public void add(String noteId, String path, String text, boolean hadPermissions) {
    MetadataView view = metadata.latest();
    if (view.notes().path(noteId).isEmpty()) {
      commit(
          PrivateNotes.ofFile(view, noteId, hadPermissions),
          save(view, noteId, text),
          EntryCommands.found(noteId, 0, path));
    }
  }

  @Override
  public void keep(String noteId, String path, String file, String original, boolean locked) {
    Scheduler.current().count("conflict");
    boolean open =
        metadata
            .latest()
            .value(Schema.PERMISSIONS, original)
            .filter(it -> it.getReaders().isEmpty())
            .isPresent();
    add(noteId, path, asNote(noteId, path, file).orElseThrow(), locked || !open);
  }

  @Override
  public boolean hasText(String noteId, String file) {
    // Nothing is filled in.
    return false;
  }

  @Override
  public boolean replace(String noteId, String text, String digest) {
    Scheduler.current().count("reload");
    MetadataView view = metadata.latest();
    return view.get(Keys.content(noteId)).isPresent()
        && Stamp.digest(text(view, noteId)).equals(digest)
        && commit(save(view, noteId, text));
  }

  @Override
  public void savePermissions(boolean doubted) throws IOException {
    permissions.flush(doubted);
  }

  @Override
  void giveAway() {
    // No note has an owner.
  }
}
