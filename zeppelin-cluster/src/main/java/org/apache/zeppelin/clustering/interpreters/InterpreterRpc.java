// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.rpc.wire.ClusterInterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.ClusterManagerService;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailedException;
import org.apache.zeppelin.clustering.rpc.wire.LaunchFailure;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.Action;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the calls of other servers that concern interpreter processes. */
final class InterpreterRpc implements ClusterManagerService.Iface {

  private static final Logger LOGGER = LoggerFactory.getLogger(InterpreterRpc.class);

  private final Metadata metadata;
  private final String serverId;
  private final ProcessLauncher launcher;
  private final Supervisor supervisor;
  private final ProcessUse use;
  private final ProcessControl control;
  private final RunRegistry runs;
  private final EventInbox inbox;
  private final LocalGroups groups;
  private final Surroundings surroundings;
  private final ServerStop stop;
  private final LateApplications late;

  InterpreterRpc(
      Metadata metadata,
      String serverId,
      ProcessLauncher launcher,
      Supervisor supervisor,
      ProcessUse use,
      ProcessControl control,
      RunRegistry runs,
      EventInbox inbox,
      LocalGroups groups,
      Surroundings surroundings,
      ServerStop stop,
      LateApplications late) {
    this.metadata = metadata;
    this.serverId = serverId;
    this.launcher = launcher;
    this.supervisor = supervisor;
    this.use = use;
    this.control = control;
    this.runs = runs;
    this.inbox = inbox;
    this.groups = groups;
    this.surroundings = surroundings;
    this.stop = stop;
    this.late = late;
  }

  @Override
  public boolean startInterpreterProcess(ClusterInterpreterParam param) throws TException {
    check(param);
    LOGGER.info(
        "Starting interpreter process group={} epoch={} requester={} release={}",
        param.getInterpreterGroupId(),
        param.getEpoch(),
        param.getRequester(),
        param.getRelease());
    try {
      launcher.start(request(param), param.getEpoch());
      return true;
    } catch (MetadataException e) {
      throw new UnavailableException(e.getMessage());
    } catch (ApplicationFailedException e) {
      // No server has failed. See ProcessStarts.isOfApplication.
      throw new LaunchFailedException(e.getMessage(), List.of());
    } catch (IOException | RuntimeException e) {
      String cause = e.getMessage() == null ? e.toString() : e.getMessage();
      throw new LaunchFailedException(cause, List.of(new LaunchFailure(serverId, cause)));
    }
  }

  private void check(ClusterInterpreterParam param) throws RefusedException {
    if (!param.isSetInterpreterGroupId() || !param.isSetEpoch() || !param.isSetReplName()) {
      throw new RefusedException(
          serverId
              + " cannot start a process: the request must name the interpreter group, the "
              + "interpreter and the epoch");
    }
  }

  private static GroupRequest request(ClusterInterpreterParam param) {
    return new GroupRequest(
        param.getInterpreterGroupId(),
        param.getReplName(),
        param.getReplName(),
        param.getUserName() == null ? "" : param.getUserName(),
        param.getNoteId() == null ? "" : param.getNoteId(),
        param.isSetProperties() ? param.getProperties() : Map.of(),
        Set.of());
  }

  @Override
  public void checkProcess(ProcessRef process) throws TException {
    supervisor.check(process);
  }

  @Override
  public void createInterpreter(InterpreterParam param) throws TException {
    try {
      use.createInterpreterHere(param);
    } catch (RuntimeException e) {
      throw new RefusedException(e.getMessage() == null ? e.toString() : e.getMessage());
    }
  }

  @Override
  public void closeSession(ProcessRef process, String sessionId) throws TException {
    withMetadata(() -> use.closeSessionHere(process, sessionId));
  }

  @Override
  public void stopProcess(ProcessRef process) throws TException {
    use.stopHere(process);
  }

  @Override
  public void endProcess(ProcessRef process, String reason) throws TException {
    use.endHere(process, reason);
  }

  @Override
  public void moveProcess(ProcessRef process, String server) throws TException {
    withMetadata(() -> control.moveHere(process, server));
  }

  @Override
  public void takeProcess(ProcessRef process, long version) throws TException {
    withMetadata(() -> control.take(process, version));
  }

  private static void withMetadata(Action<TException> step) throws TException {
    try {
      step.run();
    } catch (MetadataException e) {
      throw new UnavailableException(e.getMessage());
    }
  }

  @Override
  public void forget(ProcessRef process, String sessionId) throws TException {
    if (sessionId.equals(TerminationBroadcaster.ALL_RUNS)) {
      cancelRuns(process);
    } else if (sessionId.isEmpty()) {
      groups.forget(
          process.getInterpreterGroupId(), process.getEpoch(), "its manager has stopped it");
    } else {
      groups.forgetSession(process.getInterpreterGroupId(), process.getEpoch(), sessionId);
    }
  }

  private void cancelRuns(ProcessRef process) throws TException {
    String group = process.getInterpreterGroupId();
    // The cancelled runs show the reason of the stop, which is in the entry.
    withMetadata(metadata::latest);
    groups.stopping(group, process.getEpoch());
    groups.awaitCancellations(group);
  }

  @Override
  public boolean isOutdated(ProcessRef process, String userName, String noteId) {
    return surroundings.isOutdatedHere(process, userName, noteId);
  }

  @Override
  public boolean serverStops(String session) {
    return stop.otherStops(session);
  }

  @Override
  public boolean awaitsApplication(ProcessRef process) {
    return late.isAwaited(process);
  }

  @Override
  public void runStarted(RunParam run) throws TException {
    runs.startedHere(run);
  }

  @Override
  public ByteBuffer deliverEvent(EventCall call) throws TException {
    try {
      return ByteBuffer.wrap(inbox.take(call));
    } catch (RuntimeException | OutOfMemoryError e) {
      LOGGER.warn("Event not handled group={}", call.getInterpreterGroupId(), e);
      throw new RefusedException(e.getMessage() == null ? e.toString() : e.getMessage());
    }
  }
}
