// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.AddressCheck.Finding;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.junit.Test;

/** Tests whose a process is if it has no manager, cannot report, or is very old. */
public class AddressCheckTest {

  private static final String GROUP = "sh-shared_process";
  private static final Application SEEN = new Application("0", Set.of(), State.RUNNING, "", "", "");

  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private Row<ProcessEntry> entry;

  private void launch(long pid, String launcher) {
    String identity = ClusterIdentity.NEW.completed(42).toString();
    ProcessEntry process = Sample.process(GROUP, "ann", ProcessState.RUNNING, "lost:1");
    process.setHost("192.0.2.1").setPort(7002).setPid(pid).setLauncher(launcher);
    metadata.apply(
        Commands.put(Keys.IDENTITY, EntryValue.lock(new LockEntry(identity, ""))),
        Commands.put(Keys.process(GROUP), EntryValue.process(process)));
    entry = metadata.local().row(Schema.PROCESSES, GROUP).orElseThrow();
  }

  private LaunchMark launchAnApplication() {
    launch(0, null);
    LaunchMark mark = ApplicationRecords.mark(metadata.local(), entry).orElseThrow();
    metadata.apply(
        ApplicationRecords.firstUse(), ApplicationRecords.record(mark, Optional.of(SEEN)));
    return mark;
  }

  private Supplier<Optional<Proof>> proofs() {
    return () -> Proof.fromNow(metadata, () -> Optional.of(InMemoryMetadata.SESSION));
  }

  private Applications applications() {
    return new Applications(metadata, local, proofs(), () -> 0);
  }

  private Finding finding() throws IOException {
    return new AddressCheck(metadata, local, applications(), proofs()).of(entry);
  }

  private Finding findingAfterARestart() throws IOException {
    assertEquals(Finding.OURS, finding());
    metadata.startFrom(metadata.local());
    return finding();
  }

  @Test
  public void anApplicationIsOursOnlyForAWitness() throws IOException {
    launchAnApplication();
    assertEquals(Finding.ANONYMOUS, findingAfterARestart());
  }

  @Test
  public void anApplicationWithoutAManagerMustReachThisServer() throws IOException {
    launchAnApplication();
    assertNeedsACallBackAt(Membership.host(metadata.serverId()));
  }

  @Test
  public void aProcessWithoutAManagerCanReachThisServerAtItsFormerHost() throws IOException {
    launch(4711, "other:1");
    assertNeedsACallBackAt("");
  }

  private void assertNeedsACallBackAt(String host) throws IOException {
    when(local.report(any())).thenReturn(reportWith(""));
    assertEquals(Finding.UNPROVEN, findingAfterARestart());
    when(local.callBack(any(), any())).thenReturn(reportWith(ProcessReport.sign("the original")));
    assertEquals(Finding.UNPROVEN, finding());
    when(local.callBack(any(), eq(host)))
        .thenReturn(reportWith(ProcessReport.sign(InMemoryMetadata.SESSION)));
    assertEquals(Finding.OURS, finding());
  }

  private static Optional<ProcessReport> reportWith(String sign) {
    return Optional.of(new ProcessReport(GROUP, Set.of(4711L), sign));
  }

  @Test
  public void anApplicationOfTheFormerReleaseNeedsAWitnessAfterTheUpgrade() throws IOException {
    metadata = new InMemoryMetadata(OldFormats.SITES);
    launchAnApplication();
    metadata.apply(Commands.raise(OldFormats.LINEAGE, "test"));
    applications().endOrphans(List.of(entry));
    assertEquals(Finding.ANONYMOUS, findingAfterARestart());
  }

  @Test
  public void anOrphanFromBeforeARestartIsReportedUntilItEnds() throws IOException {
    Set<String> tags = Set.copyOf(launchAnApplication().tags());
    ResourceManager yarn = listing(new Application("0", tags, State.QUEUED, "", "", ""));
    metadata.apply(Schema.PROCESSES.remove(GROUP));
    metadata.startFrom(metadata.local());
    Applications applications = applications();
    assertFalse(afterACheck(applications).isSetKillCommands());
    assertEquals(List.of("yarn application -kill 0"), afterACheck(applications).getKillCommands());
    verify(yarn, never()).kill(any(), any());

    when(yarn.remains(any())).thenReturn(List.of());
    assertFalse(afterACheck(applications).isSetKillCommands());
  }

  private static ServerDetails afterACheck(Applications applications) {
    applications.endOrphans(List.of());
    ServerDetails details = new ServerDetails();
    applications.addTo(details);
    return details;
  }

  private ResourceManager listing(Application application) throws IOException {
    ResourceManager manager = mock(ResourceManager.class);
    when(manager.live(any())).thenReturn(List.of(application));
    when(manager.remains(any())).thenReturn(List.of(application));
    when(local.resourceManager()).thenReturn(Optional.of(manager));
    return manager;
  }

  @Test
  public void aProcessThatHangsOverARestartIsGivenUpButNotKilled() throws IOException {
    Set<String> tags = Set.copyOf(launchAnApplication().tags());
    ResourceManager yarn = listing(new Application("0", tags, State.RUNNING, "", "", ""));
    when(local.probe(any())).thenReturn(Probe.Outcome.ANSWERS);
    when(local.report(any())).thenThrow(new IOException("hangs"));
    metadata.startFrom(metadata.local());
    AddressCheck check = new AddressCheck(metadata, local, applications(), proofs());

    new Handles(metadata, local, applications(), check).of(entry).end();

    verify(yarn, never()).kill(any(), any());
    verify(local, never()).retire(any());
  }

  @Test
  public void anEndedPodIsDeletedWithoutAWitness() throws IOException {
    Set<String> tags = Set.copyOf(launchAnApplication().tags());
    Application pod = Application.pod("0", tags, State.ENDED, "default", "");
    ResourceManager pods = listing(pod);
    metadata.startFrom(metadata.local());
    applications().kill(pod, "orphan");
    verify(pods, never()).kill(any(), any());

    when(pods.ended(any())).thenReturn(Optional.of(pod));
    applications().kill(pod, "orphan");
    verify(pods).kill(any(), any());
  }

  @Test
  public void theNameOfTheGroupDoesNotOutweighTheEndOfTheApplication() throws IOException {
    launchAnApplication();
    when(local.report(any())).thenReturn(Optional.of(new ProcessReport(GROUP, Set.of(), "")));
    assertEquals(Finding.OURS, finding());
    ResourceManager yarn = listing(SEEN);
    when(yarn.ended(any())).thenReturn(Optional.of(SEEN));
    assertEquals(Finding.OTHER_LAUNCH, finding());
  }

  @Test
  public void aProcessOfAnotherServerIsOursOnlyForAWitness() throws IOException {
    launch(4711, "other:1");
    assertEquals(Finding.UNPROVEN, findingAfterARestart());
  }

  @Test
  public void aContainerIsKnownByItsAddress() throws IOException {
    launch(0, null);
    assertEquals(Finding.OURS, findingAfterARestart());
  }

  @Test
  public void anApplicationThatHasEndedIsAnotherLaunch() throws IOException {
    launchAnApplication();

    ResourceManager yarn = mock(ResourceManager.class);
    when(yarn.ended(any())).thenReturn(Optional.of(SEEN));
    when(local.resourceManager()).thenReturn(Optional.of(yarn));
    assertEquals(Finding.OTHER_LAUNCH, finding());
  }

  @Test
  public void aWitnessPassesItsKnowledgeOnToLaterSessions() throws IOException {
    launchAnApplication();
    metadata.elect();
    applications().endOrphans(List.of());
    metadata.apply(
        Commands.open("between", InMemoryMetadata.SERVER),
        Commands.open(InMemoryMetadata.SESSION, InMemoryMetadata.SERVER));
    assertEquals(Finding.OURS, finding());
  }

  @Test
  public void aProcessKeepsItsTagWhenItsLifeIsForgotten() throws IOException {
    String tag = launchAnApplication().tag();
    for (int i = 0; i < 1_002; i++) {
      metadata.elect();
    }
    assertEquals(Optional.empty(), metadata.local().lineage().lifeAt(entry.epoch()));
    assertEquals(Set.of(tag), ApplicationRecords.tags(metadata.local()));
    applications().endOrphans(List.of(entry));
    assertEquals(Finding.OURS, finding());
  }
}
