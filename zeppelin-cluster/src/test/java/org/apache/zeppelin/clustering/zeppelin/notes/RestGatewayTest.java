// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Call;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.junit.Test;

/** What the owner of a note checks before Zeppelin gets a call. */
public class RestGatewayTest {
  @Test
  public void anOwnerWhoseLeaseHasOutlastedItsClaimAnswersNoRead() throws IOException {
    NoteOwners owners = mock(NoteOwners.class);
    LocalNotes notes = mock(LocalNotes.class);
    when(notes.listed("N")).thenReturn(true);
    when(owners.owns("N")).thenReturn(true);
    RequestContexts contexts =
        new RequestContexts(owners, notes, null, mock(RequestContexts.Server.class));
    RestGateway gateway =
        new RestGateway(
            null, null, null, null, null, null, null, () -> Optional.of(contexts), null, null);
    Call read = new Call("ann", "GET", "notebook/job/N", new byte[0], null, null);
    assertNull(gateway.refusal(read, mock(Asker.class)));

    doThrow(new IOException("moved")).when(owners).requireConfirmed("N");
    assertEquals(503, gateway.refusal(read, mock(Asker.class)).status());
  }
}
