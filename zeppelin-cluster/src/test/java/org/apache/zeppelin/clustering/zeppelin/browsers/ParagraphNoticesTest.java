// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Collectors;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResult.Code;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Test;

/** Where a notice about a process appears. */
public class ParagraphNoticesTest {

  private final Subscriptions subscriptions = mock(Subscriptions.class);
  private final Queue<String> untold = new ArrayDeque<>(List.of("<b>new"));

  private List<String> result(Code code) {
    Paragraph paragraph = mock(Paragraph.class, RETURNS_DEEP_STUBS);
    when(paragraph.getNote().getId()).thenReturn("note");
    when(paragraph.getAuthenticationInfo().getUser()).thenReturn("ann");
    InterpreterResult result = new InterpreterResult(code, "6516");
    new ParagraphNotices(subscriptions)
        .tell(paragraph, result, () -> Optional.ofNullable(untold.poll()));
    return result.message().stream()
        .map(InterpreterResultMessage::getData)
        .collect(Collectors.toList());
  }

  @Test
  public void withoutAPageItWaitsForAnError() {
    for (Code code : List.of(Code.SUCCESS, Code.INCOMPLETE, Code.KEEP_PREVIOUS_RESULT)) {
      assertEquals(List.of("6516"), result(code));
    }
    assertEquals(List.of("6516", "<b>new"), result(Code.ERROR));
  }

  @Test
  public void afterASuccessThePageShowsItAsText() throws Exception {
    NotebookSocket page = mock(NotebookSocket.class);
    when(subscriptions.pagesOf("ann", "note")).thenReturn(List.of(page));
    assertEquals(List.of("6516"), result(Code.SUCCESS));
    verify(page).send(contains("<\u2060b>new"));
  }
}
