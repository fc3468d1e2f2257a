// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import java.net.InetAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.words.Repeats;
import org.apache.zeppelin.clustering.zeppelin.interpreters.FormerProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches.Launch;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessIdentity;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessUsers;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the process that calls this server's event port, and checks whether it may make the
 * call. The rules are in {@link EventRules}.
 */
@TouchesZeppelin("check what interpreter processes call")
public final class EventGuard {

  private static final Logger LOGGER = LoggerFactory.getLogger(EventGuard.class);

  /** Methods of the event service that declare no exception in Thrift. */
  private static final Set<String> UNDECLARED = Set.of("getAllLibraryMetadatas", "getLibrary");

  private final EventConnections connections;
  private final Launches launches;
  private final CallerIdentity identity;
  private final EventRules rules;
  private final Repeats refusals;

  /**
   * @param processes the entries of all processes in the cluster
   * @param mayRun tests whether a user may run a note
   * @param unknownRoles says why the roles of a user are unknown; empty if they are known
   * @param users checks who can run paragraphs in a process
   */
  public EventGuard(
      EventConnections connections,
      Launches launches,
      InterpreterSettingManager settings,
      Supplier<? extends Collection<Row<ProcessEntry>>> processes,
      ProcessRuns runs,
      BiPredicate<String, String> mayRun,
      Function<String, Optional<String>> unknownRoles,
      ProcessUsers users,
      LongSupplier nanoTicker) {
    this.connections = connections;
    this.launches = launches;
    this.identity =
        new CallerIdentity(new LocalSockets(), launches, processes, new Machine(settings));
    this.rules = new EventRules(launches, runs, mayRun, unknownRoles, users);
    this.refusals = new Repeats(nanoTicker);
  }

  /**
   * Identifies the caller of the call that this thread handles, and checks whether it may make it.
   */
  Verdict judge(String method, Object[] arguments, Optional<EventAddress> address)
      throws TException {
    EventCaller caller = connections.caller(false, identity::of);
    Verdict verdict = judge(caller, method, arguments, address);
    if (verdict.refusal().isPresent()) {
      EventCaller now = connections.caller(true, identity::of);
      verdict = now == caller ? verdict : judge(now, method, arguments, address);
    }
    if (verdict.refusal().isEmpty() && arguments[0] instanceof RegisterInfo) {
      launches.registered(
          ((RegisterInfo) arguments[0]).getInterpreterGroupId(), connections.address());
    }
    return verdict;
  }

  /**
   * Checks a call that another server has forwarded. A process that starts on this machine must
   * register here directly, so that no process of another machine can take its place.
   */
  Verdict judgePassedOn(
      EventCaller caller, String method, Object[] arguments, Optional<EventAddress> address) {
    if (arguments[0] instanceof RegisterInfo
        && launchOf((RegisterInfo) arguments[0]).map(Launch::isOnThisHost).orElse(true)) {
      return new Verdict(caller, Optional.of("the group's process starts on this machine"));
    }
    return judge(caller, method, arguments, address);
  }

  /** The launch that a registration names; empty if none is in progress. */
  Optional<Launch> launchOf(RegisterInfo registration) {
    return launches.of(registration.getInterpreterGroupId());
  }

  /** Checks whether an identified caller may make the call. */
  Verdict judge(
      EventCaller caller, String method, Object[] arguments, Optional<EventAddress> address) {
    return new Verdict(caller, rules.refusal(caller, method, arguments, address));
  }

  /** Logs the refusal of a call and returns the error for the process. */
  TException refused(String method, Verdict verdict) {
    String reason = verdict.refusal().orElseThrow();
    refusals
        .admit(method + reason)
        .ifPresent(
            more ->
                LOGGER.warn(
                    "Event call refused method={} caller={} reason=\"{}\"{}",
                    method,
                    verdict.caller(),
                    reason,
                    more));
    String message = "The server refuses " + method + ": " + reason;
    return UNDECLARED.contains(method)
        ? new TApplicationException(TApplicationException.INTERNAL_ERROR, message)
        : new InterpreterRPCException(message);
  }

  /** True when the caller may read the values that the group's process shares. */
  boolean shares(EventCaller caller, String interpreterGroupId) {
    return rules.shares(caller, interpreterGroupId);
  }

  /** The user for whom the caller runs the paragraph. */
  Optional<String> userOf(EventCaller caller, String paragraphId) {
    return rules.userOf(caller, paragraphId);
  }

  /** The caller of a call, and whether the call is refused. Immutable. */
  static final class Verdict {
    private final EventCaller caller;
    private final Optional<String> refusal;

    private Verdict(EventCaller caller, Optional<String> refusal) {
      this.caller = caller;
      this.refusal = refusal;
    }

    EventCaller caller() {
      return caller;
    }

    /** The reason for the refusal; empty when the call is accepted. */
    Optional<String> refusal() {
      return refusal;
    }
  }

  /** This machine, and the processes that Zeppelin launches on it. */
  private static final class Machine implements CallerIdentity.Surroundings {
    private final InterpreterSettingManager settings;

    private Machine(InterpreterSettingManager settings) {
      this.settings = settings;
    }

    @Override
    public boolean isThisHost(InetAddress address) {
      return FormerProcesses.isThisHost(address);
    }

    @Override
    public Set<Long> reporting(String interpreterGroupId) {
      return ProcessIdentity.all(
          interpreterGroupId, settings.getInterpreterEventServer().getPort());
    }

    @Override
    public boolean launchedHere(long pid, boolean impersonates) {
      return ProcessIdentity.launchedHere(pid, impersonates);
    }
  }
}
