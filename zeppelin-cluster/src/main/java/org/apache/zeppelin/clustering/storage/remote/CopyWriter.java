// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import com.google.gson.Gson;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the one server that writes the copy, and publishes what it reports. A writer that keeps
 * failing resigns, until every server has tried. One thread calls {@link #elect} and {@link
 * #report}; any thread may read.
 */
final class CopyWriter {

  private static final Logger LOG = LoggerFactory.getLogger(CopyWriter.class);
  private static final String KEY = Keys.LOCK_PREFIX + "copy-writer";

  /** Followed by a server that stops, and tied to its session. */
  private static final String LEAVING = Keys.LOCK_PREFIX + "copy-leaving/";

  private static final Gson GSON = new Gson();

  /** A server that has resigned leaves the task to the others for this time. */
  private static final long PATIENCE_MILLIS = 2_000;

  /** When all have failed, they try again after this time. */
  private static final long ROUND_MILLIS = 60_000;

  private static final long LEAVE_SECONDS = 3;

  private final Metadata metadata;
  private final Supplier<Optional<String>> session;

  /** When this server last saw a writer, and when it last became one. */
  private long writerSeenMillis;

  private long electedMillis;
  private volatile boolean joined;

  /** The value of the entry, as JSON. */
  static final class State {
    /** Of the writer; empty after it has resigned. */
    String session = "";

    String server = "";

    /** The servers that have resigned since the copy last worked. */
    Set<String> failed = new TreeSet<>();

    /** What cannot be written, with the cause. */
    List<String> problems = List.of();

    /** The first of the files that other programs have changed, and their number. */
    List<String> outside = List.of();

    int outsideCount;
  }

  CopyWriter(Metadata metadata, Supplier<Optional<String>> session) {
    this.metadata = metadata;
    this.session = session;
  }

  static State state(MetadataView view) {
    return view.read(
            KEY, entry -> GSON.fromJson(entry.getValue().getLock().getOwnerSession(), State.class))
        .orElseGet(State::new);
  }

  static boolean exists(MetadataView view) {
    return view.session(state(view).session).isPresent();
  }

  boolean isSelf(MetadataView view) {
    return session.get().filter(state(view).session::equals).isPresent();
  }

  /** Whether this server has had a session since its start. */
  boolean hasJoined() {
    return joined || session.get().isPresent();
  }

  /** Makes this server the writer if there is none. */
  void elect(MetadataView view, long nowMillis) {
    Optional<String> own = session.get();
    joined |= own.isPresent();
    State state = state(view);
    if (exists(view)) {
      writerSeenMillis = nowMillis;
    } else if (own.isPresent()
        && (!state.failed.contains(metadata.serverId())
            || nowMillis - writerSeenMillis >= PATIENCE_MILLIS)) {
      state.session = own.get();
      if (commit(view, state)) {
        electedMillis = nowMillis;
        LOG.info("This server writes the copy in the storage session={}", own.get());
      }
    }
  }

  /**
   * Publishes the report of this writer.
   *
   * @param proven true if this server has done all that it found at its election
   */
  void report(
      MetadataView view,
      List<String> problems,
      boolean proven,
      List<String> outside,
      long nowMillis) {
    State state = state(view);
    String before = GSON.toJson(state);
    state.outside = outside.subList(0, Math.min(outside.size(), CopyStatus.NAMED));
    state.outsideCount = outside.size();
    if (proven || !problems.isEmpty()) {
      state.server = metadata.serverId();
      state.problems = problems;
      if (problems.isEmpty() || nowMillis - electedMillis > ROUND_MILLIS) {
        state.failed.clear();
      }
    }
    Set<String> untried = others(view);
    untried.removeAll(state.failed);
    if (!problems.isEmpty() && !untried.isEmpty()) {
      LOG.warn("Copy in the storage left to another server reason={}", problems.get(0));
      state.failed.add(metadata.serverId());
      state.session = "";
    }
    if (!GSON.toJson(state).equals(before)) {
      commit(view, state);
    }
  }

  /** Resigns for a stop. Returns true if no server stays, or if there is no majority. */
  @SuppressWarnings("FutureReturnValueIgnored") // Without a majority, nothing answers.
  boolean leave() throws InterruptedException {
    Optional<String> own = session.get();
    if (own.isEmpty()) {
      return true;
    }
    MetadataView view = metadata.local();
    if (isSelf(view)) {
      State state = state(view);
      state.session = "";
      // If this fails, the end of the session has the same effect.
      metadata.commit(List.of(set(view, state)));
    }
    EntryValue mark = EntryValue.lock(new LockEntry(metadata.serverId(), own.get()));
    PutCommand leaving = new PutCommand(LEAVING + metadata.serverId(), mark).setSession(own.get());
    try {
      return others(
              metadata
                  .commit(List.of(Command.put(leaving)))
                  .thenCompose(result -> metadata.applied(result.getIndex()))
                  .get(LEAVE_SECONDS, TimeUnit.SECONDS))
          .isEmpty();
    } catch (ExecutionException | TimeoutException e) {
      return true;
    }
  }

  private Set<String> others(MetadataView view) {
    Set<String> others = new TreeSet<>(view.versions(Keys.SERVER_PREFIX).keySet());
    others.removeAll(view.versions(LEAVING).keySet());
    others.remove(metadata.serverId());
    return others;
  }

  private boolean commit(MetadataView view, State state) {
    Result result = Blocking.await(metadata.commit(List.of(set(view, state))));
    Blocking.await(metadata.applied(result.getIndex()));
    return result.getCode() == ResultCode.OK;
  }

  private static Command set(MetadataView view, State state) {
    return EntryCommands.set(
        KEY, view.version(KEY), EntryValue.lock(new LockEntry(state.server, GSON.toJson(state))));
  }
}
