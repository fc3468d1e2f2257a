// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.access;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.scheduler.JobProgressPoller;
import org.apache.zeppelin.user.UserCredentials;
import org.apache.zeppelin.user.UsernamePassword;
import org.junit.Before;
import org.junit.Test;

/** Checks which reads of credentials go through the leader. */
public class CredentialGatewayTest {

  private final SharedCredentials shared = mock(SharedCredentials.class);
  private final CredentialGateway gateway = new CredentialGateway(shared);

  @Before
  public void thisServerIsBehind() throws IOException {
    when(shared.of("ann")).thenReturn(stored("latest"));
    when(shared.local("ann")).thenReturn(stored("applied"));
  }

  @Test
  public void aRunGetsTheLatestCredentials() throws IOException {
    assertEquals("latest", password());
  }

  @Test(timeout = 60_000)
  public void aPollForProgressDoesNotAskTheLeader() throws Exception {
    FutureTask<String> poll = new FutureTask<>(this::password);
    new JobProgressPoller(mock(Job.class), 1) {
      @Override
      public void run() {
        poll.run();
      }
    }.start();
    assertEquals("applied", poll.get());
  }

  private String password() throws IOException {
    return gateway.get("ann").getUsernamePassword("db").getPassword();
  }

  private static Map<String, String> stored(String password) {
    UserCredentials credentials = new UserCredentials();
    credentials.putUsernamePassword("db", new UsernamePassword("ann", password));
    return CredentialJson.stored(credentials);
  }
}
