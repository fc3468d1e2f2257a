// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.content.Replicas;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.CopyWriterState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the one server that writes the copy, and publishes what it reports. A writer that keeps
 * failing resigns, until every server has tried. A server whose settings name another location is
 * never chosen. One thread calls {@link #elect} and {@link #report}; any thread may read.
 */
final class CopyWriter {

  private static final Logger LOG = LoggerFactory.getLogger(CopyWriter.class);

  /** A server that has resigned leaves the task to the others for this time. */
  private static final long PATIENCE_MILLIS = 2_000;

  /** When all have failed, they try again after this time. */
  private static final long ROUND_MILLIS = 60_000;

  private final Metadata metadata;
  private final Supplier<Optional<String>> session;
  private final String location;

  /** When this server last saw a writer, and when it last became one. */
  private long writerSeenMillis;

  private long electedMillis;
  private volatile boolean joined;

  CopyWriter(Metadata metadata, Supplier<Optional<String>> session, String location) {
    this.metadata = metadata;
    this.location = location;
    this.session = session;
  }

  static CopyWriterState state(MetadataView view) {
    return view.value(Schema.COPY_WRITER).orElseGet(CopyWriterState::new);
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

  /** Whether the settings of this server name another location than that of the copy. */
  boolean isElsewhere(MetadataView view) {
    String chosen = state(view).location;
    return !chosen.isEmpty() && !chosen.equals(location);
  }

  /** Makes this server the writer if there is none. */
  void elect(MetadataView view, long nowMillis) {
    Optional<String> own = session.get();
    joined |= own.isPresent();
    CopyWriterState state = state(view);
    if (own.isPresent() && register(view, state)) {
      commit(view, state);
    } else if (exists(view)) {
      writerSeenMillis = nowMillis;
    } else if (own.isPresent()
        && state.location.equals(location)
        && (!state.failed.contains(metadata.serverId())
            || nowMillis - writerSeenMillis >= PATIENCE_MILLIS)) {
      state.session = own.get();
      state.proven = false;
      state.elections++;
      if (commit(view, state)) {
        electedMillis = nowMillis;
        LOG.info("This server writes the copy in the storage session={}", own.get());
      }
    }
  }

  /**
   * Enters the location of this server. The copy moves there when all voters have it, also those
   * that are offline. Returns false if the state is unchanged.
   */
  private boolean register(MetadataView view, CopyWriterState state) {
    String self = metadata.serverId();
    if (state.location.equals(location)) {
      return state.elsewhere.remove(self) != null;
    }
    boolean changed = !location.equals(state.elsewhere.put(self, location));
    Set<String> voters = voters(view);
    long same = voters.stream().map(state.elsewhere::get).filter(location::equals).count();
    if (same <= (state.location.isEmpty() ? voters.size() / 2 : voters.size() - 1)) {
      return changed;
    }
    state.movedIndex = state.location.isEmpty() ? 0 : view.index();
    state.location = location;
    state.elsewhere.values().removeIf(location::equals);
    state.session = "";
    return true;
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
    CopyWriterState state = state(view);
    Command before = set(view, state);
    state.outside = outside.subList(0, Math.min(outside.size(), CopyStatus.NAMED));
    state.outsideCount = outside.size();
    state.proven |= proven;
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
    if (!set(view, state).equals(before)) {
      commit(view, state);
    }
  }

  /** Ends the term of the present writer, whichever server that is. */
  static Command dismiss(MetadataView view) {
    CopyWriterState state = state(view);
    state.session = "";
    state.failed.clear();
    return Schema.COPY_WRITER.put(state);
  }

  /** Makes the records of this state say nothing about their files, as after a move. Blocks. */
  static void voidRecords(Metadata metadata, MetadataView view) {
    metadata.update(
        Schema.COPY_WRITER,
        view.row(Schema.COPY_WRITER),
        row -> {
          CopyWriterState state = row.map(Row::value).orElseGet(CopyWriterState::new);
          state.movedIndex = Math.max(state.movedIndex, view.index());
          return List.of(Schema.COPY_WRITER.set(Row.versionOf(row), state));
        });
  }

  static Set<String> voters(MetadataView view) {
    return new Replicas(view.row(Schema.NOTE_STORE).orElseThrow()).servers();
  }

  /** Returns a new set of the servers that have a session, and have not announced their stop. */
  static Set<String> staying(MetadataView view) {
    Set<String> staying = new TreeSet<>(view.versions(Schema.SERVERS).keySet());
    staying.removeAll(view.versions(Schema.COPY_LEAVING).keySet());
    return staying;
  }

  /** The other servers that can become the writer. */
  Set<String> others(MetadataView view) {
    Set<String> others = staying(view);
    others.removeAll(state(view).elsewhere.keySet());
    others.remove(metadata.serverId());
    return others;
  }

  private boolean commit(MetadataView view, CopyWriterState state) {
    Result result = Blocking.await(metadata.commit(List.of(set(view, state))));
    Blocking.await(metadata.applied(result.getIndex()));
    return result.getCode() == ResultCode.OK;
  }

  private static Command set(MetadataView view, CopyWriterState state) {
    return Schema.COPY_WRITER.set(view.version(Schema.COPY_WRITER), state);
  }
}
