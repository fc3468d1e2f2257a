// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.List;
import org.apache.zeppelin.interpreter.InterpreterOutput;
import org.apache.zeppelin.interpreter.InterpreterOutputListener;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.junit.Test;

/** Tests the bound of the output that a process sends again. */
public class ResentOutputTest {

  @Test
  public void onlyTheEndOfAFloodIsSentAgain() throws IOException {
    InterpreterOutput out = new InterpreterOutput(mock(InterpreterOutputListener.class));
    out.write("first\n%html <b>x</b>\n%text ");
    for (int i = 0; i < 10; i++) {
      out.write("\r42 %".repeat(100_000));
      out.flush();
    }
    out.write("done\n");
    List<InterpreterResultMessage> sent = ResentOutput.messages(out);
    assertEquals("first\n", sent.get(0).getData());
    assertEquals("<b>x</b>\n", sent.get(1).getData());
    String flood = sent.get(2).getData();
    assertEquals(2 * ResentOutput.KEPT + ResentOutput.GAP.length(), flood.length());
    assertTrue(flood.startsWith(ResentOutput.GAP) && flood.endsWith("42 %done\n"));
  }
}
