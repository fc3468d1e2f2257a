// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.junit.Before;
import org.junit.Test;

/** A server that was suspended: its claim and its lease still look valid. */
public class NoteWriterTest {

  private final NoteClaims claims = new NoteClaims(() -> Optional.of("session"));
  private final StorageFence fence = new StorageFence(mock(Metadata.class));
  private final List<String> givenUp = new ArrayList<>();
  private final NoteWriter writer =
      new NoteWriter(claims, fence, (session, why) -> givenUp.add(session), 0, System::nanoTime);

  @Before
  public void claim() {
    claims.put("note", new NoteClaims.Claim("session", 4));
  }

  @Test
  public void aRemoteStorageIsWrittenOnlyUnderAConfirmedSession() throws IOException {
    List<String> open = new ArrayList<>(List.of("session"));
    fence.confirmWith(open::contains);
    writer.confirm("note");
    fence.require("session");

    open.set(0, "next");
    String message = assertThrows(IOException.class, () -> writer.confirm("note")).getMessage();
    assertTrue(message, message.contains("was not saved"));
    assertEquals(List.of("session"), givenUp);
    assertThrows("moves and removals", IOException.class, () -> fence.require("session"));
  }

  @Test
  public void withoutAMajorityNothingIsWritten() {
    fence.confirmWith(
        session -> {
          throw new MetadataException("no majority");
        });
    assertThrows(IOException.class, () -> writer.confirm("note"));
    assertThrows(IOException.class, () -> fence.require("session"));
    assertEquals(List.of(), givenUp);
  }
}
