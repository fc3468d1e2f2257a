// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ClientSessionEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.junit.Test;

public class SessionJsonTest {

  private static final String ID = "sample_1";

  private static SessionJson json(boolean ran, ProcessState process) {
    MetadataView view = mock(MetadataView.class);
    Optional<ProcessEntry> entry =
        Optional.ofNullable(process)
            .map(state -> new ProcessEntry().setState(state).setWebUrl("http://host:4040"));
    when(view.value(Schema.PROCESSES, ID)).thenReturn(entry);
    when(view.has(Schema.PROCESSES, ID)).thenReturn(entry.isPresent());
    return SessionJson.of(ID, new ClientSessionEntry("2ABC", "sample").setRan(ran), view);
  }

  @Test
  public void theStateOfASessionFollowsItsProcess() {
    assertEquals("READY", json(false, null).state);
    assertEquals("READY", json(false, ProcessState.STARTING).state);
    assertEquals("RUNNING", json(false, ProcessState.RUNNING).state);
    assertEquals("http://host:4040", json(true, ProcessState.RUNNING).weburl);
    assertEquals("STOPPED", json(true, null).state);
    // A statement after the end of the process starts another one.
    assertEquals("READY", json(true, ProcessState.STARTING).state);
  }
}
