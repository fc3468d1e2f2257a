// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PendingConf;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.SessionConfInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.junit.Before;
import org.junit.Test;

/** Tests {@code %livy.conf}, which sets properties of one session and not of the process. */
public class ConfParagraphsTest {

  private static final PropertyDiff FIVE = new PropertyDiff(Map.of("size", "5"), Set.of());

  private final InterpreterCluster cluster = mock(InterpreterCluster.class);
  private final ProcessDirectory processes = mock(ProcessDirectory.class);
  private final PendingConf pending = mock(PendingConf.class);
  private final ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
  private final InterpreterSetting setting = mock(InterpreterSetting.class);
  private final RemoteInterpreter remote = mock(RemoteInterpreter.class);
  private final SessionConfInterpreter conf =
      new SessionConfInterpreter(new Properties(), "ann", "livy", setting);
  private final ConfParagraphs paragraphs = new ConfParagraphs(cluster);
  private final RunningProcess process = Sample.running("livy", 1, "a:1");

  @Before
  public void aGroupWithOneSession() throws Exception {
    conf.setInterpreterGroup(group);
    when(group.getId()).thenReturn("livy");
    when(group.getInterpreterSetting()).thenReturn(setting);
    when(group.values()).thenReturn(List.of(List.of(remote, conf)));
    when(setting.getId()).thenReturn("livy");
    when(setting.getJavaProperties()).thenReturn(new Properties());
    when(remote.getSessionId()).thenReturn("ann");
    when(remote.getProperties()).thenReturn(new Properties());
    when(cluster.processes()).thenReturn(processes);
    when(cluster.conf()).thenReturn(pending);
    when(cluster.findExisting("livy")).thenReturn(Optional.of(process));
    when(pending.ofSession("livy", "ann")).thenReturn(Optional.of(FIVE));
  }

  @Test
  public void sessionOpenedByAnotherServerIsOpenedHere() throws Exception {
    when(processes.hasSession(process, "ann")).thenReturn(true);
    paragraphs.begins(conf);
    verify(remote).open();
  }

  @Test
  public void propertiesSetOnAnotherServerAreAppliedHere() throws Exception {
    paragraphs.begins(conf);
    verify(remote, never()).open();
    assertEquals("5", conf.getProperties().getProperty("size"));
  }

  @Test
  public void propertiesAreStoredForAllServers() throws Exception {
    Properties changed = new Properties();
    changed.setProperty("size", "5");
    when(remote.getProperties()).thenReturn(changed);
    assertEquals(Optional.empty(), paragraphs.succeeded(conf));
    verify(pending).setForSession("livy", "livy", "ann", FIVE);
    verify(pending, never()).setForGroup(any(), any(), any());
  }

  @Test
  public void aParagraphAfterARestartElsewhereDoesNotBuildOnEarlierValues() throws Exception {
    paragraphs.begins(conf);
    when(pending.ofSession("livy", "ann")).thenReturn(Optional.empty());
    paragraphs.begins(conf);
    assertEquals(Map.of(), conf.getProperties());
  }

  @Test
  public void aSessionGetsOnlyItsSettingAndItsStoredValues() {
    setting.getJavaProperties().setProperty("size", "1");
    Properties properties = new Properties();
    properties.putAll(Map.of("queue", "bob", ".noteId", "N"));
    paragraphs.restoreSession(group, "ann", properties);
    assertEquals(Map.of("size", "5", ".noteId", "N"), properties);

    when(pending.ofSession("livy", "ann")).thenReturn(Optional.empty());
    paragraphs.restoreSession(group, "ann", properties);
    assertEquals(Map.of("size", "1", ".noteId", "N"), properties);
  }

  @Test
  public void otherInterpretersKeepThePropertiesOfTheirProcess() {
    when(group.values()).thenReturn(List.of(List.of(remote)));
    Properties properties = new Properties();
    properties.setProperty("size", "7");
    paragraphs.restoreSession(group, "ann", properties);
    assertEquals(Map.of("size", "7"), properties);
  }
}
