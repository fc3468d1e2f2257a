// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * A process that this server manages, with the sessions that all servers have opened in it. All
 * interpreters are created and closed here, so each one exists once even if several servers request
 * it.
 */
final class ManagedProcess {

  /** How long calls wait for the answer of a server that was asked to take the process over. */
  private static final long HAND_OVER_MILLIS = 1_000;

  private final LocalProcess process;
  private final long closeMillis;

  private final Map<String, Set<String>> classesBySession = new HashMap<>();
  private final Set<String> certain = new HashSet<>();

  /** Interpreters that this server has recorded, but not yet requested from the process. */
  private final Set<String> absent = new HashSet<>();

  /** Sessions that only a warm-up has opened. A next manager treats them as used. */
  private final Set<String> unused = new HashSet<>();

  private final Set<String> closing = new HashSet<>();
  private final Object sessionsLock = new Object();
  private final Supplier<Row<ProcessEntry>> written;
  private boolean offered;
  private boolean answerPending;

  /**
   * Starts with the sessions in the entry. Some of their interpreters may not have been created.
   *
   * @param written returns the entry as this server last wrote it
   * @param closeMillis how long to wait for interpreters that are being closed
   */
  ManagedProcess(
      LocalProcess process,
      Row<ProcessEntry> entry,
      Supplier<Row<ProcessEntry>> written,
      long closeMillis) {
    this.closeMillis = closeMillis;
    this.process = process;
    this.written = written;
    if (entry.value().isSetSessions()) {
      entry
          .value()
          .getSessions()
          .forEach((session, classes) -> classesBySession.put(session, new HashSet<>(classes)));
    }
  }

  /** Stores in the metadata which interpreters are in the process. */
  @FunctionalInterface
  interface Record {
    void write(Map<String, Set<String>> classesBySession)
        throws StaleException, UnavailableException;
  }

  /** Asks another server to become the manager of the process. */
  @FunctionalInterface
  interface HandOver {
    /** The other server may replace only this version of the entry. */
    void offer(long version) throws TException;
  }

  LocalProcess process() {
    return process;
  }

  private String interpreterGroupId() {
    return written.get().value().getInterpreterGroupId();
  }

  /**
   * Creates the interpreter unless the session already has it.
   *
   * @param record called before the interpreter is created
   */
  void createInterpreter(InterpreterParam param, Record record)
      throws StaleException, UnavailableException {
    String session = param.getSessionId();
    String className = param.getClassName();
    synchronized (sessionsLock) {
      awaitTurn(session);
      withdrawOffer(record);
      if (!WarmUps.isMarked(param)) {
        unused.remove(session);
      } else if (!classesBySession.containsKey(session)) {
        unused.add(session);
      }
      if (certain.contains(name(session, className))) {
        return;
      }
      if (!recorded(session, className)) {
        recordSession(param, record);
      }
      if (absent.remove(name(session, className)) || !process.hasInterpreter(session, className)) {
        process.createInterpreter(session, className, param.getUserName(), param.getProperties());
      }
      certain.add(name(session, className));
    }
  }

  /** Also records the classes that the caller creates next. The caller must hold the lock. */
  private void recordSession(InterpreterParam param, Record record)
      throws StaleException, UnavailableException {
    String session = param.getSessionId();
    Set<String> added = new HashSet<>(Set.of(param.getClassName()));
    if (param.isSetSessionClasses()) {
      added.addAll(param.getSessionClasses());
    }
    added.removeIf(className -> recorded(session, className));
    Map<String, Set<String>> with = sessions();
    with.computeIfAbsent(session, id -> new HashSet<>()).addAll(added);
    record.write(with);
    classesBySession.computeIfAbsent(session, id -> new HashSet<>()).addAll(added);
    added.forEach(className -> absent.add(name(session, className)));
  }

  /**
   * Offers the process to another server. Interpreters can be created and closed meanwhile. This
   * withdraws the offer, because it changes the entry.
   *
   * @param record called before the offer, so that the version of the entry is certain
   */
  void handOver(Record record, HandOver step) throws TException {
    long version;
    synchronized (sessionsLock) {
      record.write(sessions());
      version = written.get().version();
      offered = true;
      answerPending = true;
    }
    try {
      step.offer(version);
    } finally {
      synchronized (sessionsLock) {
        answerPending = false;
        sessionsLock.notifyAll();
      }
    }
  }

  /**
   * Ensures that no other server has taken the process or can still take it. The caller must hold
   * the lock.
   */
  private void withdrawOffer(Record record) throws UnavailableException {
    if (!offered) {
      return;
    }
    try {
      record.write(sessions());
    } catch (StaleException e) {
      throw new UnavailableException(
          "the process of " + interpreterGroupId() + " has been handed over to another server");
    }
    offered = false;
    answerPending = false;
  }

  private static String name(String session, String className) {
    return session + "/" + className;
  }

  private boolean recorded(String session, String className) {
    return classesBySession.getOrDefault(session, Set.of()).contains(className);
  }

  private Map<String, Set<String>> sessions() {
    Map<String, Set<String>> copy = new HashMap<>();
    classesBySession.forEach((session, classes) -> copy.put(session, new HashSet<>(classes)));
    return copy;
  }

  /**
   * Closes the interpreters of the session. Returns true if no used session is left.
   *
   * @param cancelRuns called first: a closed interpreter cannot cancel its runs. May take long.
   *     Other sessions can be opened and closed meanwhile, but not this one
   * @param record called after they are closed, unless this was the last session
   */
  boolean closeSession(String sessionId, Runnable cancelRuns, Record record)
      throws StaleException, UnavailableException {
    return closeSession(sessionId, cancelRuns, record, false);
  }

  /** The same, but the last session stays known, for a stop that can be vetoed. */
  boolean closeUnlessLast(String sessionId, Runnable cancelRuns, Record record)
      throws StaleException, UnavailableException {
    return closeSession(sessionId, cancelRuns, record, true);
  }

  private boolean closeSession(
      String sessionId, Runnable cancelRuns, Record record, boolean keepsLast)
      throws StaleException, UnavailableException {
    synchronized (sessionsLock) {
      awaitTurn(sessionId);
      withdrawOffer(record);
      closing.add(sessionId);
    }
    try {
      cancelRuns.run();
      return close(sessionId, record, keepsLast);
    } finally {
      synchronized (sessionsLock) {
        closing.remove(sessionId);
        sessionsLock.notifyAll();
      }
    }
  }

  /**
   * Waits while another thread closes the session, and briefly while the process is offered to
   * another server, which usually takes it at once. The caller must hold the lock.
   */
  private void awaitTurn(String sessionId) throws UnavailableException {
    try {
      if (answerPending) {
        sessionsLock.wait(HAND_OVER_MILLIS);
      }
      while (closing.contains(sessionId)) {
        sessionsLock.wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "interrupted while session " + sessionId + " of " + interpreterGroupId() + " is in use");
    }
  }

  private boolean close(String sessionId, Record record, boolean keepsLast)
      throws StaleException, UnavailableException {
    synchronized (sessionsLock) {
      withdrawOffer(record);
      boolean last =
          classesBySession.keySet().stream()
              .allMatch(id -> id.equals(sessionId) || unused.contains(id));
      Set<String> classes = last && keepsLast ? null : classesBySession.remove(sessionId);
      // The interpreters of the last session are closed when the process stops.
      if (classes != null && (!last || process.existing())) {
        classes.forEach(className -> certain.remove(name(sessionId, className)));
        classes.forEach(className -> absent.remove(name(sessionId, className)));
        closeInTime(() -> {}, Map.of(sessionId, classes));
        if (!last) {
          record.write(sessions());
        }
      }
      return last;
    }
  }

  /**
   * Closes the interpreters of all sessions, during a stop. Reads them from the entry, because a
   * call to a process that hangs may hold the lock of the sessions.
   *
   * @param cancelRuns called first
   * @throws IllegalStateException if an interpreter has failed, or was not closed in time
   */
  void closeSessions(Runnable cancelRuns) {
    ProcessEntry now = written.get().value();
    closeInTime(cancelRuns, now.isSetSessions() ? now.getSessions() : Map.of());
  }

  /**
   * Calls the process on another thread, because the calls have no timeout. Ignores interrupts: a
   * server that stops interrupts its threads.
   */
  private void closeInTime(Runnable first, Map<String, Set<String>> sessions) {
    List<Runnable> steps = new ArrayList<>(List.of(first));
    sessions.forEach(
        (session, classes) ->
            classes.forEach(name -> steps.add(() -> process.closeInterpreter(session, name))));
    CompletableFuture<Optional<RuntimeException>> failure = new CompletableFuture<>();
    DaemonThreads.start("cluster-interpreter-close", () -> runAll(steps, failure));
    try {
      Optional<RuntimeException> failed =
          failure.orTimeout(closeMillis, TimeUnit.MILLISECONDS).join();
      if (failed.isPresent()) {
        throw new IllegalStateException(failed.get().getMessage(), failed.get());
      }
    } catch (CompletionException e) {
      throw new IllegalStateException(
          "the interpreters of "
              + interpreterGroupId()
              + " were not closed within "
              + closeMillis
              + " ms ("
              + Settings.INTERPRETER_CLOSE_TIMEOUT_MS
              + ")",
          e);
    }
  }

  /** Continues after a failure, but not after the timeout: the sessions may be in use again. */
  private static void runAll(
      List<Runnable> steps, CompletableFuture<Optional<RuntimeException>> failure) {
    Optional<RuntimeException> last = Optional.empty();
    for (Runnable step : steps) {
      if (failure.isDone()) {
        return;
      }
      try {
        step.run();
      } catch (RuntimeException e) {
        last = Optional.of(e);
      }
    }
    failure.complete(last);
  }
}
