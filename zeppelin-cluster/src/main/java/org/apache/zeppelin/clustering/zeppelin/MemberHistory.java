// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.gson.Gson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.storage.HistoryExpiry;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.storage.RecycleBin;
import org.apache.zeppelin.clustering.storage.UnsavedFiles;
import org.apache.zeppelin.clustering.storage.UnsavedText;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.web.HistoryRequests;
import org.apache.zeppelin.clustering.zeppelin.access.VisibleVersions;
import org.apache.zeppelin.clustering.zeppelin.notes.OwnNotebookRepo;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.Note;

/**
 * Connects automatic versions and removed notes with the owners of notes, and with their pages. Any
 * thread may call.
 */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberHistory implements HistoryRequests.Notes {
  /** The path of a forwarded purge. Its body is the id of the version, or empty. */
  static final String CALL = "cluster-purge";

  /** The path of a forwarded {@link UnsavedText}. Its body is the file. */
  static final String UNSAVED_CALL = "cluster-unsaved";

  /** One note that hangs must not take the time of the others. */
  private static final int KEPT_TOGETHER = 4;

  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final int FAILED = 503;

  private final OwnStorage storage;
  private final VisibleVersions visible;
  private final MemberNotes notes;
  private final UnsavedFiles unsaved;
  private final Task lists;
  private final Task keeps;
  private final Task offers;

  MemberHistory(
      OwnStorage storage, VisibleVersions visible, Reconciler reconciler, MemberNotes notes) {
    this.visible = visible;
    this.storage = storage;
    this.notes = notes;
    this.lists = reconciler.task("revision-list", this::showList);
    this.unsaved = storage.unsavedFiles();
    this.keeps =
        reconciler.task("unsaved-files", this::keep).parallel(KEPT_TOGETHER).uninterrupted();
    this.offers =
        reconciler
            .task(
                "unsaved-versions",
                name -> {
                  unsaved.settle(name, this::offer);
                  return true;
                })
            .keys(unsaved::waiting);
  }

  void start() {
    storage.history().onChange(lists::wake);
    storage.history().followPages(noteId -> notes.pages.browsers.unwatched(noteId));
    storage.startExpiry(this::write);
    offers.wake();
  }

  void close() {
    offers.close();
    keeps.close();
    lists.close();
  }

  /** Writes these notes from memory to the disk of this server, which stops. Waits up to 5 s. */
  void keepUnsaved(List<String> noteIds) {
    noteIds.forEach(keeps::wake);
    keeps.finish();
  }

  private boolean keep(String noteId) throws IOException {
    Optional<Note> note = notes.local.inMemory(noteId);
    if (note.isPresent()) {
      unsaved.keep(noteId, NoteBytes.of(note.get(), UTF_8));
    }
    return true;
  }

  private void offer(String noteId, byte[] file) throws IOException {
    RestCall call =
        new RestCall(noteId, "anonymous", "POST", UNSAVED_CALL, ByteBuffer.wrap(file), "");
    RestAnswer answer = onOwner(call, this::addUnsaved);
    if (answer.getStatus() != OK) {
      throw new IOException(new String(answer.getBody(), UTF_8));
    }
  }

  /** Runs on the owner of the note. */
  RestAnswer addUnsaved(RestCall call) {
    String noteId = call.getNoteId();
    try {
      UnsavedText text = UnsavedText.parse(call.getBody());
      notes.open.writer().write(noteId, claim -> storage.history().addUnsaved(noteId, claim, text));
      return new RestAnswer(OK, ByteBuffer.allocate(0));
    } catch (IOException e) {
      String reason = "Unsaved changes of note " + noteId + " are not a version yet: ";
      return new RestAnswer(FAILED, ByteBuffer.wrap((reason + e.getMessage()).getBytes(UTF_8)));
    }
  }

  private RestAnswer onOwner(RestCall call, Function<RestCall, RestAnswer> here)
      throws IOException {
    try {
      return notes.open.requests().forward(call).orElseGet(() -> here.apply(call));
    } finally {
      notes.open.requests().handled();
    }
  }

  /** Zeppelin's pages ask for the list only when they open a note. */
  private boolean showList(String noteId) throws IOException {
    if (notes.open.owners().owns(noteId) && !notes.pages.browsers.unwatched(noteId)) {
      notes.pages.subscriptions.tell(
          noteId, visible.of(noteId).andThen(versions -> message(noteId, versions)));
    }
    return true;
  }

  private static Optional<String> message(String noteId, List<StoredRevision> versions) {
    return Optional.of(
        new Gson()
            .toJson(
                new Message(Message.OP.LIST_REVISION_HISTORY)
                    .withMsgId(PageLinks.FOR_SCRIPT)
                    .put("noteId", noteId)
                    .put("revisionList", OwnNotebookRepo.newestFirst(versions))));
  }

  /** Changes who sees the versions of a note that this server owns. */
  void changeReaders(String noteId, Consumer<StoredRevision> change) throws IOException {
    notes
        .open
        .writer()
        .write(noteId, claim -> storage.history().changeReaders(noteId, claim, change));
  }

  /** See {@link HistoryExpiry.Claims}. */
  private boolean write(String noteId, HistoryExpiry.Write write) throws IOException {
    OwnerAction claimed = () -> notes.open.writer().write(noteId, write::run);
    if (notes.open.owners().owns(noteId)) {
      claimed.run();
      return true;
    }
    return !notes.open.claimer().whileUnused(List.of(noteId), any -> claimed.run()).isEmpty();
  }

  void keepBefore(Run run) throws IOException {
    notes.open.writer().write(run.noteId(), claim -> storage.history().keepBefore(run, claim));
  }

  Optional<String> keepAfter(Run run, UnaryOperator<byte[]> ofRun) throws IOException {
    AtomicReference<Optional<String>> version = new AtomicReference<>();
    notes
        .open
        .writer()
        .write(run.noteId(), claim -> version.set(storage.history().keepAfter(run, claim, ofRun)));
    return version.get();
  }

  @Override
  public List<StoredRevision> versions(String noteId, Set<String> names) throws IOException {
    return visible.of(noteId).apply(names);
  }

  @Override
  public boolean purge(String noteId, Optional<String> id, String user) throws IOException {
    RestCall call =
        new RestCall(
            noteId, user, "DELETE", CALL, ByteBuffer.wrap(id.orElse("").getBytes(UTF_8)), "");
    RestAnswer answer = onOwner(call, this::handle);
    if (answer.getStatus() != OK && answer.getStatus() != NOT_FOUND) {
      throw new IOException(new String(answer.getBody(), UTF_8));
    }
    return answer.getStatus() == OK;
  }

  /** Purges on the owner of the note. */
  RestAnswer handle(RestCall call) {
    String noteId = call.getNoteId();
    Optional<String> id =
        Optional.of(new String(call.getBody(), UTF_8)).filter(text -> !text.isEmpty());
    RestAnswer answer = new RestAnswer(OK, ByteBuffer.allocate(0));
    try {
      // The user may have deleted the secret from the note a moment ago.
      notes.saver.flush(noteId);
      notes.local.whileBusy(noteId, () -> answer.setStatus(purge(noteId, id) ? OK : NOT_FOUND));
      return answer;
    } catch (IOException e) {
      return answer
          .setStatus(FAILED)
          .setBody(("The history may not be deleted yet: " + e.getMessage()).getBytes(UTF_8));
    }
  }

  /**
   * A drain or an import closes a note for typing while it waits for requests and writes, so a
   * purge is neither. The log refuses its commit if the claim has ended.
   */
  private boolean purge(String noteId, Optional<String> id) throws IOException {
    AtomicLong claim = new AtomicLong();
    notes.open.writer().write(noteId, claim::set);
    notes.open.endUseByRequest();
    return storage.history().purge(noteId, claim.get(), id);
  }

  @Override
  public RecycleBin recycleBin() {
    return storage.recycleBin();
  }

  @Override
  public Map<String, IOException> restore(List<Row<RemovedEntry>> removed) throws IOException {
    // This server can still have a removed note in its list, and its former claim.
    notes.follower.catchUp();
    notes.open.releaser().releaseGone();
    Map<String, Row<RemovedEntry>> byId = Maps.uniqueIndex(removed, Row::id);
    Map<String, IOException> failures = new ConcurrentHashMap<>();
    List<String> claimed =
        notes
            .open
            .claimer()
            .whileUnused(
                byId.keySet(), ids -> restoreClaimed(Lists.transform(ids, byId::get), failures));
    for (String noteId : Sets.difference(byId.keySet(), Set.copyOf(claimed))) {
      failures.put(noteId, new IOException("another server is using it. Try again"));
    }
    notes.follower.catchUp();
    return failures;
  }

  /** Restores the notes at the same time, so that their commits share log entries. */
  private void restoreClaimed(List<Row<RemovedEntry>> removed, Map<String, IOException> failures)
      throws IOException {
    // All have the same claim.
    notes
        .open
        .writer()
        .write(
            removed.get(0).id(),
            claim ->
                DaemonThreads.forEach(
                    "cluster-restore",
                    removed,
                    note -> {
                      try {
                        storage.recycleBin().restore(note, claim);
                      } catch (IOException e) {
                        failures.put(note.id(), e);
                      } catch (RuntimeException | OutOfMemoryError e) {
                        failures.put(note.id(), new IOException(e.getMessage(), e));
                      }
                    }));
  }
}
