// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Map;
import org.apache.zeppelin.user.Credentials;
import org.apache.zeppelin.user.UserCredentials;
import org.apache.zeppelin.user.UsernamePassword;
import org.junit.Test;

/** The copy of the credentials in the file of Zeppelin. */
public class ZeppelinCredentialsTest {

  @Test
  public void aCopyThatHasReachedOnlyTheMemoryIsWrittenAgain() throws IOException {
    UserCredentials anns = new UserCredentials();
    anns.putUsernamePassword("db", new UsernamePassword("ann", "secret"));
    Credentials zeppelin = mock(Credentials.class);
    when(zeppelin.getUserCredentials("ann")).thenReturn(new UserCredentials(), anns);
    doThrow(new IOException("full")).doNothing().when(zeppelin).putUserCredentials(any(), any());
    ZeppelinCredentials local = new ZeppelinCredentials();
    local.loaded(zeppelin, Map.of());
    Map<String, String> committed = CredentialJson.stored(anns);

    assertThrows(IOException.class, () -> local.follow("ann", committed));
    local.follow("ann", committed);
    local.follow("ann", committed);

    verify(zeppelin, times(2)).putUserCredentials(any(), any());
  }
}
