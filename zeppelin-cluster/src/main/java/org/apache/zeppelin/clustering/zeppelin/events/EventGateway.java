// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.audit.AuditLine;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.audit.AuditLog;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.EventRelay;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.WarmUps;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.rpc.wire.EventCall;
import org.apache.zeppelin.clustering.threads.Action;
import org.apache.zeppelin.clustering.zeppelin.events.EventGuard.Verdict;
import org.apache.zeppelin.clustering.zeppelin.interpreters.AngularVariables;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.LiveOutput;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SharedValues;
import org.apache.zeppelin.clustering.zeppelin.release.LaunchReport;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.RemoteInterpreterEventServer;
import org.apache.zeppelin.interpreter.remote.InvokeResourceMethodEventMessage;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.apache.zeppelin.interpreter.thrift.WebUrlInfo;
import org.apache.zeppelin.resource.ResourceId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which server handles a call of an interpreter process, and forwards it there. Most calls
 * belong to the server that runs the paragraph.
 */
@TouchesZeppelin("pass on what a process tells")
public final class EventGateway {

  private static final Logger LOGGER = LoggerFactory.getLogger(EventGateway.class);
  static final String RUN = "runParagraphs";
  private static final String WEB_URL = "sendWebUrl";
  private static final String REGISTER = "registerInterpreterProcess";
  private static final String UNREGISTER = "unRegisterInterpreterProcess";
  private static final Set<String> VARIABLES =
      Set.of("addAngularObject", "updateAngularObject", "removeAngularObject");

  /** Methods that read or change a note, which only its owner may do. */
  private static final Set<String> OF_OWNER =
      Set.of(RUN, "getParagraphList", "updateParagraphConfig");

  /** In place of the id of another server, for a call that was not forwarded. */
  private static final String HERE = "";

  private final InterpreterCluster cluster;
  private final EventCalls calls;
  private final LostStarts lostStarts;
  private final RemoteInterpreterEventServer eventServer;
  private final EventGuard guard;
  private final SharedValues values;
  private final AngularVariables variables;
  private final LiveOutput output;
  private final Owners owners;
  private final AuditLog audit;

  /** The call that the thread handles for another server, or that this server has checked. */
  private final ThreadLocal<EventCall> relayed = new ThreadLocal<>();

  public EventGateway(
      InterpreterCluster cluster,
      RemoteInterpreterEventServer eventServer,
      EventGuard guard,
      SharedValues values,
      AngularVariables variables,
      LiveOutput output,
      Owners owners,
      AuditLog audit) {
    this.cluster = cluster;
    this.calls = new EventCalls(cluster);
    this.lostStarts = new LostStarts(cluster, calls);
    this.eventServer = eventServer;
    this.guard = guard;
    this.values = values;
    this.variables = variables;
    this.output = output;
    this.owners = owners;
    this.audit = audit;
  }

  public LostStarts lostStarts() {
    return lostStarts;
  }

  /** Finds the owner of a note. */
  public interface Owners {
    /**
     * Returns the other server that owns the note; empty when this server owns it. If the note has
     * no owner, this server becomes its owner.
     *
     * @param certain false if the part of the log that this server has applied is sufficient
     */
    Optional<String> other(String noteId, boolean certain) throws IOException;

    /**
     * Like {@link #other} with the latest commit. If this server owns the note, it does not release
     * it until the calling thread calls {@link #endKeeping}.
     */
    Optional<String> keep(String noteId) throws IOException;

    void endKeeping();
  }

  /**
   * Refuses a call that the process may not make, and forwards a call that another server must
   * handle.
   *
   * @return an array with the answer, or null when this server must handle the call
   * @throws TException the refusal, or the error of the other server's event server
   */
  public Object[] forward(String method, Object[] arguments) throws TException {
    if (method.equals(LaunchReport.METHOD) && LaunchReport.QUESTION.equals(arguments[0])) {
      // Any process may ask: the answer only tells this server from others.
      return new Object[] {StandardCharsets.US_ASCII.encode(cluster.sign().orElse(""))};
    }
    nameTheGroup(arguments);
    EventCall relay = relayed.get();
    Optional<EventAddress> address = EventAddress.of(method, arguments);
    if (address.filter(a -> a.noteId().equals(WarmUps.RUN)).isPresent()) {
      if (relay != null && !address.get().paragraphId().isEmpty()) {
        lostStarts.add(relay.getInterpreterGroupId(), address.get().paragraphId());
      }
      return new Object[] {null};
    }
    if (relay != null && relay.getUncheckedSize() == 0) {
      return handle(method, arguments, address);
    }
    Verdict verdict =
        relay == null
            ? guard.judge(method, arguments, address)
            : guard.judgePassedOn(
                EventCaller.possibly(relay.getUnchecked()), method, arguments, address);
    if (relay == null
        && method.equals(REGISTER)
        && verdict.refusal().isPresent()
        && registeredElsewhere(verdict.caller(), arguments)) {
      return new Object[] {null};
    }
    try {
      return route(method, arguments, address, verdict);
    } catch (TException | RuntimeException e) {
      if (relay == null && method.equals(RUN)) {
        String paragraphId = ((RunParagraphsEvent) arguments[0]).getCurParagraphId();
        verdict.caller().groups().forEach(group -> lostStarts.failed(group, paragraphId));
      }
      throw e;
    }
  }

  /** See {@link LaunchMark#processName}. A registration keeps that name. */
  private static void nameTheGroup(Object[] arguments) {
    if (arguments[0] instanceof String) {
      arguments[0] = LaunchMark.groupOf((String) arguments[0]);
    } else if (arguments[0] instanceof WebUrlInfo) {
      WebUrlInfo info = (WebUrlInfo) arguments[0];
      info.setInterpreterGroupId(LaunchMark.groupOf(info.getInterpreterGroupId()));
    }
  }

  private Object[] route(
      String method, Object[] arguments, Optional<EventAddress> address, Verdict verdict)
      throws TException {
    Optional<String> target =
        relayed.get() == null && address.isPresent()
            ? target(method, address.get())
            : Optional.empty();
    boolean checkedThere =
        target.isPresent() && verdict.refusal().isPresent() && !verdict.caller().groups().isEmpty();
    if (method.equals(RUN) && !checkedThere) {
      runAndLog((RunParagraphsEvent) arguments[0], verdict, target);
      return new Object[] {null};
    }
    if (target.isEmpty()) {
      require(method, verdict);
      Optional<Object> value = value(method, verdict.caller(), arguments);
      return value.isPresent() ? new Object[] {value.get()} : handle(method, arguments, address);
    }
    Set<String> unchecked = Set.of();
    if (verdict.refusal().isPresent()) {
      // After a takeover, this server does not know which paragraphs run in the process. The server
      // that runs the paragraph does, and checks the call.
      unchecked = verdict.caller().groups();
      if (unchecked.isEmpty()) {
        throw guard.refused(method, verdict);
      }
    }
    String about = "note " + address.get().noteId();
    return new Object[] {calls.call(target.get(), about, method, arguments, unchecked)};
  }

  /**
   * Executes {@code z.run} or {@code z.runNote}. The server that checks the call writes its line in
   * the audit log, because only that server has the calling process.
   */
  private void runAndLog(RunParagraphsEvent run, Verdict verdict, Optional<String> owner)
      throws TException {
    Optional<String> user =
        Optional.ofNullable(run.getCurParagraphId())
            .flatMap(current -> guard.userOf(verdict.caller(), current));
    boolean byId = run.getParagraphIdsSize() > 0;
    boolean byIndex = run.getParagraphIndicesSize() > 0;
    AuditLine line =
        audit
            .begin(byId || byIndex ? "paragraph.run" : "note.run", user.orElse(null))
            .with("request", "z.run")
            .with("note", run.getNoteId())
            .with("paragraphs", byId ? run.getParagraphIds() : null)
            .with("indexes", byIndex ? run.getParagraphIndices() : null)
            .with("caller", run.getCurParagraphId())
            .with("process", verdict.caller());
    Outcome outcome = Outcome.REFUSED;
    try {
      require(RUN, verdict);
      outcome = Outcome.FAILED;
      if (owner.isPresent()) {
        calls.callFor(user, owner.get(), "note " + run.getNoteId(), RUN, new Object[] {run});
      } else {
        asChecked(user, () -> eventServer.runParagraphs(run));
      }
      outcome = Outcome.ACCEPTED;
    } catch (TException e) {
      // This is the cause if the owner did not answer.
      outcome = e.getCause() instanceof IOException ? Outcome.UNKNOWN : outcome;
      throw e;
    } finally {
      if (audit.isOn()) {
        audit.write(line, outcome);
      }
    }
  }

  /**
   * The user whose paragraph has made the call of {@code z.runNote} that this thread handles. Empty
   * if the server that has checked the call does not know that paragraph.
   */
  public Optional<String> runner() {
    return Optional.ofNullable(relayed.get()).map(EventCall::getUser);
  }

  /**
   * Forwards a registration to the server that is starting the process. A process can register at
   * the wrong server, for example if one Kubernetes service stands for all servers. The server that
   * is starting the process checks the registration.
   */
  private boolean registeredElsewhere(EventCaller caller, Object[] arguments) {
    String group = LaunchMark.groupOf(((RegisterInfo) arguments[0]).getInterpreterGroupId());
    if (group == null || caller.certain()) {
      return false;
    }
    for (String server : cluster.processes().othersWhileStarting(group)) {
      try {
        calls.call(server, "the start of " + group, REGISTER, arguments, Set.of(group));
        LOGGER.info("Registration forwarded group={} server={}", group, server);
        return true;
      } catch (TException e) {
        LOGGER.debug("Registration not accepted group={} server={}", group, server, e);
      }
    }
    return false;
  }

  /** The other server that must handle the call; empty when this server must. */
  private Optional<String> target(String method, EventAddress address) throws TException {
    return isOfOwner(method)
        ? otherOwner(address.noteId(), false)
        : cluster.runs().otherServerOf(address.noteId(), address.paragraphId());
  }

  private static boolean isOfOwner(String method) {
    return OF_OWNER.contains(method) || VARIABLES.contains(method);
  }

  private Optional<String> otherOwner(String noteId, boolean certain) throws TException {
    try {
      return owners.other(noteId, certain);
    } catch (IOException e) {
      throw new InterpreterRPCException(e.getMessage());
    }
  }

  /** Without this, an unused note could be released before its run is saved. */
  private Optional<String> keep(String noteId) throws TException {
    try {
      return owners.keep(noteId);
    } catch (IOException e) {
      throw new InterpreterRPCException(e.getMessage());
    }
  }

  private void require(String method, Verdict verdict) throws TException {
    if (verdict.refusal().isPresent()) {
      throw guard.refused(method, verdict);
    }
  }

  /** Handles an accepted call, or returns null to leave it to Zeppelin. */
  private Object[] handle(String method, Object[] arguments, Optional<EventAddress> address)
      throws TException {
    if (method.equals(REGISTER)) {
      RegisterInfo process = (RegisterInfo) arguments[0];
      Optional<String> refusal =
          guard
              .launchOf(process)
              .filter(Launches.Launch::isAmbiguous)
              .flatMap(launch -> cluster.registrationRefusal(launch.interpreterGroupId()));
      if (refusal.isPresent()) {
        LOGGER.warn(
            "Registration refused group={}: {}", process.getInterpreterGroupId(), refusal.get());
        throw new InterpreterRPCException("The server refuses this process: " + refusal.get());
      }
      // Zeppelin would drop the registration if it has removed the group during the launch.
      guard.launchOf(process).ifPresent(l -> l.register(process.getHost(), process.getPort()));
      return new Object[] {null};
    }
    if (method.equals(UNREGISTER)
        && (cluster.isStopping((String) arguments[0])
            || cluster.processes().isWarm((String) arguments[0]))) {
      // No group uses the process. Zeppelin would cancel runs that wait for the next one.
      return new Object[] {null};
    }
    if (method.equals(UNREGISTER)) {
      cluster.exits((String) arguments[0]);
    }
    if (output.handle(
        arguments[0], relayed.get() == null ? HERE : EventRelay.serverOf(relayed.get()))) {
      return new Object[] {null};
    }
    if (method.equals("sendParagraphInfo")
        && address.isPresent()
        && output.handleInfo(
            (String) arguments[0],
            address.get().noteId(),
            address.get().paragraphId(),
            (String) arguments[1])) {
      return new Object[] {null};
    }
    if (method.equals(WEB_URL)) {
      webUrl((WebUrlInfo) arguments[0], method, arguments);
    }
    if (relayed.get() != null && isOfOwner(method) && address.isPresent()) {
      // The owner of the note can have changed since the call was sent.
      String noteId = address.get().noteId();
      Optional<String> other = method.equals(RUN) ? keep(noteId) : otherOwner(noteId, true);
      if (other.isPresent()) {
        return new Object[] {
          calls.callFor(runner(), other.get(), "note " + noteId, method, arguments)
        };
      }
    }
    return VARIABLES.contains(method) ? variable(method, arguments, address.isEmpty()) : null;
  }

  /**
   * @param ofAllNotes true for a variable that all servers show
   */
  private Object[] variable(String method, Object[] arguments, boolean ofAllNotes)
      throws TException {
    if (ofAllNotes && relayed.get() == null) {
      calls.callOthers((String) arguments[0], method, arguments);
    }
    if (!variables.prepare(method, arguments)) {
      return null;
    }
    asChecked(
        runner(), () -> eventServer.addAngularObject((String) arguments[0], (String) arguments[1]));
    return new Object[] {null};
  }

  /** Calls this server's event server without another check. */
  private void asChecked(Optional<String> user, Action<TException> call) throws TException {
    EventCall before = relayed.get();
    relayed.set(new EventCall().setSender(HERE).setUser(user.orElse(null)));
    try {
      call.run();
    } finally {
      relayed.set(before);
      owners.endKeeping();
    }
  }

  /** Answers a request for shared values of other processes; empty for other calls. */
  private Optional<Object> value(String method, EventCaller caller, Object[] arguments)
      throws TException {
    switch (method) {
      case "getAllResources":
        return Optional.of(
            values.all(
                (String) arguments[0],
                group -> guard.shares(caller, group),
                () -> !cluster.runs().ofProcesses().notesOf((String) arguments[0]).isEmpty()));
      case "getResource":
        return Optional.of(values.get(ResourceId.fromJson((String) arguments[0])));
      case "invokeMethod":
        return Optional.of(
            values.invoke(InvokeResourceMethodEventMessage.fromJson((String) arguments[1])));
      default:
        return Optional.empty();
    }
  }

  /**
   * The URL belongs to the process, not to a note. The manager sends it to all servers that use the
   * process.
   */
  private void webUrl(WebUrlInfo info, String method, Object[] arguments) throws TException {
    String group = info.getInterpreterGroupId();
    Optional<String> manager = cluster.processes().otherManagerOf(group);
    try {
      if (manager.isEmpty()) {
        cluster.use().webUrlHere(group, info.getWeburl());
      } else if (relayed.get() == null) {
        calls.call(manager.get(), group, method, arguments, Set.of());
      }
    } catch (IOException e) {
      throw new TException(e.getMessage(), e);
    }
  }

  /** Sends a variable of all notes, which a browser has changed here, to all other servers. */
  public void sendToOthers(String interpreterGroupId, AngularObject<?> variable) {
    try {
      calls.callOthers(
          interpreterGroupId,
          "updateAngularObject",
          new Object[] {interpreterGroupId, variable.toJson()});
    } catch (TException e) {
      throw new IllegalStateException("Variable " + variable.getName() + " not serialized", e);
    }
  }

  /** Sends the variables of all notes to a server that has joined. */
  public void sendToJoined(String server) {
    for (String[] variable : variables.ofAllNotes()) {
      try {
        calls.call(server, variable[0], "addAngularObject", variable, Set.of());
      } catch (TException e) {
        LOGGER.warn("Angular variable not sent server={} process={}", server, variable[0], e);
      }
    }
  }

  /**
   * Passes a call that another server has forwarded to this server's event server, and returns the
   * answer.
   */
  public byte[] receive(EventCall call) {
    relayed.set(call);
    try {
      return EventCalls.handle(eventServer, call.getMessage());
    } finally {
      relayed.remove();
      owners.endKeeping();
    }
  }
}
