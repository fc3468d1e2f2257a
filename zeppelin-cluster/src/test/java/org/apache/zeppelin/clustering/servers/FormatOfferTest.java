// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.LeaderDuties;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.junit.After;
import org.junit.Test;
import org.mockito.Mockito;

/** Two members whose metadata has format 1. Server a:1 leads. */
public class FormatOfferTest {

  private final FakeCluster cluster = new FakeCluster("a:1", "b:1");
  private final LeaderSessions leader =
      new LeaderSessions(LeaderSessionsTest.SLOW, (host, port) -> Probe.Outcome.SILENT);
  private final Metadata second = cluster.join("b:1", Mockito.mock(LeaderDuties.class));

  @After
  public void stop() {
    leader.close();
    cluster.close();
  }

  private Metadata lead() {
    Metadata first = cluster.join("a:1", leader);
    cluster.elect("a:1");
    leader.start(first);
    return first;
  }

  /** Offers at most twice. */
  private static Optional<String> offer(Metadata server, int format) throws InterruptedException {
    AtomicInteger rounds = new AtomicInteger();
    return new FormatOffer(server, format, "next")
        .await(() -> rounds.incrementAndGet() < 3, told -> {});
  }

  @Test
  public void theFormatIsRaisedToWhatAllSupportWhenAllHaveOffered() throws Exception {
    assertEquals(Optional.empty(), offer(lead(), Format.UNDERSTOOD));
    assertEquals(OldFormats.UNNAMED, cluster.view().format());

    assertEquals(Optional.empty(), offer(second, Format.SAFE_DEFAULTS));
    assertEquals(Format.SAFE_DEFAULTS, cluster.view().format().number());
    assertEquals("next", cluster.view().format().release());
  }

  @Test
  public void aLeaderIsRefusedBesideAFollowerOfAnEarlierRelease() throws Exception {
    Metadata first = lead();
    openSessionOfRelease040("b:1");
    assertEquals("a session alone", Optional.empty(), offer(first, Format.UNDERSTOOD));
    Heartbeat heartbeat =
        new Heartbeat("b:1", "s", new Load(1, 2, 3, 4), 1)
            .setFormat(OldFormats.SITES)
            .setProcesses(List.of());
    leader.answer(LeaderMessages.HEARTBEAT, LeaderMessages.write(heartbeat));
    assertTrue(
        offer(first, Format.UNDERSTOOD).orElseThrow().contains("Stop all servers, upgrade all"));
    assertEquals(OldFormats.SITES, cluster.view().format().number());
  }

  private void openSessionOfRelease040(String server) {
    cluster.apply(List.of(Commands.raise(OldFormats.SITES, "0.4.0"), Commands.open("s", server)));
  }

  @Test
  public void olderDataAreRaisedAfterACrashOfAllServers() throws Exception {
    openSessionOfRelease040("a:1");
    assertEquals(Optional.empty(), offer(lead(), OldFormats.LAST_SHARED));
    assertEquals(Optional.empty(), offer(second, OldFormats.LAST_SHARED));
    assertEquals(OldFormats.LAST_SHARED, cluster.view().format().number());
  }

  @Test
  public void theDataOfRelease050AreRaisedBeforeAnySession() throws Exception {
    cluster.apply(List.of(Commands.raise(OldFormats.LINEAGE + 1, "0.5.0")));
    assertEquals(Optional.empty(), offer(lead(), Format.UNDERSTOOD));
    assertEquals(Optional.empty(), offer(second, Format.UNDERSTOOD));
    assertEquals(Format.UNDERSTOOD, cluster.view().format().number());
  }

  @Test
  public void noNewClusterIsFormedWithRelease040() throws Exception {
    Metadata first = lead();
    leader.answer(
        LeaderMessages.FORMAT_OFFER, (OldFormats.SITES + " b:1").getBytes(StandardCharsets.UTF_8));
    assertTrue(offer(first, Format.UNDERSTOOD).orElseThrow().contains("Stop all servers"));
    assertEquals(0, cluster.commits());
  }

  @Test
  public void aNewMemberLeavesTheFormatOfTheReleaseBefore() throws Exception {
    lead();
    cluster.apply(List.of(Commands.raise(Format.SAFE_DEFAULTS, "0.6.0")));

    assertEquals(Optional.empty(), offer(second, Format.UNDERSTOOD));
    assertEquals(Format.SAFE_DEFAULTS, cluster.view().format().number());
  }
}
