// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.SegmentPointer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.rpc.wire.ClusterInterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.ClusterManagerService;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.rpc.wire.RunParam;
import org.apache.zeppelin.clustering.rpc.wire.SearchHit;
import org.apache.zeppelin.clustering.rpc.wire.SegmentCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/**
 * Handles calls of other servers from the start of this server. Until Zeppelin is ready, some
 * seconds later, calls fail with {@link UnavailableException}. The service port is opened early so
 * that a port in use stops the start.
 */
public final class DeferredService implements ClusterService.Iface {

  private final String serverId;
  private volatile Parts parts;
  private volatile SegmentCalls segments;
  private volatile AdminCalls admin;
  private volatile IdleCalls idle;

  public DeferredService(String serverId) {
    this.serverId = serverId;
  }

  /** Passes all further calls to these handlers. */
  public void serve(
      ClusterManagerService.Iface processes,
      NoteCalls notes,
      CronCalls cron,
      JobCalls jobs,
      SearchCalls search) {
    parts = new Parts(processes, notes, cron, jobs, search);
  }

  /** Passes calls about segments to this handler. It does not need Zeppelin. */
  public void serve(SegmentCalls calls) {
    segments = calls;
  }

  /** Passes calls at the request of an administrator to this handler. */
  public void serve(AdminCalls calls) {
    admin = calls;
  }

  /** Passes calls about idle processes to this handler. */
  public void serve(IdleCalls calls) {
    idle = calls;
  }

  private IdleCalls idle() throws UnavailableException {
    return Optional.ofNullable(idle).orElseThrow(this::starting);
  }

  private AdminCalls admin() throws UnavailableException {
    return Optional.ofNullable(admin).orElseThrow(this::starting);
  }

  private UnavailableException starting() {
    return new UnavailableException("server " + serverId + " is still starting");
  }

  private SegmentCalls segments() throws UnavailableException {
    SegmentCalls present = segments;
    if (present == null) {
      throw new UnavailableException(
          "server "
              + serverId
              + " does not keep notes on its disk (zeppelin.cluster.notes.storage)");
    }
    return present;
  }

  private Parts parts() throws UnavailableException {
    return Optional.ofNullable(parts).orElseThrow(this::starting);
  }

  private ClusterManagerService.Iface service() throws UnavailableException {
    return parts().processes;
  }

  private NoteCalls notes() throws UnavailableException {
    return parts().notes;
  }

  @Override
  public boolean startInterpreterProcess(ClusterInterpreterParam param) throws TException {
    return service().startInterpreterProcess(param);
  }

  @Override
  public void checkProcess(ProcessRef process) throws TException {
    service().checkProcess(process);
  }

  @Override
  public void createInterpreter(InterpreterParam param) throws TException {
    service().createInterpreter(param);
  }

  @Override
  public void closeSession(ProcessRef process, String sessionId) throws TException {
    service().closeSession(process, sessionId);
  }

  @Override
  public void stopProcess(ProcessRef process) throws TException {
    service().stopProcess(process);
  }

  @Override
  public void endProcess(ProcessRef process, String reason) throws TException {
    service().endProcess(process, reason);
  }

  @Override
  public void moveProcess(ProcessRef process, String server) throws TException {
    service().moveProcess(process, server);
  }

  @Override
  public void forget(ProcessRef process, String sessionId) throws TException {
    service().forget(process, sessionId);
  }

  @Override
  public void runStarted(RunParam run) throws TException {
    service().runStarted(run);
  }

  @Override
  public ByteBuffer deliverEvent(EventCall call) throws TException {
    return service().deliverEvent(call);
  }

  @Override
  public BrowserAnswer browserMessage(BrowserMessage message) throws TException {
    return notes().browserMessage(message);
  }

  @Override
  public void browserLeft(BrowserRef browser) throws TException {
    notes().browserLeft(browser);
  }

  @Override
  public void browserTexts(BrowserTexts texts) throws TException {
    notes().browserTexts(texts);
  }

  @Override
  public RestAnswer rest(RestCall call) throws TException {
    return notes().rest(call);
  }

  @Override
  public String takeNote(String noteId) throws TException {
    return notes().takeNote(noteId);
  }

  @Override
  public void lockPaths(long treeLock, List<String> noteIds) throws TException {
    notes().lockPaths(treeLock, noteIds);
  }

  @Override
  public void takeProcess(ProcessRef process, long version) throws TException {
    service().takeProcess(process, version);
  }

  @Override
  public RestAnswer restAnswer(String pending) throws TException {
    return notes().restAnswer(pending);
  }

  @Override
  public void fire(String noteId, long scheduledMillis) throws TException {
    parts().cron.fire(noteId, scheduledMillis);
  }

  @Override
  public ProcessUsage askUsage(ProcessRef process, boolean hold) throws TException {
    return idle().askUsage(process, hold);
  }

  @Override
  public void releaseRuns(ProcessRef process, boolean stopping) throws TException {
    idle().releaseRuns(process, stopping);
  }

  @Override
  public void evictProcess(ProcessRef process) throws TException {
    idle().evictProcess(process);
  }

  @Override
  public boolean keepProcess(ProcessRef process) throws TException {
    return idle().keepProcess(process);
  }

  @Override
  public String noteJobs() throws TException {
    return parts().jobs.noteJobs();
  }

  @Override
  public void jobsChanged(String message) throws TException {
    parts().jobs.jobsChanged(message);
  }

  @Override
  public List<SearchHit> search(String query) throws TException {
    return parts().search.search(query);
  }

  @Override
  public void storeSegment(SegmentCall call) throws TException {
    segments().storeSegment(call);
  }

  @Override
  public ByteBuffer readSegment(String noteId, SegmentPointer segment, long offset)
      throws TException {
    return segments().readSegment(noteId, segment, offset);
  }

  @Override
  public void storeSegments(List<SegmentCall> calls) throws TException {
    segments().storeSegments(calls);
  }

  @Override
  public List<ByteBuffer> readSegments(List<SegmentCall> wanted) throws TException {
    return segments().readSegments(wanted);
  }

  @Override
  public long segmentsComplete() throws TException {
    return segments().segmentsComplete();
  }

  @Override
  public LogPart readLog(String interpreterGroupId, long offset) throws TException {
    return admin().readLog(interpreterGroupId, offset);
  }

  @Override
  public int showNotice(String text, long sinceMillis) throws TException {
    return admin().showNotice(text, sinceMillis);
  }

  /** The handlers, set together. */
  private static final class Parts {
    private final ClusterManagerService.Iface processes;
    private final NoteCalls notes;
    private final CronCalls cron;
    private final JobCalls jobs;
    private final SearchCalls search;

    private Parts(
        ClusterManagerService.Iface processes,
        NoteCalls notes,
        CronCalls cron,
        JobCalls jobs,
        SearchCalls search) {
      this.processes = processes;
      this.notes = notes;
      this.cron = cron;
      this.jobs = jobs;
      this.search = search;
    }
  }
}
