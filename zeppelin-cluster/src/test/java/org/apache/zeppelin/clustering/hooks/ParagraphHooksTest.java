// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.Properties;
import java.util.Set;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.ExecutionContext;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;

/** Runs Zeppelin's paragraphs with the hooks. */
public class ParagraphHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  private final Cluster cluster = mock(Cluster.class, RETURNS_DEEP_STUBS);
  private final Interpreter interpreter = mock(Interpreter.class);

  @Before
  public void weave() throws Exception {
    hooks.weave(Paragraph.class);
    hooks.call(cluster);
  }

  private Paragraph paragraph() throws Exception {
    InterpreterSetting setting = mock(InterpreterSetting.class);
    when(setting.getStatus()).thenReturn(InterpreterSetting.Status.READY);
    when(setting.isUserAuthorized(any())).thenReturn(true);
    ManagedInterpreterGroup group = mock(ManagedInterpreterGroup.class);
    when(group.getInterpreterSetting()).thenReturn(setting);
    when(group.getAngularObjectRegistry()).thenReturn(new AngularObjectRegistry("group", null));
    when(interpreter.getInterpreterGroup()).thenReturn(group);
    when(interpreter.getFormType()).thenReturn(Interpreter.FormType.SIMPLE);
    when(interpreter.getProperty(any(), any())).thenReturn("false");
    when(interpreter.getProperties()).thenReturn(new Properties());
    Note note = mock(Note.class, RETURNS_DEEP_STUBS);
    when(note.getExecutionContext()).thenReturn(new ExecutionContext());
    when(note.getInterpreterFactory().getInterpreter(any(), any())).thenReturn(interpreter);
    Paragraph paragraph = new Paragraph("paragraph", note, null);
    paragraph.setAuthenticationInfo(new AuthenticationInfo("ann"));
    paragraph.setText("%sample echo");
    return paragraph;
  }

  @Test
  public void theModuleFillsInVariablesBeforeZeppelin() throws Exception {
    when(cluster.runs().fillIn(any(), any(), any())).thenReturn("echo A");

    Paragraph paragraph = paragraph();
    paragraph.setText("%sample echo ${id}");

    paragraph.run();

    verify(cluster.runs()).fillIn(paragraph, "echo ${id}", Set.of("id"));
    verify(interpreter).interpret(eq("echo A"), any());
  }

  @Test
  public void theModuleQueuesAParagraph() throws Exception {
    Paragraph paragraph = paragraph();
    when(cluster.runs().execute(paragraph, "session", true)).thenReturn(true);

    assertTrue(paragraph.execute("session", true));
    assertEquals(Job.Status.READY, paragraph.getStatus());
  }

  @Test
  public void aPersonalCopyWithAJobKeepsItsStatus() throws Exception {
    Paragraph paragraph = paragraph();
    Paragraph own = paragraph.cloneParagraphForUser("ann");
    when(cluster.notes().keepsUserStatus(paragraph)).thenReturn(true, false);

    paragraph.setStatusToUserParagraph(Job.Status.ERROR);
    assertEquals(Job.Status.READY, own.getStatus());
    paragraph.setStatusToUserParagraph(Job.Status.ERROR);
    assertEquals(Job.Status.ERROR, own.getStatus());
  }
}
