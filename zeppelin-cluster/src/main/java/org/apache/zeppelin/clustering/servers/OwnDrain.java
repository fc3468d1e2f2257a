// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.OpenSessionCommand;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads from the metadata whether this server is to be drained. The drain continues if the session
 * is lost. It ends when the JVM ends: a restarted server accepts work again. Thread-safe.
 */
final class OwnDrain implements MetadataListener {

  private static final Logger LOG = LoggerFactory.getLogger(OwnDrain.class);

  private final ServerIdentity identity;
  private final List<Consumer<Optional<Drain>>> listeners = new CopyOnWriteArrayList<>();
  private volatile Optional<Drain> present = Optional.empty();

  /** Version of this server's entry that was read last, 0 if it was deleted. Guarded by this. */
  private OptionalLong version = OptionalLong.empty();

  OwnDrain(ServerIdentity identity) {
    this.identity = identity;
  }

  Optional<Drain> present() {
    return present;
  }

  void addListener(Consumer<Optional<Drain>> listener) {
    listeners.add(listener);
  }

  /**
   * Sets the state of the metadata before the first change. The first change may already have been
   * received.
   */
  synchronized void startFrom(MetadataView start) {
    if (version.isEmpty()) {
      version = OptionalLong.of(start.version(Schema.SERVERS, identity.id()));
    }
  }

  /**
   * Returns the commands that open a session and write this server's entry. They conflict if this
   * server has not read the last change of its entry yet, because that change may be a drain.
   */
  synchronized List<Command> open(OpenSessionCommand session) {
    ServerEntry server = Drain.put(identity.toEntry(), present);
    return List.of(
        // First, because the new session ends the former one, which deletes the entry.
        Schema.SERVERS.remove(identity.id(), version.orElse(0)),
        Command.openSession(session),
        Schema.SERVERS.put(identity.id(), server, session.getId()));
  }

  @Override
  public void changed(RowChange change) {
    if (change.id(Schema.SERVERS).equals(Optional.of(identity.id()))
        && read(change.after(Schema.SERVERS))) {
      tell(present);
    }
  }

  /** Returns whether the drain has changed. */
  private synchronized boolean read(Optional<Row<ServerEntry>> entry) {
    Optional<Drain> before = present;
    version = OptionalLong.of(Row.versionOf(entry));
    // Ignore entries from earlier starts of this server, which appear when the log is replayed.
    entry
        .map(Row::value)
        .filter(s -> s.getStartTimeMillis() == identity.toEntry().getStartTimeMillis())
        .ifPresent(server -> present = Drain.of(server));
    return !present.equals(before);
  }

  private void tell(Optional<Drain> drain) {
    if (drain.isPresent()) {
      LOG.info("Drain started server={} processes={}", identity.id(), drain.get());
    } else {
      LOG.info("Drain cancelled server={}", identity.id());
    }
    listeners.forEach(listener -> listener.accept(drain));
  }
}
