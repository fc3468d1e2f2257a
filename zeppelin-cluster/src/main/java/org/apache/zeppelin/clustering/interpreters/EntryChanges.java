// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;

/**
 * Commits changes of process entries. A change fails if another server has changed the entry since
 * it was read.
 */
final class EntryChanges {

  private final Metadata metadata;
  private final ManagedProcesses managed;

  EntryChanges(Metadata metadata, ManagedProcesses managed) {
    this.metadata = metadata;
    this.managed = managed;
  }

  /**
   * Commits the commands. The last one changes the entry. A commit that times out may be applied
   * later, so {@link ProcessSuccession#resolve} checks its outcome.
   *
   * @return the entry after the change
   * @throws StaleException when another server changed the entry first, or this server's session
   *     has ended
   */
  Entry commit(Entry before, List<Command> commands) throws StaleException {
    try {
      return after(before, commands, apply(before, commands));
    } catch (MetadataUnavailableException e) {
      managed.unresolved(before);
      throw e;
    }
  }

  /**
   * Commits a change by the manager of the process. If an earlier change by the same manager timed
   * out but was applied, the new change is made on top of it. Without {@link Metadata#update},
   * which would also do this after a change by another server.
   */
  Entry commitAsManager(Entry before, Function<Entry, List<Command>> change) throws StaleException {
    List<Command> commands = change.apply(before);
    Result result = apply(before, commands);
    Optional<Entry> own = ownChange(before, result);
    return own.isPresent() ? commitAsManager(own.get(), change) : after(before, commands, result);
  }

  /** Commits the commands. A new manager gets the mark of a warm process with the entry. */
  private Result apply(Entry before, List<Command> commands) {
    ProcessEntry after = valueAfter(commands).getProcess();
    Optional<Command> mark =
        after.getManagerSession().equals(before.getValue().getProcess().getManagerSession())
            ? Optional.empty()
            : WarmProcesses.passedOn(metadata.local(), before, after);
    while (mark.isPresent()) {
      Command tried = mark.get();
      List<Command> both = new ArrayList<>(commands);
      both.add(tried);
      Result result = Blocking.await(metadata.commit(both));
      if (result.getCode() != ResultCode.CONFLICT) {
        return result;
      }
      // The process may just have been used, or expected again. The read updates the local view.
      Blocking.await(metadata.get(before.getKey()));
      mark = WarmProcesses.passedOn(metadata.local(), before, after).filter(m -> !m.equals(tried));
    }
    return Blocking.await(metadata.commit(commands));
  }

  private static EntryValue valueAfter(List<Command> commands) {
    return commands.get(commands.size() - 1).getCompareAndSet().getValue();
  }

  /** Deletes the entry of a process that its manager has ended. Does not wait for the commit. */
  void removeAsManager(Entry entry, RetryingWriter retryingWriter) {
    retryingWriter
        .commit(entry.getKey(), ProcessCommands.remove(entry))
        .thenAccept(
            result ->
                ownChange(entry, result).ifPresent(now -> removeAsManager(now, retryingWriter)));
  }

  /** Returns the current entry if a change by the manager itself caused the conflict. */
  private static Optional<Entry> ownChange(Entry before, Result result) {
    if (result.getCode() != ResultCode.CONFLICT || !result.isSetCurrent()) {
      return Optional.empty();
    }
    Entry now = result.getCurrent();
    String session = before.getValue().getProcess().getManagerSession();
    return Optional.of(now)
        .filter(entry -> entry.getEpoch() == before.getEpoch())
        .filter(entry -> entry.getVersion() != before.getVersion())
        .filter(entry -> entry.getValue().getProcess().getManagerSession().equals(session));
  }

  private static Entry after(Entry before, List<Command> commands, Result result)
      throws StaleException {
    if (result.getCode() != ResultCode.OK) {
      throw new StaleException(
          before.getKey() + " was changed by another server (" + result.getCode() + ")",
          result.isSetCurrent() ? result.getCurrent().getEpoch() : 0);
    }
    Entry after = before.deepCopy();
    after.setValue(valueAfter(commands));
    after.setVersion(result.getIndex());
    after.setSession(null);
    return after;
  }
}
