// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Kind;
import org.apache.zeppelin.clustering.interpreters.life.Effect.Outcome;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife.Phase;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.junit.Before;
import org.junit.Test;

/** The effects of single stories at server "me". {@code ClaimSimulation} mixes them at random. */
public class ProcessLifeTest {
  private static final String KEY = Keys.process("group");
  private static final long GRACE = 120_000;

  private final Deque<Effect<String>> effects = new ArrayDeque<>();
  private final Map<Kind, Outcome> outcomes = new EnumMap<>(Kind.class);
  private boolean expendable;
  private final Lives<String> lives =
      new Lives<>(GRACE, (view, entry) -> expendable, effects::add, life -> {});
  private final AppliedLog log = new AppliedLog();
  private Optional<String> session = Optional.of("mine");
  private boolean pid = true;
  private long nowMillis;
  private ProcessRef ref;
  private String recorded;

  @Before
  public void cluster() {
    log.commit(Commands.raise(Format.UNDERSTOOD, "test"));
    log.commit(Commands.open("mine", "me"));
    log.commit(Commands.open("theirs", "other"));
    ofLostManager();
  }

  private void ofLostManager() {
    ProcessEntry process =
        new ProcessEntry("group", "s", "s", "ann", "note", ProcessState.RUNNING, "lost", "ended");
    put(process.setHost("10.0.0.3").setPort(4000).setLauncher("host3:6000"));
    ref = new ProcessRef("group", log.state().index());
  }

  private void put(ProcessEntry process) {
    log.commit(Commands.put(KEY, EntryValue.process(process)));
  }

  private ProcessEntry stored() {
    return log.state().get(KEY).orElseThrow().getValue().getProcess();
  }

  private Situation now() {
    return new Situation("me", session, log.state(), nowMillis);
  }

  private <R> R ask(Function<ProcessLife<String>, R> event) {
    return lives.ask(ref, now(), event);
  }

  private String after(Consumer<ProcessLife<String>> event) {
    lives.tell(ref, now(), event);
    return execute();
  }

  private String tick(long millis) {
    nowMillis += millis;
    lives.tick(now(), true);
    return execute();
  }

  /** Executes all effects, and returns their names. */
  private String execute() {
    List<String> names = new ArrayList<>();
    while (!effects.isEmpty()) {
      Effect<String> effect = effects.remove();
      names.add(effect.kind.name());
      assertTrue(names.toString(), names.size() < 20);
      Outcome outcome = outcomes.getOrDefault(effect.kind, Outcome.DONE);
      if (outcome == Outcome.DONE) {
        if (effect.kind == Kind.WRITE) {
          log.commit(Schema.PROCESSES.set("group", effect.entry.version(), effect.next));
        } else if (effect.kind == Kind.DELETE) {
          log.commit(Commands.casDelete(KEY, effect.entry.version()));
          recorded = effect.reason;
        } else if (effect.kind == Kind.TAKE_OVER) {
          lives.tell(ref, now(), life -> life.connected(effect, "connection", pid));
        }
      }
      lives.tell(ref, now(), life -> life.finished(effect, outcome, null));
    }
    return String.join(" ", names);
  }

  private void serve() {
    assertEquals("WRITE TAKE_OVER", tick(0));
    assertEquals(Optional.empty(), ask(ProcessLife::refusal));
  }

  private void silence() {
    outcomes.put(Kind.TAKE_OVER, Outcome.UNKNOWN);
    assertEquals("WRITE TAKE_OVER WRITE", tick(0));
    assertTrue(stored().isSilent());
  }

  private void assertUnavailable() {
    assertEquals(UnavailableException.class, ask(ProcessLife::refusal).orElseThrow().getClass());
  }

  @Test
  public void eachStopRecordsItsReason() {
    for (StopCause cause :
        List.of(
            StopCause.RESTART,
            StopCause.SETTING_CHANGED,
            StopCause.ADMINISTRATOR,
            StopCause.SHUTDOWN,
            StopCause.DRAIN_LIMIT)) {
      serve();
      assertEquals(
          "WRITE CLOSE KILL FORGET DELETE DISCONNECT", after(life -> life.stop(cause, "x")));
      assertEquals(cause.reason("x"), recorded);
      assertEquals(StaleException.class, ask(ProcessLife::refusal).orElseThrow().getClass());
      ofLostManager();
    }
  }

  @Test
  public void aProcessThatHasReportedItsEndWasNotRestarted() {
    serve();
    assertEquals("", after(ProcessLife::exits));
    after(life -> life.stop(StopCause.RESTART, ""));
    assertEquals("it exited or was killed; its log file is on host3", recorded);
  }

  @Test
  public void theReasonOfAKillWinsOverTheExit() {
    serve();
    ask(life -> life.stop(StopCause.LOST, "it used 3 GiB"));
    assertEquals("WRITE FORGET DELETE DISCONNECT", after(life -> life.probed(Outcome.REFUSED)));
    assertEquals("it used 3 GiB", recorded);
  }

  @Test
  public void aRunNeedsNoEffectAndVetoesAStopAsUnused() {
    serve();
    assertEquals("", after(life -> life.use(1)));
    assertFalse(ask(life -> life.stopIfUnused(StopCause.IDLE, "", 0)).join());
    CompletableFuture<Boolean> stops = ask(life -> life.stopIfUnused(StopCause.IDLE, "", 1));
    assertEquals("HOLD RESUME", after(life -> life.use(1)));
    assertFalse(stops.join());

    stops = ask(life -> life.stopIfUnused(StopCause.IDLE, "", 2));
    assertEquals("HOLD DIVERT WRITE CLOSE KILL FORGET DELETE DISCONNECT", execute());
    assertTrue(stops.join());
  }

  @Test
  public void aDrainWaitsForAPauseBetweenRuns() {
    serve();
    tick(GRACE);
    ask(life -> life.use(1));
    tick(ProcessLife.QUIET_MILLIS - 1);
    assertEquals("", after(life -> life.stopIfUnused(StopCause.DRAIN, "me", 1)));
    tick(1);
    after(life -> life.stopIfUnused(StopCause.DRAIN, "me", 1));
    assertEquals("server me was drained", recorded);
  }

  @Test
  public void aSilentProcessThatNobodyNeedsIsKeptBeyondTheGraceTime() {
    silence();
    assertUnavailable();
    assertEquals("TAKE_OVER", tick(100 * GRACE));
    outcomes.clear();
    after(ProcessLife::needed);
    assertEquals("TAKE_OVER WRITE", tick(1));
    assertFalse(stored().isSilent());
    assertEquals(Optional.empty(), ask(ProcessLife::refusal));
  }

  @Test
  public void aRunGivesASilentProcessUpOnlyAfterTheGraceTime() {
    silence();
    tick(GRACE - 1);
    after(ProcessLife::needed);
    assertEquals("TAKE_OVER", tick(1));
    after(ProcessLife::needed);
    assertEquals("TAKE_OVER WRITE RETIRE FORGET DELETE", tick(0));
    assertEquals("the process on host3 did not answer for 2 min", recorded);
  }

  @Test
  public void aRestartOrARefusedConnectionEndsTheWait() {
    silence();
    assertEquals("WRITE RETIRE FORGET DELETE", after(life -> life.stop(StopCause.RESTART, "")));
    ofLostManager();
    silence();
    outcomes.put(Kind.TAKE_OVER, Outcome.REFUSED);
    assertEquals("TAKE_OVER WRITE FORGET DELETE", tick(1));
  }

  @Test
  public void aProcessWithoutVariablesGetsNoGraceTime() {
    expendable = true;
    outcomes.put(Kind.TAKE_OVER, Outcome.UNKNOWN);
    assertEquals("WRITE TAKE_OVER WRITE RETIRE FORGET DELETE", tick(0));
  }

  @Test
  public void missedProbesCountOnlyWhileThisServerHasItsLease() {
    pid = false;
    serve();
    outcomes.put(Kind.PROBE, Outcome.UNKNOWN);
    assertEquals("PROBE", tick(1));
    assertUnavailable();
    session = Optional.empty();
    tick(GRACE);
    session = Optional.of("mine");
    assertEquals("PROBE", tick(ProcessLife.SUSPECT_MILLIS - 1));
    assertEquals("PROBE WRITE", tick(1));
    outcomes.clear();
    assertEquals("PROBE WRITE", tick(1));
    assertEquals(Phase.SERVING, ask(ProcessLife::phase));
  }

  @Test
  public void aShutdownNeedsNoMajorityButLeavesASilentProcess() {
    silence();
    assertEquals("", after(life -> life.stop(StopCause.SHUTDOWN, "me")));
    outcomes.clear();
    tick(1);
    outcomes.put(Kind.WRITE, Outcome.UNKNOWN);
    ask(life -> life.stop(StopCause.SHUTDOWN, "me"));
    CompletableFuture<Phase> ended = ask(ProcessLife::settled);
    assertEquals("WRITE CLOSE KILL FORGET", execute());
    assertEquals(Phase.STOPPING, ended.getNow(null));
  }

  @Test
  public void aServerWithoutASessionEndsAReplacedProcessAtOnce() {
    serve();
    session = Optional.empty();
    log.commit(Commands.delete(KEY));
    assertEquals("KILL FORGET DISCONNECT", tick(1));
  }

  @Test
  public void aTakeoverThatTimesOutIsSettledByTheEntry() {
    outcomes.put(Kind.WRITE, Outcome.UNKNOWN);
    assertEquals("WRITE", tick(0));
    assertUnavailable();
    assertEquals("WRITE", tick(GRACE));
    put(stored().deepCopy().setManager("me").setManagerSession("mine"));
    assertEquals("TAKE_OVER", tick(1));
    put(stored().deepCopy().setManager("other").setManagerSession("theirs"));
    assertEquals("", tick(1));
    assertUnavailable();
  }

  @Test
  public void onlyTheLeaderTakesOverWithoutARequest() {
    lives.tick(now(), false);
    assertEquals("", execute());
    assertEquals("WRITE TAKE_OVER", after(ProcessLife::takeOver));
  }

  /** Its manager may only have paused. */
  @Test
  public void anExistingProcessIsRetiredOnlyOnRequest() {
    put(stored().deepCopy().setExisting(true));
    assertEquals("", tick(0));
    assertEquals("WRITE WRITE RETIRE FORGET DELETE", after(ProcessLife::takeOver));
  }

  @Test
  public void aProcessThatIsOlderThanItsSettingDoesNotServe() {
    log.commit(Commands.put(Keys.setting("s"), EntryValue.setting(new SettingEntry())));
    assertEquals("WRITE TAKE_OVER WRITE CLOSE KILL FORGET DELETE DISCONNECT", tick(0));
  }
}
