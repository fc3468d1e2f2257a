// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteClaimer;
import org.apache.zeppelin.clustering.notes.NoteClaims;
import org.apache.zeppelin.clustering.notes.NoteMoves;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteReleaser;
import org.apache.zeppelin.clustering.notes.NoteTakers;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.notes.NoteWriter;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.UnownedNotes;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.rpc.wire.NotOwnerException;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects users of all servers with the notes that are open in the cluster. Only the owner uses a
 * note. The other servers forward the requests of their users to the owner, and its messages to
 * their browsers.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Any thread may call.
 */
public final class OpenNotes implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(OpenNotes.class);
  private static final long LEAVE_MILLIS = 20_000;
  private static final long IDLE_CHECKS = 10;
  private static final long LATER_MILLIS = 1_000;

  private final Metadata metadata;
  private final LocalNotes notes;
  private final NoteWriter writer;
  private final NoteReleaser releaser;
  private final NoteClaimer claimer;
  private final NoteOwners owners;
  private final NoteUses uses;
  private final UnownedNotes unowned;
  private final NoteMoves moves;
  private final PageMoves pageMoves;
  private final OwnerCalls calls;
  private final UserRequests requests;
  private final Reopener reopener;
  private final AbandonedRuns abandoned;
  private final RemoteBrowsers remoteBrowsers;
  private final RestCalls restCalls;
  private final NoteRpc rpc;
  private final PeriodicCleanup cleanup;
  private final Config settings;
  private final ExecutorService executor;
  private final Task cleaning;
  private final Task releasing;

  private volatile boolean leaving;
  private Watch watch;
  private Watch abandonedWatch;

  /**
   * @param browserFactory creates remote browsers
   * @param restHandler executes a REST call in this server's Zeppelin
   * @param nanoTicker monotonic clock in nanoseconds
   */
  public OpenNotes(
      Metadata metadata,
      Servers servers,
      Peers peers,
      LocalNotes notes,
      RemoteBrowser.Factory browserFactory,
      Function<RestCall, RestAnswer> restHandler,
      RetryingWriter retryingWriter,
      Config settings,
      String release,
      LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.notes = notes;
    this.settings = settings;
    this.executor = DaemonThreads.cached("cluster-open-notes");
    Reconciler reconciler = servers.reconciler();
    NoteClaims claims = new NoteClaims(servers::session);
    this.writer = new NoteWriter(claims, settings.get(Fixed.HANDLING_MS), nanoTicker);
    this.releaser = new NoteReleaser(metadata, notes, claims, writer, retryingWriter);
    this.claimer = new NoteClaimer(metadata, servers, notes, claims, writer, releaser, this::soon);
    this.owners =
        new NoteOwners(
            metadata,
            servers,
            notes,
            claims,
            claimer,
            new NoteTakers(metadata, servers.id(), peers, settings.get(Fixed.NOTE_CALL_MS)),
            () -> leaving || servers.drain().isPresent());
    this.uses = new NoteUses(nanoTicker);
    this.unowned = new UnownedNotes(metadata, notes, claims);
    this.moves =
        new NoteMoves(owners, releaser, uses, notes, settings.get(Fixed.HANDLING_MS), nanoTicker);
    VisitEndNotifier visitEnds =
        new VisitEndNotifier(servers, peers, executor, settings.get(Fixed.NOTE_CALL_MS));
    Views views = new Views(visitEnds::ended);
    this.calls = new OwnerCalls(owners, uses, peers, settings, servers.operations(), nanoTicker);
    this.reopener = new Reopener(servers.id(), servers::session, owners, notes, views, reconciler);
    this.abandoned = new AbandonedRuns(metadata, servers, owners, notes, peers, nanoTicker);
    servers.addListener(abandoned);
    servers.addListener(reopener);
    servers.addListener(
        new QuorumLossNotice(
            text -> soon(() -> notes.warn(text)),
            text ->
                soon(
                    () -> {
                      notes.tell(text);
                      reopener.doubtful();
                    }),
            servers::problem,
            reconciler));
    this.remoteBrowsers =
        new RemoteBrowsers(servers.id(), metadata, peers, browserFactory, executor, settings);
    this.pageMoves =
        new PageMoves(
            servers,
            peers,
            moves,
            claimer,
            uses,
            reopener,
            remoteBrowsers,
            settings,
            release,
            nanoTicker);
    this.requests =
        new UserRequests(
            servers,
            calls,
            notes,
            uses,
            views,
            new RestForwarder(calls, peers, settings, release),
            pageMoves,
            release,
            this::requestEnded);
    this.restCalls =
        new RestCalls(servers.id(), restHandler, executor, BoundedWait.of(settings), nanoTicker);
    this.rpc = new NoteRpc(servers.id(), new BrowserInbox(views, visitEnds::repeat));
    this.cleanup =
        new PeriodicCleanup(
            owners,
            notes,
            moves,
            remoteBrowsers,
            restCalls,
            new IdleNotes(
                settings.get(Settings.NOTE_IDLE_MS), settings.get(Settings.NOTE_IDLE_MAX_BYTES)),
            nanoTicker);
    this.cleaning =
        reconciler.action(
            "idle-notes",
            () -> {
              cleanup.run();
              claimer.releaseUnanswered();
            });
    this.releasing = reconciler.action("removed-notes", releaser::releaseGone);
  }

  private void requestEnded(String noteId) {
    pageMoves.reset(noteId);
    cleanup.requestEnded(noteId, this::soon);
  }

  private void soon(Runnable work) {
    DaemonThreads.offer(executor, work);
  }

  /** Starts to follow the log. Call this before this server's session is opened. */
  public void start() {
    owners.addListener(reopener::moved);
    owners.addListener((noteId, index) -> pageMoves.reset(noteId));
    owners.addListener(
        (noteId, index) -> {
          // The path of a failed addition must be free when the user tries again.
          if (claimer.isUnanswered(noteId)) {
            cleaning.wake();
          }
        });
    owners.start();
    watch = metadata.watch(remoteBrowsers);
    abandonedWatch = metadata.watch(abandoned);
    cleaning.every(Math.max(1, settings.get(Settings.NOTE_IDLE_MS) / IDLE_CHECKS));
  }

  /**
   * Releases notes, remote browsers and answers that are not in use any more. This also happens
   * periodically. Blocks.
   */
  void cleanUp() {
    cleanup.run();
  }

  /** Lets notes move to the server of their only page. */
  public void followPages(MoveHost host) {
    pageMoves.start(host);
  }

  /** Updates the paths of notes in memory after they were moved. Does not block. */
  public void moved(Collection<String> noteIds) {
    soon(() -> noteIds.stream().filter(owners::owns).forEach(this::place));
  }

  private void place(String noteId) {
    try {
      notes.place(noteId);
    } catch (IOException e) {
      LOGGER.warn("Path of note not updated note={}", noteId, e);
    }
  }

  /**
   * Releases removed notes a moment later, once for several changes. Call this when this server's
   * list of notes has changed. Does not block.
   */
  public void listChanged() {
    releasing.wakeAfter(LATER_MILLIS);
  }

  /**
   * Releases notes, so that other servers can claim them. Blocks.
   *
   * @param all also release notes in which something runs
   * @return how many notes this server still owns
   */
  public int giveAway(boolean all) {
    return moves.giveAway(all).size();
  }

  /**
   * Releases all notes because this server is about to stop. It claims no more notes afterwards.
   * Blocks for a short time.
   */
  public void leave() {
    leaving = true;
    pageMoves.leave();
    moves.leave(settings.get(Fixed.HANDLING_MS), LEAVE_MILLIS);
  }

  /**
   * Runs the action of a request on the owner while no other request and no run uses the note. New
   * requests wait meanwhile.
   *
   * @throws IOException if the action failed or did not run, with a message for the user
   */
  public void whileAlone(String noteId, OwnerAction action) throws IOException {
    whileAlone(noteId, settings.get(Fixed.HANDLING_MS), action);
  }

  /** As above, with another limit for the wait for other requests. */
  public void whileAlone(String noteId, long waitMillis, OwnerAction action) throws IOException {
    String busy = "The note is running or busy. Try again later";
    // A run can use the note for the whole wait, in which nobody could type.
    if (!notes.idle(noteId)) {
      throw new IOException(busy);
    }
    boolean alone = uses.closeForOthers(noteId, waitMillis);
    try {
      owners.requireOwned(noteId, "nothing was changed. Try again");
      if (!alone || !notes.idle(noteId)) {
        throw new IOException(busy);
      }
      action.run();
    } finally {
      uses.open(noteId);
    }
  }

  /**
   * Keeps a note on this server during a run that no user has started, such as a scheduled run.
   * This server claims a note that has no owner.
   *
   * @param certain true to read the latest committed owner, false to use this server's replica
   * @return the other server that owns the note. Empty if this server owns it; the note then stays
   *     here until {@link #endRun}
   * @throws IOException if the owner cannot be determined, with a message for the user
   */
  public Optional<String> beginRun(String noteId, boolean certain) throws IOException {
    if (!uses.enter(noteId)) {
      throw new IOException(
          "Note " + noteId + " is moving to another server. Try again in a moment");
    }
    boolean here = false;
    try {
      Optional<String> other = owners.otherOwner(noteId, certain);
      here = other.isEmpty();
      return other;
    } finally {
      if (!here) {
        uses.exit(noteId);
      }
    }
  }

  public void endRun(String noteId) {
    uses.exit(noteId);
  }

  /**
   * Keeps a note on this server during a call of an interpreter process. Waits for a release that
   * has begun, and claims a note that has no owner.
   *
   * @return the other server that owns the note. Empty if this server owns it; the note then stays
   *     here until the calling thread calls {@link #endUseByRequest}
   * @throws IOException if the owner cannot be determined, with a message for the user
   */
  public Optional<String> beginCall(String noteId) throws IOException {
    return calls.keep(noteId);
  }

  /** Lets the note of the calling thread's request move, although the request is not answered. */
  public void endUseByRequest() {
    uses.exitAll();
    restCalls.endUse();
  }

  /** Handles calls from other servers. */
  public NoteCalls rpc() {
    return rpc;
  }

  /** Writes notes to the storage. */
  public NoteWriter writer() {
    return writer;
  }

  /** Determines which server may change a note. */
  public NoteOwners owners() {
    return owners;
  }

  /** Notes that this server reads without a claim. */
  public UnownedNotes unowned() {
    return unowned;
  }

  /** Claims notes that this server creates or copies. */
  public NoteClaimer claimer() {
    return claimer;
  }

  /** Releases notes of this server. */
  public NoteReleaser releaser() {
    return releaser;
  }

  /** Runs an action whose messages for browsers go to each other server in one call. */
  public void sendTogether(Runnable sending) {
    remoteBrowsers.together(sending);
  }

  /** Handles the requests of this server's users. */
  public UserRequests requests() {
    return requests;
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
      abandonedWatch.close();
    }
    owners.close();
    reopener.close();
    abandoned.close();
    cleaning.close();
    releasing.close();
    executor.shutdownNow();
  }

  /** Handles calls from other servers about notes. */
  private final class NoteRpc implements NoteCalls {
    private final String self;
    private final BrowserInbox inbox;

    NoteRpc(String self, BrowserInbox inbox) {
      this.self = self;
      this.inbox = inbox;
    }

    @Override
    public BrowserAnswer browserMessage(BrowserMessage message) throws TException {
      String noteId = message.getNoteId();
      enter(noteId);
      pageMoves.used(noteId, message.getBrowser());
      BrowserCall call =
          new BrowserCall(
              noteId, message.isAboutViewed(), false, message.getUser(), message.getText());
      try {
        return remoteBrowsers.receive(message, call, () -> uses.exit(noteId));
      } catch (RuntimeException e) {
        LOGGER.warn(
            "Message of a remote browser failed server={} release={}",
            message.getBrowser().getServer(),
            message.getRelease(),
            e);
        throw new RefusedException(self + " could not execute the request: " + e);
      }
    }

    /** Begins a use of the note. The caller must end it with {@link NoteUses#exit}. */
    private void enter(String noteId) throws NotOwnerException, UnavailableException {
      if (!uses.enter(noteId)) {
        throw new NotOwnerException(self + " is releasing note " + noteId + " for other servers");
      }
      boolean owner = false;
      try {
        requireOwner(noteId);
        owner = true;
      } finally {
        if (!owner) {
          uses.exit(noteId);
        }
      }
    }

    /**
     * Checks that this server owns the note. If it does not, the calling server looks up the owner
     * again.
     */
    private void requireOwner(String noteId) throws NotOwnerException, UnavailableException {
      if (owners.owns(noteId)) {
        return;
      }
      try {
        // The entry may name this server while the claim is being committed or the note is being
        // read. In that case, {@code otherOwner} waits.
        if (owners.known(noteId).filter(self::equals).isPresent()
            && owners.otherOwner(noteId, true).isEmpty()) {
          return;
        }
      } catch (IOException e) {
        throw new UnavailableException(e.getMessage());
      }
      throw new NotOwnerException(self + " does not own note " + noteId);
    }

    @Override
    public void browserLeft(BrowserRef browser) {
      remoteBrowsers.left(browser);
    }

    @Override
    public void browserTexts(BrowserTexts texts) {
      if (inbox.take(texts)) {
        reopener.lost(texts.getServer());
      }
    }

    @Override
    public RestAnswer rest(RestCall call) throws TException {
      if (call.getPath().equals(PageMoves.PATH)) {
        return pageMoves.answer(call);
      }
      try {
        if (RestForwarder.reads(call) && owners.isOutdated(call.getNoteId())) {
          throw new NotOwnerException(self + " has lost note " + call.getNoteId());
        }
      } catch (IOException e) {
        throw new UnavailableException(e.getMessage());
      }
      enter(call.getNoteId());
      pageMoves.reset(call.getNoteId());
      return restCalls.begin(call, () -> uses.exit(call.getNoteId()));
    }

    @Override
    public String takeNote(String noteId) throws TException {
      try {
        return owners.take(noteId);
      } catch (IOException e) {
        throw new UnavailableException(e.getMessage());
      }
    }

    @Override
    public void followTree(long index) throws UnavailableException {
      try {
        notes.followed(index);
      } catch (MetadataException e) {
        throw new UnavailableException(e.getMessage());
      }
    }

    @Override
    public RestAnswer restAnswer(String pending) throws TException {
      return restCalls.later(pending);
    }
  }
}
