// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.junit.Test;

public class RightsTest {

  private static final int ALLOWED = 0;

  private final Rights rights = new Rights("chief");

  private static Asker asker(boolean hasToLogIn, boolean loggedIn, String... roles) {
    Asker asker = mock(Asker.class);
    when(asker.hasToLogIn()).thenReturn(hasToLogIn);
    when(asker.loggedIn()).thenReturn(loggedIn);
    when(asker.name()).thenReturn("ann");
    when(asker.roles()).thenReturn(Set.of(roles));
    return asker;
  }

  private int status(String method, Asker asker) {
    return rights.refusal(method, "servers", asker).map(refusal -> refusal.status).orElse(ALLOWED);
  }

  @Test
  public void otherUsersReadWhichAdministratorActed() {
    assertEquals("administrator ann", Rights.administrator(asker(true, true, "chief")));
    assertEquals("an administrator", Rights.administrator(asker(false, false)));
  }

  @Test
  public void withoutLoginsEveryUserMayDoEverything() {
    for (String method : new String[] {"GET", "POST", "DELETE"}) {
      assertEquals(ALLOWED, status(method, asker(false, false)));
    }
  }

  @Test
  public void callsWithoutALoginAreRefused() {
    for (String method : new String[] {"GET", "POST", "DELETE"}) {
      assertEquals(401, status(method, asker(true, false, "chief")));
    }
  }

  @Test
  public void onlyAdministratorsSeeAndChangeServers() {
    for (String method : new String[] {"GET", "POST", "DELETE", "PUT"}) {
      assertEquals(403, status(method, asker(true, true, "clerk", "chiefs")));
      assertEquals(ALLOWED, status(method, asker(true, true, "clerk", "chief")));
    }
  }

  @Test
  public void everyUserMayReadNotesAndProcesses() {
    Asker asker = asker(true, true, "clerk");
    assertFalse(rights.administers(asker));
    for (String path : new String[] {"processes/sh-ann/log", "servers/a:1/log"}) {
      assertEquals(403, rights.refusal("GET", path, asker).get().status);
    }
    for (String path : new String[] {"notes", "processes", "status"}) {
      assertTrue(path, rights.refusal("GET", path, asker).isEmpty());
      assertEquals(403, rights.refusal("DELETE", path, asker).get().status);
    }
    assertEquals(403, rights.refusal("GET", "events", asker).get().status);
  }

  @Test
  public void everyUserMayAskToKeepAProcessButNotToStopIt() {
    Asker user = asker(true, true);
    assertEquals(Optional.empty(), rights.refusal("POST", "processes/spark-ann/keep", user));
    for (String path : List.of("processes/keep", "processes/a/keep/stop", "servers/a/keep")) {
      assertEquals(path, 403, rights.refusal("POST", path, user).orElseThrow().status);
    }
    assertEquals(403, rights.refusal("DELETE", "processes/a/keep", user).orElseThrow().status);
    assertEquals(
        401, rights.refusal("POST", "processes/a/keep", asker(true, false)).orElseThrow().status);
  }
}
