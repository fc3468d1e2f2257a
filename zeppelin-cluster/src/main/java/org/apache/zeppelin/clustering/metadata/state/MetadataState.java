// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Lineage;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.ClientResults;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.migration.OldLogs;

/**
 * The complete replicated state at one log index. Immutable: applying a record returns a new state,
 * which shares all unchanged data. So a state can be kept for readers or for a snapshot at no cost.
 *
 * <p>All replicas get the same state from the same log. So nothing here depends on a clock, a
 * setting or anything else of the machine.
 */
public final class MetadataState implements MetadataView {

  private final long index;
  private final Format format;
  private final Lineage lineage;
  private final EntryTable entries;
  private final SortedTree<String, Session> sessions;
  private final RememberedResults remembered;

  MetadataState(
      long index,
      Format format,
      Lineage lineage,
      EntryTable entries,
      SortedTree<String, Session> sessions,
      RememberedResults remembered) {
    this.index = index;
    this.format = format;
    this.lineage = lineage;
    this.entries = entries;
    this.sessions = sessions;
    this.remembered = remembered;
  }

  /** The state before the first log record. */
  public static MetadataState empty() {
    return new MetadataState(
        0,
        OldFormats.UNNAMED,
        Lineage.NONE,
        EntryTable.empty(),
        SortedTree.empty(),
        RememberedResults.none());
  }

  /** Restores a state from the content of a snapshot. */
  static MetadataState of(
      long index,
      Format format,
      Lineage lineage,
      List<Entry> entries,
      List<Session> sessions,
      List<ClientResults> clients) {
    EntryTable table = EntryTable.empty();
    for (Entry entry : entries) {
      table = table.put(entry);
    }
    SortedTree<String, Session> sessionTree = SortedTree.empty();
    for (Session session : sessions) {
      sessionTree = sessionTree.put(session.getId(), session);
    }
    return new MetadataState(
        index, format, lineage, table, sessionTree, RememberedResults.of(clients));
  }

  /**
   * Returns the state after the record at the log index.
   *
   * @param term the Raft term of the log entry
   * @throws IllegalArgumentException if the record is malformed. The leader accepted it, so the
   *     leader runs another release. The replica must stop, because without the record it would
   *     differ from the others.
   */
  public ApplyResult apply(LogRecord record, long term, long logIndex) {
    List<Request> requests = RequestGroup.of(record);
    RequestGroup.requireSound(requests);
    MetadataState state = at(logIndex);
    List<Result> results = new ArrayList<>(requests.size());
    List<StateChange> changes = new ArrayList<>();
    for (Request request : requests) {
      ApplyResult one = state.apply(request, term, logIndex, record.getLeaderTimeMillis());
      state = one.state();
      results.addAll(one.results());
      changes.addAll(one.changes());
    }
    if (!changes.isEmpty()) {
      changes.add(0, StateChange.proposed(logIndex, record.getLeaderTimeMillis()));
    }
    if (OldLogs.hasLives(state.format)) {
      String client = requests.get(0).getId().getClient();
      state = state.with(lineage.after(term, logIndex, client, record.getLeaderTimeMillis()));
    }
    return new ApplyResult(state, results, changes);
  }

  private MetadataState with(Lineage next) {
    return new MetadataState(index, format, next, entries, sessions, remembered);
  }

  private ApplyResult apply(Request request, long term, long logIndex, long leaderTimeMillis) {
    if (request.getCommands().isEmpty()) {
      // Such a request only marks a position in the log for a reader. There is no result to
      // remember.
      return nothing(new Result(ResultCode.OK, logIndex));
    }
    Optional<Result> known = remembered.find(request.getId(), logIndex);
    if (known.isPresent()) {
      return nothing(known.get());
    }
    CommandBatch batch = new CommandBatch(this, term, logIndex, leaderTimeMillis);
    Result result = batch.run(request.getCommands());
    RememberedResults results = remembered.with(request.getId(), result, logIndex);
    if (result.getCode() != ResultCode.OK) {
      return new ApplyResult(
          new MetadataState(logIndex, format, lineage, entries, sessions, results),
          List.of(result),
          List.of());
    }
    return new ApplyResult(
        new MetadataState(
            logIndex, batch.format(), lineage, batch.entries(), batch.sessions(), results),
        List.of(result),
        batch.changes());
  }

  private ApplyResult nothing(Result result) {
    return new ApplyResult(this, List.of(result), List.of());
  }

  /** Returns the same content at a later log index, for an entry that changed nothing. */
  public MetadataState at(long logIndex) {
    return new MetadataState(logIndex, format, lineage, entries, sessions, remembered);
  }

  @Override
  public long index() {
    return index;
  }

  @Override
  public Format format() {
    return format;
  }

  @Override
  public Lineage lineage() {
    return lineage;
  }

  @Override
  public Optional<Entry> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  @Override
  public <V> List<Row<V>> rows(Table<V> table, String idPrefix) {
    String first = table.key(idPrefix);
    List<Row<V>> found = new ArrayList<>();
    entries
        .tree()
        .visitFrom(
            first,
            (key, entry) ->
                key.startsWith(first) && table.hasKey(key) && found.add(table.row(entry)));
    return found;
  }

  @Override
  public List<Entry> list(String prefix) {
    List<Entry> found = new ArrayList<>();
    entries.tree().visitFrom(prefix, (key, entry) -> key.startsWith(prefix) && found.add(entry));
    return found;
  }

  /** Returns the versions of the entries with the prefix, by the rest of the key. */
  Map<String, Long> versions(String prefix) {
    Map<String, Long> versions = new LinkedHashMap<>();
    entries
        .tree()
        .visitFrom(
            prefix,
            (key, entry) -> {
              if (!key.startsWith(prefix)) {
                return false;
              }
              versions.put(key.substring(prefix.length()), entry.getVersion());
              return true;
            });
    return versions;
  }

  @Override
  public NoteTree notes() {
    return entries.notes();
  }

  @Override
  public boolean hasNote(String noteId) {
    return entries.hasNote(noteId);
  }

  @Override
  public Set<String> changedSince(MetadataView earlier, String prefix) {
    if (earlier == null) {
      return versions(prefix).keySet();
    }
    Set<String> changed = new HashSet<>();
    entryTree()
        .differences(
            ((MetadataState) earlier).entryTree(),
            key -> {
              if (key.startsWith(prefix)) {
                changed.add(key.substring(prefix.length()));
              }
            });
    return changed;
  }

  @Override
  public int processes(String manager) {
    return entries.processes().of(manager);
  }

  @Override
  public int processes(String manager, String user) {
    return entries.processes().of(manager, user);
  }

  @Override
  public Optional<Session> session(String id) {
    return Optional.ofNullable(sessions.get(id)).map(Session::deepCopy);
  }

  @Override
  public List<Session> sessions() {
    List<Session> all = new ArrayList<>(sessions.size());
    sessions.visit((id, session) -> all.add(session.deepCopy()));
    return all;
  }

  EntryTable entries() {
    return entries;
  }

  SortedTree<String, Entry> entryTree() {
    return entries.tree();
  }

  SortedTree<String, Session> sessionTree() {
    return sessions;
  }

  List<ClientResults> clients() {
    return remembered.all();
  }
}
