// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;

import com.google.common.base.Throwables;
import java.io.IOException;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.junit.Test;

/** What background work reports about a note that it cannot read. */
public class BackgroundReadsTest {

  @Test
  public void theErrorForADamagedNoteHasNoneOfItsText() {
    IOException failure =
        assertThrows(
            IOException.class,
            () ->
                BackgroundReads.withoutText(
                    () -> {
                      throw new CorruptedNoteException(
                          "id", "salaries", new IOException("salaries"));
                    }));
    assertFalse(Throwables.getStackTraceAsString(failure).contains("salaries"));
  }
}
