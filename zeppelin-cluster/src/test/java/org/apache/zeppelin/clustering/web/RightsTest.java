// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.junit.Test;

public class RightsTest {

  private static final int ALLOWED = 0;

  private final Rights rights = new Rights(() -> Set.of("chief"));

  static Asker asker(boolean hasToLogIn, boolean loggedIn, String... roles) {
    Asker asker = mock(Asker.class);
    when(asker.hasToLogIn()).thenReturn(hasToLogIn);
    when(asker.loggedIn()).thenReturn(loggedIn);
    when(asker.name()).thenReturn("ann");
    when(asker.roles()).thenReturn(Set.of(roles));
    return asker;
  }

  private int status(Asker asker) {
    return rights
        .refusal(Route.Access.ADMINS, asker)
        .map(refusal -> refusal.status)
        .orElse(ALLOWED);
  }

  @Test
  public void otherUsersReadWhichAdministratorActed() {
    assertEquals("administrator ann", Rights.administrator(asker(true, true, "chief")));
    assertEquals("an administrator", Rights.administrator(asker(false, false)));
  }

  @Test
  public void withoutLoginsEveryUserMayDoEverything() {
    assertEquals(ALLOWED, status(asker(false, false)));
  }

  @Test
  public void callsWithoutALoginAreRefused() {
    assertEquals(401, status(asker(true, false, "chief")));
  }

  @Test
  public void onlyAdministratorsSeeAndChangeServers() {
    assertEquals(403, status(asker(true, true, "clerk", "chiefs")));
    assertEquals(ALLOWED, status(asker(true, true, "clerk", "chief")));
  }
}
