// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.LeaderReply;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.state.RequestIds;
import org.apache.zeppelin.clustering.metadata.state.ValueGuard;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Requests;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.Results;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.shaded.thrift.TDeserializer;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.TSerializer;
import org.apache.zeppelin.clustering.simulation.schedule.Machine;
import org.apache.zeppelin.clustering.simulation.schedule.Network;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;
import org.apache.zeppelin.clustering.simulation.schedule.Trace;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * Metadata of one simulated server, based on the {@link SimulatedLog}. Requests and answers use the
 * simulated network, so a request can be committed long after its sender has given up.
 */
public final class SimulatedMetadata implements Metadata {

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

  private final SimulatedLog log;
  private final String id;
  private final LeaderDuties duties;
  private final Machine machine = Scheduler.here();
  private final Network network = Scheduler.current().network();
  private final ExecutorService callbacks = DaemonThreads.pool("metadata-callbacks", 1);
  private final ExecutorService duty = DaemonThreads.pool("metadata-duty", 1);
  private final AppliedState appliedState = new AppliedState(callbacks);
  private final int understood;
  private final Runnable stopped;
  private final ProposalAdmission admission;
  private final ReplicatedMachine replica;
  private final RequestIds ids;
  private boolean leading;
  private boolean newsUnderWay;

  /**
   * Creates the metadata of a server on the machine of the calling thread.
   *
   * @param understood the highest format of the log that this server supports
   * @param stopped called when this server can no longer take part
   * @throws MetadataException if the log already has a higher format
   */
  public SimulatedMetadata(
      SimulatedLog log, String id, LeaderDuties duties, int understood, Runnable stopped) {
    this.log = log;
    this.id = id;
    this.duties = duties;
    this.understood = understood;
    this.stopped = stopped;
    this.admission = new ProposalAdmission(understood, log::membership);
    this.replica =
        new ReplicatedMachine(
            understood,
            appliedState,
            null,
            null,
            log::membership,
            log::term,
            () -> 0,
            new NoNotices());
    this.ids = new RequestIds(id + "-" + machine.nanos());
    MetadataState snapshot = log.snapshot();
    snapshot.format().require(understood);
    appliedState.publish(snapshot, List.of());
    log.join(this);
  }

  /** Ignores all notices: {@code apply} handles the exception that stops the server. */
  private static final class NoNotices implements ReplicatedMachine.Notices {
    @Override
    public void leadershipMayHaveMoved() {}

    @Override
    public void leaderRecognized() {}

    @Override
    public void applied() {}

    @Override
    public void agreed(Format format) {}

    @Override
    public void notWritten(Throwable cause) {}

    @Override
    public void stopped(MetadataException reason) {}
  }

  Machine machine() {
    return machine;
  }

  void elected(long term, long index) {
    machine.start(
        () -> {
          apply(index);
          duty.execute(
              () -> {
                duties.started(term);
                leading = true;
              });
        });
  }

  void deposed() {
    machine.start(
        () ->
            duty.execute(
                () -> {
                  leading = false;
                  duties.stopped();
                }));
  }

  /**
   * Returns true if no message about new records is on its way to this server. The caller must then
   * send one.
   */
  boolean expectsNews() {
    boolean expects = !newsUnderWay;
    newsUnderWay = true;
    return expects;
  }

  void news(long index) {
    newsUnderWay = false;
    machine.start(() -> apply(index));
  }

  private synchronized void apply(long index) {
    try {
      for (long next = appliedState.state().index() + 1; next <= index; next++) {
        TransactionContext transaction =
            TransactionContext.newBuilder()
                .setServerRole(RaftPeerRole.FOLLOWER)
                .setStateMachine(replica)
                .setLogEntry(log.record(next))
                .build();
        ValueGuard.fault(appliedState.state()).ifPresent(Scheduler.current()::broken);
        Message results = replica.applyTransaction(transaction).join();
        ValueGuard.fault(appliedState.state()).ifPresent(Scheduler.current()::broken);
        log.applied(appliedState.state(), results);
        if (appliedState.state().format().number() > understood) {
          Scheduler.current().broken(id + " has applied a format that it does not support");
        }
      }
    } catch (MetadataException e) {
      Trace.say("stopped: " + e.getMessage());
      stopped.run();
    }
  }

  /**
   * Sends a query to the present leader, and repeats it until there is an answer or the time is up.
   */
  private <T> CompletableFuture<T> ask(Function<SimulatedMetadata, T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    attempt(question, answer);
    machine.after(
        TIMEOUT_NANOS,
        () -> {
          if (!answer.isDone()) {
            List<String> missing = log.missing(this);
            machine.start(
                () ->
                    answer.completeExceptionally(
                        new MetadataUnavailableException("no answer in time", missing, null)));
          }
        });
    return answer;
  }

  private <T> void attempt(Function<SimulatedMetadata, T> question, CompletableFuture<T> answer) {
    if (answer.isDone()) {
      return;
    }
    SimulatedMetadata leader = log.leader();
    if (leader != null) {
      network.send(machine, leader.machine, () -> leader.reply(this, question, answer));
    }
    machine.after(AGAIN_NANOS, () -> attempt(question, answer));
  }

  private <T> void reply(
      SimulatedMetadata asker, Function<SimulatedMetadata, T> question, CompletableFuture<T> to) {
    if (!leading || !log.confirms(this)) {
      return;
    }
    try {
      T value = question.apply(this);
      network.send(machine, asker.machine, () -> to.complete(value));
    } catch (MetadataException e) {
      network.send(machine, asker.machine, () -> to.completeExceptionally(e));
    }
  }

  @Override
  public String serverId() {
    return id;
  }

  /** Returns a view that contains everything committed before the call. */
  private CompletableFuture<MetadataView> read() {
    return ask(leader -> log.index())
        .thenCompose(appliedState::reached)
        .thenApply(Function.identity());
  }

  @Override
  public CompletableFuture<Optional<Entry>> get(String key) {
    return read().thenApply(view -> view.get(key));
  }

  @Override
  public CompletableFuture<List<Entry>> list(String prefix) {
    return read().thenApply(view -> view.list(prefix));
  }

  @Override
  public CompletableFuture<Result> commit(List<Command> commands) {
    RequestId request = ids.take().orElseThrow();
    return commit(request, commands).whenComplete((result, failure) -> ids.done(request));
  }

  /** A request that is repeated with the same id is applied only once. */
  public CompletableFuture<Result> commit(RequestId request, List<Command> commands) {
    Requests sent = new Requests(List.of(new Request(request, commands))).setFormat(understood);
    byte[] bytes = Codec.encode(sent);
    return ask(leader -> leader.append(bytes));
  }

  private Result append(byte[] requests) {
    List<Request> admitted = admission.admitted(requests, appliedState.state());
    LogRecord record = RequestGroup.record(admitted, System.currentTimeMillis());
    long index = log.append(Codec.encode(record));
    apply(index);
    byte[] results = log.answer(index).getContent().toByteArray();
    Result result = Codec.decode(results, new Results()).getResults().get(0);
    Trace.say("commit " + index + " " + admitted.get(0).getCommands() + ": " + result);
    return result;
  }

  @Override
  public CompletableFuture<byte[]> askLeader(String topic, byte[] payload) {
    return ask(leader -> leader.duties.answer(topic, payload));
  }

  @Override
  public CompletableFuture<LeaderReply> askLeaderAndRead(String topic, byte[] payload) {
    return askLeader(topic, payload)
        .thenCombine(read(), (answer, view) -> new LeaderReply(answer, view));
  }

  @Override
  public CompletableFuture<byte[]> askLeaderPatiently(String topic, byte[] payload) {
    return askLeader(topic, topic.equals("heartbeat") ? heartbeat(payload) : payload);
  }

  /** Sets the format that the simulated release supports. */
  private byte[] heartbeat(byte[] payload) {
    try {
      Heartbeat heartbeat = new Heartbeat();
      new TDeserializer().deserialize(heartbeat, payload);
      return new TSerializer().serialize(heartbeat.setFormat(understood));
    } catch (TException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public MetadataView local() {
    return appliedState.state();
  }

  @Override
  public CompletableFuture<MetadataView> applied(long index) {
    return appliedState.reached(index).thenApply(Function.identity());
  }

  @Override
  public Watch watch(MetadataListener listener) {
    return appliedState.watch(listener);
  }

  @Override
  public MetadataStatus status() {
    Optional<String> leader = Optional.ofNullable(log.leader()).map(SimulatedMetadata::serverId);
    return new MetadataStatus(
        leader, log.term(), leading, log.membership(), log.missing(this), List.of());
  }
}
