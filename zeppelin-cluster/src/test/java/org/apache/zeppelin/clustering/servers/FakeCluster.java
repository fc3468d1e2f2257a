// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.ApplyResult;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.StateChange;
import org.apache.zeppelin.clustering.metadata.state.ValueGuard;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Assert;

/**
 * The metadata of several servers, in the memory of one process. It has the real state machine, an
 * elected leader and disconnected servers. One thread applies the log, another one calls the
 * listeners.
 */
final class FakeCluster implements AutoCloseable {

  private final List<String> servers;
  private final Map<String, LeaderDuties> duties = new TreeMap<>();
  private final Set<String> cutOff = new HashSet<>();
  private final List<MetadataListener> listeners = new CopyOnWriteArrayList<>();
  private final ExecutorService log = Executors.newSingleThreadExecutor();
  private final ExecutorService telling = Executors.newSingleThreadExecutor();
  private MetadataState state = MetadataState.empty();
  private Optional<String> leader = Optional.empty();
  private long term;
  private long commits;
  private Optional<String> changedValue = Optional.empty();

  FakeCluster(String... servers) {
    this.servers = List.of(servers);
  }

  /**
   * Returns the metadata of a server.
   *
   * @param duty what the server does while it is the leader
   */
  synchronized FakeMetadata join(String id, LeaderDuties duty) {
    duties.put(id, duty);
    return new FakeMetadata(this, id);
  }

  /** Makes the server the leader of the next term. */
  void elect(String id) {
    Optional<String> before;
    long newTerm;
    synchronized (this) {
      before = leader;
      leader = Optional.of(id);
      newTerm = ++term;
    }
    before.ifPresent(old -> duties.get(old).stopped());
    duties.get(id).started(newTerm);
  }

  /** Disconnects the server from all others. */
  synchronized void cutOff(String id) {
    cutOff.add(id);
  }

  synchronized void reconnect(String id) {
    cutOff.remove(id);
  }

  /** Counts only the requests that have succeeded. */
  synchronized long commits() {
    return commits;
  }

  synchronized MetadataView view() {
    return state;
  }

  synchronized Optional<String> leader() {
    return leader;
  }

  synchronized long term() {
    return term;
  }

  List<String> servers() {
    return servers;
  }

  synchronized List<String> missing(String id) {
    List<String> missing = new ArrayList<>(cutOff.contains(id) ? servers : cutOff);
    missing.remove(id);
    return missing;
  }

  void listen(MetadataListener listener) {
    listeners.add(listener);
  }

  void unlisten(MetadataListener listener) {
    listeners.remove(listener);
  }

  /**
   * Runs a server's request in the thread of the log. Fails if that server or the leader is
   * disconnected.
   */
  <T> CompletableFuture<T> ask(String from, Supplier<T> request) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    log.execute(
        () -> {
          try {
            requireMajority(from);
            answer.complete(request.get());
          } catch (MetadataException e) {
            answer.completeExceptionally(e);
          }
        });
    return answer;
  }

  private synchronized void requireMajority(String from) {
    if (!leader.isPresent() || cutOff.contains(from) || cutOff.contains(leader.get())) {
      throw new MetadataUnavailableException("no majority", missing(from), null);
    }
  }

  byte[] askLeader(String topic, byte[] payload) {
    return duties.get(leader().get()).answer(topic, payload);
  }

  synchronized Result apply(List<Command> commands) {
    long index = state.index() + 1;
    Request request = new Request(new RequestId("client", index, index), commands);
    ApplyResult applied = state.apply(new LogRecord(request, 0), term, index);
    checkValues();
    state = applied.state();
    checkValues();
    applied.changes().forEach(this::tell);
    listeners.forEach(listener -> telling.execute(() -> listener.completed(index)));
    Result result = applied.results().get(0);
    commits += result.getCode() == ResultCode.OK ? 1 : 0;
    return result;
  }

  /** Keeps the first fault for {@link #close}, which runs on the thread of the test. */
  private synchronized Optional<String> checkValues() {
    changedValue = changedValue.or(() -> ValueGuard.fault(state));
    return changedValue;
  }

  private void tell(StateChange change) {
    listeners.forEach(listener -> telling.execute(() -> change.tell(listener)));
  }

  @Override
  public void close() {
    log.shutdownNow();
    telling.shutdownNow();
    checkValues().ifPresent(Assert::fail);
  }
}
