// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.probe.Probe;
import org.junit.Before;
import org.junit.Test;

/**
 * The process of group {@code old} has a lost manager and port 4000. Group {@code next} has a newer
 * process on the same machine.
 */
public class ProcessRetirementTest {

  private final AppliedLog log = new AppliedLog();

  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final AddressCheck check = mock(AddressCheck.class);
  private final Effects effects =
      new Effects(
          log.metadata(), local, new Handles(log.metadata(), local, null, check), null, null, null);
  private final Row<ProcessEntry> old = put("old", 4000);

  private Row<ProcessEntry> put(String group, int port) {
    ProcessEntry process = Sample.process(group, "ann", ProcessState.RUNNING, "lost");
    log.put("process/" + group, EntryValue.process(process.setHost("host").setPort(port)));
    return log.state().row(Schema.PROCESSES, group).orElseThrow();
  }

  @Before
  public void theProcessAnswers() throws Exception {
    when(local.probe(any())).thenReturn(Probe.Outcome.ANSWERS);
    when(check.of(any())).thenReturn(AddressCheck.Finding.OURS);
  }

  /** The next connection can succeed. */
  @Test
  public void anAddressThatWasNotAskedGetsNoShutdown() throws Exception {
    when(local.probe(any())).thenReturn(Probe.Outcome.SILENT);
    effects.retire(old);
    verify(local, never()).retire(any());
  }

  @Test
  public void processOfALostManagerIsEnded() throws Exception {
    put("next", 4001);
    effects.retire(old);
    verify(local).retire(any());
  }

  @Test
  public void newerProcessOnTheSamePortIsNotEnded() throws Exception {
    put("next", 4000);
    effects.retire(old);
    verify(local, never()).retire(any());
  }

  /** The port may belong to a new process whose address is not committed yet. */
  @Test
  public void processThatAnotherServerHasEndedIsNotEndedAgain() throws Exception {
    log.remove("process/old");

    assertThrows(IOException.class, () -> effects.retire(old));
    verify(local, never()).retire(any());
  }
}
