// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/**
 * Tests claims that time out at the server {@code me} and are applied later. The replicated state
 * is the real one.
 */
public class TimedOutCommitsTest {

  private static final String GROUP = "sample-shared_process";
  private static final String KEY = Keys.process(GROUP);
  private static final GroupRequest REQUEST = Sample.request(GROUP, "user", "note");

  private final AppliedLog log = new AppliedLog();
  private final Metadata metadata = log.metadata();
  private final Servers servers =
      when(mock(Servers.class).operations()).thenReturn(new Operations(() -> 0)).getMock();
  private final LocalInterpreters local = mock(LocalInterpreters.class);

  private final ServerChoice choice = mock(ServerChoice.class);
  private final Peers peers = mock(Peers.class);
  private final ProcessStarts starts =
      new ProcessStarts(
          metadata,
          servers,
          peers,
          null,
          new PendingConf(metadata, servers),
          choice,
          TestConfig.PROCESSES,
          "test",
          local,
          (key, commands) -> commit(commands));
  private final List<List<Command>> timedOut = new ArrayList<>();
  private boolean silent;

  @Before
  public void cluster() throws Exception {
    when(servers.id()).thenReturn("me");
    when(servers.requireSession()).thenReturn("mine");
    when(servers.session()).thenReturn(Optional.of("mine"));
    doAnswer(call -> commit(call.getArgument(0))).when(metadata).commit(any());

    log.commit(Commands.open("mine", "me"), Commands.open("theirs", "other"));
  }

  private CompletableFuture<Result> commit(List<Command> commands) {
    if (silent) {
      timedOut.add(commands);
      return CompletableFuture.failedFuture(
          new MetadataUnavailableException("no answer", List.of(), null));
    }
    return CompletableFuture.completedFuture(log.apply(commands));
  }

  /** Ends the time in which commits time out, and applies those that have. */
  private void applyTimedOut() {
    silent = false;
    timedOut.forEach(log::apply);
  }

  @Test
  public void claimIsDeletedIfItsCommitTimedOutAndWasApplied() {
    silent = true;
    assertThrows(
        MetadataUnavailableException.class, () -> starts.claim(REQUEST, "mine", reason -> {}));
    applyTimedOut();
    assertTrue(log.state().get(KEY).isPresent());
    starts.deleteUnusedClaims();
    assertEquals(Optional.empty(), log.state().get(KEY));
  }

  @Test
  public void claimInUseIsNotDeleted() {
    // Checks after the claim is applied, and before the start has the result.
    doAnswer(
            call -> {
              log.apply(call.getArgument(0));
              doAnswer(next -> commit(next.getArgument(0))).when(metadata).commit(any());
              starts.deleteUnusedClaims();
              return CompletableFuture.failedFuture(
                  new MetadataUnavailableException("no answer", List.of(), null));
            })
        .when(metadata)
        .commit(any());
    assertThrows(
        MetadataUnavailableException.class, () -> starts.claim(REQUEST, "mine", reason -> {}));
    assertTrue(log.state().get(KEY).isPresent());

    starts.deleteUnusedClaims();
    assertEquals(Optional.empty(), log.state().get(KEY));
  }

  @Test
  public void claimOfAnotherServerIsNotDeleted() {
    log.apply(ProcessCommands.claim(REQUEST, "other", "theirs"));
    starts.deleteUnusedClaims();
    assertTrue(log.state().get(KEY).isPresent());
  }

  /**
   * A start counts only earlier claims for the limit of its user, so each claim needs a decision.
   */
  @Test
  public void eachClaimOfAStartGetsItsOwnDecisionBeforeALaunch() throws Exception {
    List<Long> decided = new ArrayList<>();
    List<Long> launched = new ArrayList<>();
    when(choice.next(any(), any(), any(), any()))
        .thenAnswer(
            call -> {
              decided.add(log.state().get(KEY).orElseThrow().getEpoch());
              return Optional.of("server" + decided.size()).filter(any -> decided.size() < 4);
            });
    when(local.upToDate(any(), anyLong())).thenAnswer(call -> launched.add(call.getArgument(1)));
    when(peers.entry(any())).thenThrow(new UnavailableException("is off"));

    assertThrows(LaunchException.class, () -> starts.claim(REQUEST, "mine", reason -> {}));

    assertEquals(3, Set.copyOf(launched).size());
    assertEquals(launched, decided.subList(0, 3));
    assertEquals(Optional.empty(), log.state().get(KEY));
  }
}
