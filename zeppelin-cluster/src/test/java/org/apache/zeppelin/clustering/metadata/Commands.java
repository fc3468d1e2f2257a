// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.ValueGuard;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.DeleteCommand;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ExpireSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.NoteEntry;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.PublishCommand;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.RequireEntryCommand;
import org.apache.zeppelin.clustering.metadata.wire.RequireSessionCommand;
import org.junit.Assert;

/** Creates metadata commands for tests. */
public final class Commands {

  private Commands() {}

  public static EntryValue note(String owner) {
    return EntryValue.note(new NoteEntry(owner, "session of " + owner));
  }

  public static Command put(String key, EntryValue value) {
    return Command.put(new PutCommand(key, value));
  }

  public static Command put(String key, String owner) {
    return Command.put(new PutCommand(key, note(owner)));
  }

  public static Command put(String key, String owner, String session) {
    return Command.put(new PutCommand(key, note(owner)).setSession(session));
  }

  public static Command delete(String key) {
    return Command.remove(new DeleteCommand(key));
  }

  public static Command cas(String key, long version, String owner) {
    return Command.compareAndSet(new CompareAndSetCommand(key, version).setValue(note(owner)));
  }

  public static Command cas(String key, long version, EntryValue value) {
    return cas(key, version, value, null);
  }

  public static Command cas(String key, long version, EntryValue value, String session) {
    return Command.compareAndSet(
        new CompareAndSetCommand(key, version).setValue(value).setSession(session));
  }

  public static Command casDelete(String key, long version) {
    return Command.compareAndSet(new CompareAndSetCommand(key, version));
  }

  public static Command open(String session, String owner) {
    return Command.openSession(new OpenSessionCommand(session, owner, 5000));
  }

  public static Command expire(String session) {
    return Command.expireSession(new ExpireSessionCommand(session, "test"));
  }

  public static Command expire(String session, long term) {
    return Command.expireSession(new ExpireSessionCommand(session, "test").setTerm(term));
  }

  public static Command require(String session) {
    return Command.requireSession(new RequireSessionCommand(session));
  }

  public static Command requireEntry(String key, long version) {
    return Command.requireEntry(new RequireEntryCommand(key, version));
  }

  public static Command raise(int format, String release) {
    return Command.raiseFormat(new RaiseFormatCommand(format, release));
  }

  public static Command publish(String topic, String payload) {
    return Command.publish(
        new PublishCommand().setTopic(topic).setPayload(payload.getBytes(StandardCharsets.UTF_8)));
  }

  public static EntryValue everybody() {
    return EntryValue.permission(new PermissionEntry(List.of(), List.of(), List.of(), List.of()));
  }

  /** Applies the commands as the next entry of the log, which the leader proposed at that time. */
  public static ApplyResult append(MetadataState state, List<Command> commands, long millis) {
    return append(state, commands, millis, 1, "client");
  }

  public static ApplyResult append(
      MetadataState state, List<Command> commands, long millis, long term, String client) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId(client, index, index), commands);
    ValueGuard.fault(state).ifPresent(Assert::fail);
    ApplyResult applied = state.apply(new LogRecord(request, millis), term, index);
    ValueGuard.fault(applied.state()).ifPresent(Assert::fail);
    return applied;
  }
}
