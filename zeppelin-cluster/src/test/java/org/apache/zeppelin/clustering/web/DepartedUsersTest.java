// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.junit.Test;

/** What a lock-out tells the administrator. */
public class DepartedUsersTest {

  @Test
  public void aLastingLockOutSaysHowItEnds() {
    DepartedUsers.Cluster cluster = mock(DepartedUsers.Cluster.class);
    when(cluster.keepsLockOuts()).thenReturn(true);
    Metadata metadata = mock(Metadata.class);
    when(metadata.commit(any())).thenReturn(CompletableFuture.completedFuture(new Result()));
    DepartedUsers users = new DepartedUsers(metadata, cluster);

    assertTrue(
        users.lockOut("bob", "ann").message.endsWith("until DELETE /api/cluster/lockouts/bob."));
  }

  @Test
  public void aLockOutNamesTheOtherSpellingsThatKeepTheirAccess() {
    DepartedUsers.Cluster cluster = mock(DepartedUsers.Cluster.class);
    when(cluster.loginUsers()).thenReturn(Set.of("Eve", "bob"));
    when(cluster.scheduleUsers()).thenReturn(Map.of("note", "EVE"));
    DepartedUsers users = new DepartedUsers(mock(Metadata.class), cluster);
    assertEquals("User bob had 0 logins.", users.lockOut("bob", "ann").message);
    assertEquals(
        "User eve had 0 logins. Logins or schedules remain for EVE and Eve."
            + " If that is the same person, repeat this request with each spelling.",
        users.lockOut("eve", "ann").message);
  }
}
