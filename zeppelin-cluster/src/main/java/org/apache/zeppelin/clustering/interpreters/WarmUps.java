// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.WarmUpEntry;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.servers.Servers;

/**
 * Lets one process at a time warm up on each machine. Thread-safe; the instance methods block.
 *
 * <p>The server that warms it holds {@code warm-up/<host>} with its session. The entry names the
 * group as long as warm-up code may be sent to the process.
 */
public final class WarmUps {

  /** The id of note and paragraph for warm-up code. No note has an id with an underscore. */
  public static final String RUN = "warm_up";

  private static final long RECHECK_MILLIS = 20;

  private final Metadata metadata;
  private final Servers servers;

  WarmUps(Metadata metadata, Servers servers) {
    this.metadata = metadata;
    this.servers = servers;
  }

  /** True while a warm-up occupies the machine, or still shows in its load. */
  public static boolean occupies(MetadataView view, String host) {
    return view.has(Schema.WARM_UPS, host);
  }

  /** True while warm-up code may run in the process of the group. */
  static boolean runsIn(MetadataView view, String interpreterGroupId) {
    return view.rows(Schema.WARM_UPS).stream()
        .anyMatch(entry -> entry.value().getInterpreterGroupId().equals(interpreterGroupId));
  }

  /** Returns false if the machine is occupied. Otherwise, call {@link #end} afterwards. */
  public boolean begin(String host, String interpreterGroupId) {
    return set(host, 0, new WarmUpEntry(interpreterGroupId));
  }

  /** True if the paragraphs of users still wait for the warm-up of this server on the machine. */
  public boolean holds(String host) {
    return Blocking.await(metadata.row(Schema.WARM_UPS, host)).filter(this::isOwn).isPresent();
  }

  /** Lets the paragraphs of users go ahead. The machine stays occupied. */
  public void finished(String host) {
    Blocking.await(metadata.row(Schema.WARM_UPS, host))
        .filter(this::isOwn)
        .ifPresent(entry -> set(entry.id(), entry.version(), new WarmUpEntry("")));
  }

  private boolean set(String host, long version, WarmUpEntry value) {
    String session = servers.requireSession();
    List<Command> commands =
        List.of(
            EntryCommands.requireSession(session),
            Schema.WARM_UPS.set(host, version, value, session));
    return Blocking.await(metadata.commit(commands)).getCode() == ResultCode.OK;
  }

  /** Frees the machines of this server, also after a commit that has timed out. */
  public void end() {
    if (metadata.local().rows(Schema.WARM_UPS).stream().anyMatch(this::isOwn)) {
      for (Row<WarmUpEntry> entry : Blocking.await(metadata.rows(Schema.WARM_UPS))) {
        if (isOwn(entry)) {
          Blocking.await(
              metadata.commit(List.of(Schema.WARM_UPS.remove(entry.id(), entry.version()))));
        }
      }
    }
  }

  private boolean isOwn(Row<WarmUpEntry> entry) {
    return servers.session().filter(entry.session()::equals).isPresent();
  }

  /**
   * Waits until no warm-up code runs in the process. The warm-up stops when the process is
   * {@linkplain WarmProcesses#use used}. A paragraph beside it could run before the precode, run it
   * again, or receive a cancellation that is meant for the warm-up.
   */
  void await(String interpreterGroupId, BooleanSupplier cancelled) throws IOException {
    while (runsIn(metadata.local(), interpreterGroupId)) {
      if (cancelled.getAsBoolean()) {
        throw new IOException("The run was cancelled before it began");
      }
      ProcessFinder.await(new CompletableFuture<>(), RECHECK_MILLIS);
    }
  }

  /** Marks the request of a warm-up. That of a user never has an empty set of classes. */
  public static InterpreterParam marked(InterpreterParam param) {
    return param.setSessionClasses(Set.of());
  }

  static boolean isMarked(InterpreterParam param) {
    return param.isSetSessionClasses() && param.getSessionClasses().isEmpty();
  }
}
