// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.interpreters.placement.Shortage;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.SampleRows;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Test;
import org.mockito.MockedStatic;

/** What a start that waits for memory does to a warm process. */
public class EvictionsTest {

  @Test
  public void aWarmProcessIsStoppedOnlyWhenItsWorkHasEnded() throws Exception {
    ProcessEntry process =
        new ProcessEntry("warm", "s", "s", "bob", "", ProcessState.RUNNING, "a", "session");
    process.setHost("localhost");
    Row<ProcessEntry> entry = SampleRows.process(process, 1);
    MetadataView view = mock(MetadataView.class);
    when(view.rows(Schema.PROCESSES)).thenReturn(List.of(entry));
    Metadata metadata = mock(Metadata.class);
    when(metadata.local()).thenReturn(view);
    Servers servers = mock(Servers.class, RETURNS_DEEP_STUBS);
    when(servers.id()).thenReturn("a");
    when(servers.loads().getServers()).thenReturn(List.of());
    IdleProcesses here = mock(IdleProcesses.class);
    Config settings =
        Config.DEFAULTS.with(Settings.IDLE_WARM_TIMEOUT_MS, 0).with(Settings.IDLE_NOTICE_MS, 0);
    Evictions evictions =
        new Evictions(metadata, servers, null, here, mock(LocalIdle.class), settings, 1);
    GroupRequest start = mock(GroupRequest.class);

    try (MockedStatic<WarmProcesses> marks = mockStatic(WarmProcesses.class)) {
      marks.when(() -> WarmProcesses.isUnused(view, entry)).thenReturn(true);
      when(here.warmWorks(process)).thenReturn(true, false);

      evictions.make(start, Map.of("a", Shortage.MEMORY));
      verify(here, never()).evictProcess(any());

      evictions.make(start, Map.of("a", Shortage.MEMORY));
      verify(here).evictProcess(RunningProcess.of(entry).ref());
    }
  }
}
