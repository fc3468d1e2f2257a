// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.NoteRemoval;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.migration.LockRecords;
import org.apache.zeppelin.clustering.migration.OldLogs;

/**
 * Applies the commands of one request. Each command sees the changes of the earlier ones. If one
 * fails, the caller discards all changes. Used once, by one thread.
 */
final class CommandBatch {

  /** The time of a leader with a wrong clock must not stay in a note. */
  private static final long MAX_AHEAD_MILLIS = 1_000;

  private final EntryTable entriesBefore;
  private final long term;
  private final long index;
  private final long timeMillis;
  private final List<StateChange> changes = new ArrayList<>();
  private final Set<String> possiblyRemoved = new TreeSet<>();
  private final Set<String> changedNotes = new TreeSet<>();
  private final Result success;
  private Format format;
  private EntryTable entries;
  private SortedTree<String, Session> sessions;

  CommandBatch(MetadataState before, long term, long index, long timeMillis) {
    this.entriesBefore = before.entries();
    this.format = before.format();
    this.entries = entriesBefore;
    this.sessions = before.sessionTree();
    this.term = term;
    this.index = index;
    this.timeMillis = timeMillis;
    this.success = new Result(ResultCode.OK, index);
  }

  /**
   * Applies commands that {@link CommandCheck} has accepted. The state and the changes in this
   * object are valid only if the result is OK.
   */
  Result run(List<Command> commands) {
    boolean keepsNotesWhole = format.keepsNotesWhole();
    for (int i = 0; i < commands.size(); i++) {
      Result failure = run(LockRecords.command(commands.get(i)));
      if (failure != null) {
        return failure.setFailedCommand(i);
      }
    }
    for (String noteId : keepsNotesWhole ? changedNotes : Set.<String>of()) {
      Optional<String> stray = NoteRows.strayPart(noteId, key -> entries.get(key) != null);
      if (stray.isPresent()) {
        return new Result(ResultCode.REFUSED, index).setMessage(stray.get());
      }
    }
    changes.addAll(StateDiff.removals(index, entriesBefore, entries, possiblyRemoved));
    return success;
  }

  /** Names the session that owns a note in the result. */
  void reportOwner(String noteId) {
    Entry claim = entries.get(Schema.NOTE_CLAIMS.key(noteId));
    String owner = claim == null ? null : claim.getSession();
    if (owner != null && !(success.isSetOwners() && success.getOwners().contains(owner))) {
      success.addToOwners(owner);
    }
  }

  long timeMillis() {
    return timeMillis;
  }

  Format format() {
    return format;
  }

  EntryTable entries() {
    return entries;
  }

  SortedTree<String, Session> sessions() {
    return sessions;
  }

  List<StateChange> changes() {
    return changes;
  }

  /** Returns null if the command was applied. */
  private Result run(Command command) {
    switch (command.getSetField()) {
      case PUT:
        return put(
            command.getPut().getKey(),
            command.getPut().getValue(),
            command.getPut().isSetSession() ? command.getPut().getSession() : null);
      case REMOVE:
        delete(command.getRemove().getKey());
        return null;
      case COMPARE_AND_SET:
        return compareAndSet(command.getCompareAndSet());
      case OPEN_SESSION:
        return openSession(command.getOpenSession());
      case EXPIRE_SESSION:
        return expireSession(command.getExpireSession());
      case PUBLISH:
        changes.add(
            StateChange.published(
                index, command.getPublish().getTopic(), command.getPublish().getPayload()));
        return null;
      case REQUIRE_SESSION:
        String required = command.getRequireSession().getId();
        return sessions.get(required) == null ? noSession(required) : null;
      case RAISE_FORMAT:
        raise(command.getRaiseFormat());
        return null;
      case REQUIRE_ENTRY:
        return requireVersion(
            command.getRequireEntry().getKey(), command.getRequireEntry().getVersion());
      case TREE:
        return new TreeRules(this, index).apply(command.getTree());
      default:
        throw new IllegalStateException("Unsupported command " + command.getSetField());
    }
  }

  /**
   * Never lowers the format: if two leaders proposed a new one, the higher may be committed first.
   */
  private void raise(RaiseFormatCommand command) {
    if (command.getFormat() > format.number()) {
      Format before = format;
      format = new Format(command.getFormat(), command.getRelease());
      new TreeRules(this, index).convertFrom(before);
    }
  }

  /** Returns null if the entry was set. */
  Result put(String key, EntryValue value, String session) {
    if (session != null && sessions.get(session) == null) {
      return noSession(session);
    }
    Entry before = entries.get(key);
    long epoch = before == null ? index : before.getEpoch();
    Entry after = new Entry(key, value.deepCopy(), index, epoch, modifiedMillis(before));
    if (session != null) {
      after.setSession(session);
    }
    store(before, after);
    return null;
  }

  /**
   * Gives an entry without a session another key, and keeps its epoch. Does nothing if there is
   * none.
   */
  void rename(String key, String newKey) {
    Entry entry = entries.get(key);
    if (entry != null) {
      delete(key);
      delete(newKey);
      store(null, entry.deepCopy().setKey(newKey).setVersion(index));
    }
  }

  private void store(Entry before, Entry after) {
    entries = entries.put(after);
    changed(after.getKey(), before, after);
  }

  private void changed(String key, Entry before, Entry after) {
    changes.add(StateChange.entry(index, before, after));
    NoteRemoval.noteOf(key).ifPresent(possiblyRemoved::add);
    NoteRows.noteOf(key).ifPresent(changedNotes::add);
  }

  /** Copies of a note identify its text by this time, and two patches can share a millisecond. */
  private long modifiedMillis(Entry before) {
    if (before == null || !before.getValue().isSetContent() || !OldLogs.ordersTexts(format)) {
      return timeMillis;
    }
    long next = Math.max(timeMillis, before.getModifiedMillis() + 1);
    return next - timeMillis <= MAX_AHEAD_MILLIS ? next : timeMillis;
  }

  void delete(String key) {
    Entry before = entries.get(key);
    if (before != null) {
      entries = entries.remove(key);
      changed(key, before, null);
    }
  }

  private Result compareAndSet(CompareAndSetCommand command) {
    String key = command.getKey();
    Result conflict = requireVersion(key, command.getExpectedVersion());
    if (conflict != null) {
      return conflict;
    }
    if (command.isSetValue()) {
      return put(key, command.getValue(), command.isSetSession() ? command.getSession() : null);
    }
    delete(key);
    return null;
  }

  /** Returns null if the entry has the version. */
  private Result requireVersion(String key, long expected) {
    Entry current = entries.get(key);
    if ((current == null ? 0 : current.getVersion()) == expected) {
      return null;
    }
    // The batch is discarded, so return the entry as it was before the batch.
    Entry standing = entriesBefore.get(key);
    Result conflict = new Result(ResultCode.CONFLICT, index);
    return standing == null ? conflict : conflict.setCurrent(standing.deepCopy());
  }

  private Result openSession(OpenSessionCommand open) {
    if (sessions.get(open.getId()) != null) {
      return new Result(ResultCode.REFUSED, index)
          .setMessage("session " + open.getId() + " is already open: each session needs a new id");
    }
    List<Session> replaced = new ArrayList<>();
    sessions.visit(
        (id, session) -> !session.getOwner().equals(open.getOwner()) || replaced.add(session));
    for (Session session : replaced) {
      expire(session, "its owner " + open.getOwner() + " opened another session");
    }
    Session session = new Session(open.getId(), open.getOwner(), open.getTimeoutMillis(), index);
    sessions = sessions.put(session.getId(), session);
    changes.add(StateChange.sessionOpened(index, session));
    return null;
  }

  private Result expireSession(ExpireSessionCommand command) {
    if (command.isSetTerm() && command.getTerm() != term) {
      return new Result(ResultCode.REFUSED, index)
          .setMessage(
              "session "
                  + command.getId()
                  + " was to end in term "
                  + command.getTerm()
                  + ", but the current term is "
                  + term);
    }
    Session session = sessions.get(command.getId());
    if (session == null) {
      return noSession(command.getId());
    }
    expire(session, command.getReason());
    return null;
  }

  private void expire(Session session, String reason) {
    List<String> tied = new ArrayList<>();
    entries
        .tree()
        .visit((key, entry) -> !session.getId().equals(entry.getSession()) || tied.add(key));
    tied.forEach(this::delete);
    sessions = sessions.remove(session.getId());
    changes.add(StateChange.sessionExpired(index, session, reason));
  }

  private Result noSession(String id) {
    return new Result(ResultCode.NO_SESSION, index).setMessage("session " + id + " is not open");
  }
}
