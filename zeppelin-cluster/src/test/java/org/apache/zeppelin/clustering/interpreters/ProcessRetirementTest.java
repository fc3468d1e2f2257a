// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.junit.Before;
import org.junit.Test;

/**
 * The process of group {@code old} has a lost manager and port 4000. Group {@code next} has a newer
 * process on the same machine.
 */
public class ProcessRetirementTest {

  private final Metadata metadata = mock(Metadata.class);
  private final MetadataView view = mock(MetadataView.class);

  private final LocalInterpreters local = mock(LocalInterpreters.class);
  private final Effects effects = new Effects(metadata, local, null, null, null);
  private final Entry old = entry("old", 5, 4000);

  private static Entry entry(String group, long epoch, int port) {
    ProcessEntry process = new ProcessEntry();
    process.setInterpreterGroupId(group).setState(ProcessState.RUNNING).setManager("lost");
    process.setManagerSession("session").setHost("host").setPort(port);
    return new Entry("process/" + group, EntryValue.process(process), epoch, epoch, 0);
  }

  @Before
  public void cluster() {

    when(metadata.local()).thenReturn(view);
    when(view.version("process/old")).thenReturn(old.getVersion());
  }

  @Test
  public void processOfALostManagerIsEnded() throws Exception {
    when(view.list("process/")).thenReturn(List.of(old, entry("next", 8, 4001)));
    effects.retire(old);
    verify(local).retire(any());
  }

  @Test
  public void newerProcessOnTheSamePortIsNotEnded() throws Exception {
    when(view.list("process/")).thenReturn(List.of(old, entry("next", 8, 4000)));
    effects.retire(old);
    verify(local, never()).retire(any());
  }

  /** The port may belong to a new process whose address is not committed yet. */
  @Test
  public void processThatAnotherServerHasEndedIsNotEndedAgain() throws Exception {
    when(view.list("process/")).thenReturn(List.of());
    when(view.version("process/old")).thenReturn(0L);

    assertThrows(IOException.class, () -> effects.retire(old));
    verify(local, never()).retire(any());
  }
}
