// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.rpc.wire.ClusterInterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailedException;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailure;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a process under a claim. Tries the servers in the order of the placement and collects the
 * causes of failures. Deletes the claims with which this server has started no process: while a
 * claim exists, no server can start the process of the group. Thread-safe.
 */
final class ProcessStarts {

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessStarts.class);

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final ProcessLauncher launcher;
  private final PendingConf conf;
  private final ServerChoice choice;
  private final Config settings;
  private final String release;
  private final LocalInterpreters local;
  private final RetryingWriter retryingWriter;

  /** The groups whose claim is in use. Add a group before its claim is committed. */
  private final Set<String> inUse = ConcurrentHashMap.newKeySet();

  ProcessStarts(
      Metadata metadata,
      Servers servers,
      Peers peers,
      ProcessLauncher launcher,
      PendingConf conf,
      ServerChoice choice,
      Config settings,
      String release,
      LocalInterpreters local,
      RetryingWriter retryingWriter) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.launcher = launcher;
    this.conf = conf;
    this.choice = choice;
    this.settings = settings;
    this.release = release;
    this.local = local;
    this.retryingWriter = retryingWriter;
  }

  /**
   * Claims the start of the process, and starts it. If the start fails, deletes the claim. For use
   * by one thread at a time for each group.
   *
   * @return empty if another server was faster
   * @throws LaunchException when no server could start the process
   */
  Optional<RunningProcess> claim(GroupRequest request, String session, WaitListener listener)
      throws IOException {
    inUse.add(request.interpreterGroupId());
    try {
      Result claim =
          Blocking.await(metadata.commit(ProcessCommands.claim(request, servers.id(), session)));
      return claim.getCode() == ResultCode.OK
          ? Optional.of(start(request, claim.getIndex(), listener))
          : Optional.empty();
    } finally {
      inUse.remove(request.interpreterGroupId());
    }
  }

  /**
   * Like {@link #claim}, for a {@linkplain WarmProcesses warm process}: it waits for nothing, and
   * tries only this server.
   *
   * @return empty if the group has a process, another home, or properties from a {@code %conf}
   *     paragraph
   */
  Optional<RunningProcess> claimWarm(GroupRequest request, String server, long keepMillis)
      throws IOException {
    String group = request.interpreterGroupId();
    String session = servers.requireSession();
    List<Command> commands = ProcessCommands.claim(request, servers.id(), session);
    long before = metadata.local().index();
    if (!choice.settle(request, server)) {
      return Optional.empty();
    }
    inUse.add(group);
    try {
      Result claim =
          Blocking.await(
              metadata.commit(WarmProcesses.marked(commands, group, keepMillis, session)));
      return claim.getCode() == ResultCode.OK
          ? Optional.of(startOn(server, request, claim.getIndex()))
          : Optional.empty();
    } catch (TException | IOException | RuntimeException e) {
      releaseClaim(group);
      choice.failed(request, server, before);
      throw new IOException(message(e), e);
    } finally {
      inUse.remove(group);
    }
  }

  private RunningProcess start(GroupRequest request, long epoch, WaitListener listener)
      throws IOException {
    try {
      return tryServers(configured(request), epoch, listener);
    } catch (IOException | RuntimeException e) {
      releaseClaim(request.interpreterGroupId());
      throw e;
    }
  }

  /** Adds the properties set on any server before the claim. After it, none can be set. */
  private GroupRequest configured(GroupRequest request) {
    return conf.ofGroup(request.interpreterGroupId()).map(request::with).orElse(request);
  }

  private RunningProcess tryServers(GroupRequest request, long firstEpoch, WaitListener listener)
      throws IOException {
    long epoch = firstEpoch;
    List<LaunchFailure> failures = new ArrayList<>();
    List<LaunchFailure> unable = new ArrayList<>();
    Set<String> tried = new HashSet<>();
    Optional<String> next = choice.next(request, tried, failures, listener);
    while (next.isPresent()) {
      String server = next.get();
      tried.add(server);
      Operations.Attempt attempt =
          servers.operations().begin(Operations.Kind.START, request.settingName());
      boolean ofApplication = false;
      boolean unanswered = false;
      try {
        RunningProcess process = startOn(server, request, epoch);
        countPlacement(request, server, unable);
        return process;
      } catch (StaleException e) {
        return settled(request, failures, server, e.getMessage());
      } catch (LaunchFailedException | IOException e) {
        ofApplication = isOfApplication(e);
        failures.add(new LaunchFailure(server, message(e)));
        if (!conf.isKnown(request.interpreterGroupId())) {
          unable.add(new LaunchFailure(server, message(e)));
        }
      } catch (TException e) {
        unanswered = true;
        failures.add(new LaunchFailure(server, message(e)));
      }
      LOGGER.warn(
          "Interpreter process not started server={} group={}: {}",
          server,
          request.interpreterGroupId(),
          failures.get(failures.size() - 1).getCause());
      if (!conf.isKnown(request.interpreterGroupId())) {
        // At once, because each further server can take a minute.
        attempt.failed(server + ": " + failures.get(failures.size() - 1).getCause());
      }
      choice.failed(request, server, firstEpoch);
      if (ofApplication) {
        throw new LaunchException(
            "Interpreter " + request.settingName() + " did not start:", failures);
      }
      // The start may have succeeded although the answer was lost, so fence off that server.
      Optional<RunningProcess> late = running(request);
      if (late.isPresent()) {
        return late.get();
      }
      if (unanswered && choice.allowsOnlyHome(request)) {
        // The server may have crashed, and its session has not ended yet.
        throw new AwayFromHomeException(request, server + " does not answer");
      }
      epoch = claimAgain(request, epoch);
      // After the claim: starts that have waited for the former one do not count the new one.
      next = choice.next(request, tried, failures, listener);
    }
    throw new LaunchException(
        "No server could start interpreter " + request.settingName() + ":", failures);
  }

  /** True if the application has failed, and not the server that has submitted it. */
  private static boolean isOfApplication(Exception failure) {
    return failure instanceof ApplicationFailedException
        || (failure instanceof LaunchFailedException
            && List.of().equals(((LaunchFailedException) failure).getFailures()));
  }

  /** The same request has succeeded on one server, so the others have a fault of their own. */
  private void countPlacement(GroupRequest request, String able, List<LaunchFailure> unable) {
    String setting = request.settingName();
    servers.operations().begin(Operations.Kind.PLACEMENT, able, setting).succeeded();
    for (LaunchFailure failure : unable) {
      servers
          .operations()
          .begin(Operations.Kind.PLACEMENT, failure.getServer(), setting)
          .failed("interpreter " + setting + ": " + failure.getCause());
    }
  }

  /** Called when the claim is no longer valid: another server may have started the process. */
  private RunningProcess settled(
      GroupRequest request, List<LaunchFailure> failures, String server, String cause)
      throws IOException {
    Optional<RunningProcess> running = running(request);
    if (running.isPresent()) {
      return running.get();
    }
    failures.add(new LaunchFailure(server, cause));
    throw cancelled(request, failures);
  }

  static LaunchException cancelled(GroupRequest request, List<LaunchFailure> failures) {
    return new LaunchException(
        "The start of interpreter "
            + request.settingName()
            + " was cancelled. Run the paragraph again.",
        failures,
        true);
  }

  private Optional<RunningProcess> running(GroupRequest request) {
    return Blocking.await(metadata.row(Schema.PROCESSES, request.interpreterGroupId()))
        .filter(e -> e.value().getState() == ProcessState.RUNNING)
        .map(RunningProcess::of);
  }

  private RunningProcess startOn(String server, GroupRequest request, long epoch)
      throws TException, IOException {
    RunningProcess process = launchOn(server, request, epoch);
    choice.started(request, server);
    return process;
  }

  private RunningProcess launchOn(String server, GroupRequest request, long epoch)
      throws TException, IOException {
    if (!local.upToDate(request, epoch)) {
      throw new StaleException(
          "the setting of " + request.settingName() + " was changed before the process started",
          epoch);
    }
    if (server.equals(servers.id())) {
      return launcher.start(request, epoch);
    }
    ClusterInterpreterParam param = param(server, request, epoch);
    peers.call(
        server,
        settings.get(Settings.START_TIMEOUT_MS),
        client -> client.startInterpreterProcess(param));
    Row<ProcessEntry> started =
        Blocking.await(metadata.row(Schema.PROCESSES, request.interpreterGroupId()))
            .filter(entry -> entry.epoch() == epoch)
            .filter(entry -> entry.value().getState() == ProcessState.RUNNING)
            .orElseThrow(() -> new IOException("the process ended immediately after its start"));
    try {
      local.requireReachable(started.value(), peers.entry(server).getHost());
    } catch (IOException e) {
      ProcessRef ref = RunningProcess.of(started).ref();
      peers.callIdempotent(
          server,
          settings.get(Settings.CALL_TIMEOUT_MS),
          RpcCall.of(client -> client.stopProcess(ref)));
      throw e;
    }
    return RunningProcess.of(started);
  }

  private ClusterInterpreterParam param(String server, GroupRequest request, long epoch)
      throws TException {
    ClusterInterpreterParam param =
        new ClusterInterpreterParam(
            peers.entry(server).getHost(),
            peers.entry(server).getServicePort(),
            request.userName(),
            request.noteId(),
            request.settingName());
    param.setInterpreterGroupId(request.interpreterGroupId());
    param.setEpoch(epoch);
    param.setProperties(request.properties());
    param.setRequester(servers.id());
    param.setRequesterSession(servers.requireSession());
    param.setRelease(release);
    return param;
  }

  private long claimAgain(GroupRequest request, long epoch) throws IOException {
    Optional<Row<ProcessEntry>> claim =
        Blocking.await(metadata.row(Schema.PROCESSES, request.interpreterGroupId()));
    while (claim.isEmpty() || claim.get().epoch() == epoch) {
      String session = servers.requireSession();
      // The claim is missing if the process ran briefly and ended.
      List<Command> commands =
          claim.isEmpty()
              ? ProcessCommands.claim(request, servers.id(), session)
              : ProcessCommands.claimAgain(request, servers.id(), session, claim.get().version());
      Result again = Blocking.await(metadata.commit(commands));
      if (again.getCode() == ResultCode.OK) {
        return again.getIndex();
      }
      if (again.getCode() != ResultCode.CONFLICT) {
        break;
      }
      // The manager of the failed process may have changed or deleted its entry meanwhile.
      claim = Blocking.await(metadata.row(Schema.PROCESSES, request.interpreterGroupId()));
    }
    throw new IOException(
        "Another server has taken over the start of interpreter "
            + request.settingName()
            + ". Run the paragraph again.");
  }

  /**
   * Deletes the group's claim if it still belongs to this server. Without a majority, the deletion
   * is retried.
   */
  private void releaseClaim(String interpreterGroupId) {
    try {
      Optional<Row<ProcessEntry>> claim =
          Blocking.await(metadata.row(Schema.PROCESSES, interpreterGroupId))
              .filter(this::isOwnClaim);
      if (claim.isPresent()) {
        Blocking.await(metadata.commit(ProcessCommands.remove(claim.get())));
      }
    } catch (MetadataException e) {
      LOGGER.warn("Claim not deleted yet, retrying group={}", interpreterGroupId, e);
      metadata
          .local()
          .row(Schema.PROCESSES, interpreterGroupId)
          .filter(this::isOwnClaim)
          .ifPresent(
              claim ->
                  retryingWriter.commit(
                      "claim of " + interpreterGroupId, ProcessCommands.remove(claim)));
    }
  }

  /**
   * Deletes the claims of this server that are not in use. Their commits have timed out, but were
   * applied later. Does not block.
   */
  void deleteUnusedClaims() {
    for (Row<ProcessEntry> entry : metadata.local().rows(Schema.PROCESSES)) {
      // After the read: a start that uses this claim has ended, or is found here.
      if (isOwnClaim(entry) && !inUse.contains(entry.value().getInterpreterGroupId())) {
        LOGGER.info("Deleting unused claim group={}", entry.id());
        // If this commit fails, the next call repeats it.
        metadata.commit(ProcessCommands.remove(entry));
      }
    }
  }

  boolean isOwnClaim(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return servers.id().equals(process.getManager()) && !process.isSetHost();
  }

  private static String message(Exception e) {
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }
}
