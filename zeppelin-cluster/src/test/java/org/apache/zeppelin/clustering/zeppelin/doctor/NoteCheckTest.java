// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.junit.Test;

/** What {@code doctor} says about the records of notes. */
public class NoteCheckTest {

  @Test
  public void aNoteWithoutItsTextIsAProblem() {
    InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    Findings findings = new Findings();
    NoteCheck.check(metadata.local(), findings);
    assertEquals(List.of(), findings.problems());

    metadata.addNote("n", "/n");
    NoteCheck.check(metadata.local(), findings);
    assertTrue(
        findings.problems().toString(),
        findings.problems().get(0).contains("note n lacks content/n"));
  }
}
