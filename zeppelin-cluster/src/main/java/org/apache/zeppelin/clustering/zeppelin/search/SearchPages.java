// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.search;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.UnownedNotes;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.SearchCalls;
import org.apache.zeppelin.clustering.rpc.wire.SearchHit;
import org.apache.zeppelin.clustering.search.Authorities;
import org.apache.zeppelin.clustering.search.IndexFollower;
import org.apache.zeppelin.clustering.search.SearchMerge;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.release.IndexWrites;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.search.SearchService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Searches the indexes of all servers and merges the hits. All changes of a note happen on its
 * owner, which indexes the note when it becomes the owner, and before a search if it has saved the
 * note. The other servers index it after its release. Any thread may call.
 */
@TouchesZeppelin("search the notes of all servers")
public final class SearchPages implements SearchCalls, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(SearchPages.class);

  /** Maximum number of hits of one Zeppelin index. */
  private static final int MOST_HITS = 20;

  private static final long PAUSE_MILLIS = 1_000;

  private final ThreadFlag own = new ThreadFlag();
  private final ExecutorService indexing = DaemonThreads.pool("cluster-search", 1);
  private final Task following;

  /** No search runs between the removal of a note's entries and their replacement. */
  private final ReadWriteLock refreshing = new ReentrantReadWriteLock(true);

  /** Notes that this server has saved since a search last indexed them. */
  private final Set<String> unindexed = ConcurrentHashMap.newKeySet();

  private final ClusterServices services;
  private final ZeppelinRelease zeppelin;
  private final NoteManager notes;
  private final NoteOwners owners;
  private final Supplier<SearchService> index;
  private final IndexWrites writes;
  private final Peers peers;
  private final Authorities authorities;
  private final UnownedNotes unowned;
  private final IndexFollower follower;
  private final Runnable catchUp;

  /**
   * @param index supplies Zeppelin's index; null until it exists, and when search is disabled
   * @param catchUp gives the list of notes all committed changes
   */
  public SearchPages(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      NoteManager notes,
      OpenNotes open,
      Supplier<SearchService> index,
      IndexWrites writes,
      Runnable catchUp) {
    this.catchUp = catchUp;
    this.services = services;
    // An interrupt would close the index.
    this.following =
        services
            .servers()
            .reconciler()
            .single("search-index", this::follow)
            .lengthy()
            .uninterrupted();
    this.zeppelin = zeppelin;
    this.notes = notes;
    this.owners = open.owners();
    this.unowned = open.unowned();
    this.follower =
        new IndexFollower(
            services.metadata(),
            stateFile(services.settings()),
            new IndexFollower.Index() {
              @Override
              public boolean refresh(String noteId) throws IOException {
                return SearchPages.this.refresh(noteId);
              }

              @Override
              public void commit() {
                writes.commit();
              }

              @Override
              public void scrub(Predicate<String> noteIds) throws IOException {
                SearchPages.this.scrub(noteIds);
              }
            });
    this.index = index;
    this.writes = writes;
    this.peers = new Peers(services.metadata(), services.clients());
    this.authorities =
        new Authorities(
            services.metadata(),
            this::removed,
            services.config().get(Settings.CALL_TIMEOUT_MS),
            System::nanoTime);
  }

  private static Optional<Path> stateFile(ClusterSettings settings) {
    ZeppelinConfiguration zeppelin = settings.zeppelin();
    Path directory =
        zeppelin.isZeppelinSearchUseDisk()
            ? Path.of(zeppelin.getZeppelinSearchIndexPath())
            : settings.notesDirectory().getParent();
    return Optional.of(directory.resolve(".search-progress"))
        .filter(file -> zeppelin.getBoolean(ConfVars.ZEPPELIN_SEARCH_ENABLE));
  }

  public void start() {
    authorities.start();
    following.onLog(PAUSE_MILLIS);
  }

  private boolean follow() throws IOException {
    if (services.servers().session().isEmpty()) {
      return false;
    }
    Set<String> lost = writes.reopen();
    unindexed.addAll(lost);
    follower.lost(lost);
    return follower.run();
  }

  private boolean refresh(String noteId) throws IOException {
    SearchService present = Objects.requireNonNull(index.get(), "Zeppelin has no index yet");
    if (!notes.getNotesInfo().containsKey(noteId)) {
      throw new IOException("the note is not in the list yet");
    }
    if (!unowned.forget(noteId)) {
      // A request still reads an older text.
      return false;
    }
    Note note = zeppelin.withNote(notes, noteId, false, fresh -> fresh);
    refreshing.writeLock().lock();
    try {
      remove(present, noteId);
      zeppelin.index(present, note);
      return true;
    } finally {
      refreshing.writeLock().unlock();
      unowned.forget(noteId);
    }
  }

  private void remove(SearchService present, String noteId) throws IOException {
    if (IndexWrites.isLucene(present)) {
      writes.remove(present, noteId);
    } else {
      zeppelin.removeFromIndex(present, noteId);
    }
  }

  private void scrub(Predicate<String> noteIds) throws IOException {
    SearchService present = index.get();
    if (!IndexWrites.isLucene(present)) {
      return;
    }
    refreshing.writeLock().lock();
    try {
      writes.delete(present, noteIds).forEach(noteId -> index(noteId, note -> true));
      writes.commit();
    } finally {
      refreshing.writeLock().unlock();
    }
    IndexWrites.dropDeleted(present);
    LOGGER.info("Deleted entries dropped from the search index");
  }

  /**
   * Returns the hits of all servers; empty while the calling thread searches the own index.
   *
   * @param readable tests the id of a note; null if Zeppelin filters the hits afterwards
   */
  public Optional<List<Map<String, String>>> searchAll(String query, Predicate<String> readable) {
    if (own.isSet()) {
      return Optional.empty();
    }
    Set<String> hidden =
        readable == null
            ? Set.of()
            : notes.getNotesInfo().keySet().stream()
                .filter(readable.negate())
                .collect(Collectors.toSet());
    CompletableFuture<Map<String, List<SearchHit>>> others =
        CompletableFuture.supplyAsync(
            () -> searchOthers(query, hidden), task -> DaemonThreads.start("cluster-calls", task));
    List<SearchHit> here = search(query, hidden);
    Map<String, List<SearchHit>> answers = others.join();
    answers.put(services.servers().id(), here);
    List<Map<String, String>> all = new ArrayList<>();
    catchUp.run();
    Map<String, String> known = notes.getNotesInfo();
    // Hits for unknown notes are dropped, because Zeppelin treats such notes as readable for all
    // users.
    SearchMerge.merge(answers, authorities::of, MOST_HITS).stream()
        .filter(hit -> known.containsKey(SearchMerge.noteId(hit)))
        .forEach(hit -> all.add(HitFields.fields(hit)));
    return Optional.of(all);
  }

  private Map<String, List<SearchHit>> searchOthers(String query, Set<String> hidden) {
    return peers.callOthers(
        services.servers().id(),
        services.config().get(Settings.CALL_TIMEOUT_MS),
        client -> client.search(query, hidden),
        (other, e) ->
            LOGGER.warn("Search index of a server not searched, no answer server={}", other, e));
  }

  @Override
  public List<SearchHit> search(String query, Set<String> hidden) {
    SearchService present = index.get();
    if (present == null) {
      return List.of();
    }
    indexSaved();
    List<Map<String, String>> found;
    refreshing.readLock().lock();
    try {
      writes.commit();
      found = own.call(() -> zeppelin.query(present, query, hidden));
    } finally {
      refreshing.readLock().unlock();
    }
    return found.stream().map(HitFields::hit).filter(this::isThere).collect(Collectors.toList());
  }

  /**
   * Lets the next search index the note. Zeppelin indexes a paragraph only when it is added, on
   * another thread, which can be before the request has set its text. Does not block.
   */
  public void saved(String noteId) {
    unindexed.add(noteId);
  }

  /** Synchronized, so that no search overtakes one that is still indexing. */
  private synchronized void indexSaved() {
    for (String noteId : unindexed) {
      // Other notes stay: this server may own them again before the follower has indexed them.
      if (owners.owns(noteId) && unindexed.remove(noteId)) {
        // In personalised mode, the shared text is that of the user who ran it last.
        index(noteId, note -> !note.isPersonalizedMode());
      }
    }
  }

  /**
   * False for hits of notes and paragraphs that no longer exist. This server's index does not
   * receive every removal.
   */
  private boolean isThere(SearchHit hit) {
    String noteId = SearchMerge.noteId(hit);
    if (!notes.getNotesInfo().containsKey(noteId)) {
      if (services.servers().session().isPresent()
          && !services.metadata().local().hasNote(noteId)) {
        // Removed while this server was down.
        removed(noteId);
      }
      return false;
    }
    String paragraphId = hit.getId().substring(hit.getId().lastIndexOf('/') + 1);
    if (paragraphId.equals(noteId) || !owners.owns(noteId)) {
      return true;
    }
    try {
      return zeppelin.withNote(
          notes, noteId, false, note -> note.getParagraph(paragraphId) != null);
    } catch (IOException e) {
      LOGGER.debug("Search hit dropped, note cannot be read note={}", noteId, e);
      return false;
    }
  }

  /** The index must not fill with removed notes, because a search returns only the best hits. */
  private void removed(String noteId) {
    unindexed.remove(noteId);
    DaemonThreads.offer(indexing, () -> removeFromIndex(noteId));
  }

  private void removeFromIndex(String noteId) {
    SearchService present = index.get();
    if (present == null) {
      return;
    }
    try {
      remove(present, noteId);
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Note not removed from the index note={}", noteId, e);
    }
  }

  /**
   * Indexes a note that this server has taken over from another one. Call this when this server has
   * claimed and read the note.
   *
   * @return false if this server was also the last owner, so that no other server has changed the
   *     note
   */
  public boolean claimed(String noteId) {
    boolean takenOver = authorities.takeOver(noteId);
    if (takenOver) {
      indexLater(noteId);
    }
    return takenOver;
  }

  /** Indexes a note of this server, such as a new one. Does not block. */
  public void indexLater(String noteId) {
    DaemonThreads.offer(indexing, () -> index(noteId, note -> true));
  }

  /** Indexes a note of this server whose whole text is new. Does not block. */
  public void imported(String noteId) {
    if (!claimed(noteId)) {
      indexLater(noteId);
    }
  }

  private void index(String noteId, Predicate<Note> wanted) {
    SearchService present = index.get();
    if (present == null || !owners.owns(noteId)) {
      return;
    }
    try {
      zeppelin.withNote(
          notes,
          noteId,
          false,
          note -> {
            if (wanted.test(note)) {
              zeppelin.index(present, note);
            }
            return null;
          });
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Note not indexed note={}", noteId, e);
    }
  }

  @Override
  public void close() {
    authorities.close();
    following.close();
    indexing.shutdownNow();
  }
}
