// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.login.LockedOutUsers;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.junit.Before;
import org.junit.Test;

/** What a lock-out tells the administrator. */
public class DepartedUsersTest {

  private final DepartedUsers.Cluster cluster = mock(DepartedUsers.Cluster.class);
  private final AppliedLog log = new AppliedLog();

  @Before
  public void keepTheSpelling() {
    when(cluster.loginName(any())).then(call -> call.getArgument(0));
  }

  private DepartedUsers withLowerCaseAndCookies() {
    doAnswer(call -> call.<String>getArgument(0).toLowerCase(Locale.ROOT))
        .when(cluster)
        .loginName(any());
    when(cluster.keepsLockOuts()).thenReturn(true);
    return new DepartedUsers(log.metadata(), cluster);
  }

  private List<String> lockedOut() {
    return LockedOutUsers.all(log.metadata().latest());
  }

  @Test
  public void aLockOutReadsTheNameAsTheLoginDoes() {
    DepartedUsers users = withLowerCaseAndCookies();
    when(cluster.endLogins("bob")).thenReturn(2);

    String message = users.endLogins("Bob", "ann").message;
    assertEquals(List.of("bob"), lockedOut());
    assertTrue(message, message.startsWith("User bob had 2 logins."));
  }

  @Test
  public void noSpellingLetsAdministratorsLockThemselvesOut() {
    withLowerCaseAndCookies().endLogins("Ann", "ann");
    assertEquals(List.of(), lockedOut());
  }

  @Test
  public void aLockOutFindsTheSchedulesFromBeforeNamesWereInLowerCase() {
    DepartedUsers users = withLowerCaseAndCookies();
    when(cluster.scheduleUsers()).thenReturn(Map.of("old", "Bob", "new", "bob"));
    when(cluster.knownScheduleUsers()).thenReturn(Map.of("old", "Bob"));

    String message = users.endLogins("Bob", "ann").message;
    assertTrue(
        message,
        message.endsWith("2 scheduled notes still run as this user. " + DepartedUsers.END));
    assertTrue(users.health(log.metadata().latest()).isPresent());
  }

  @Test
  public void aLiftEndsTheLockOutOfTheLoginAndOneWithTheTypedSpelling() {
    DepartedUsers users = withLowerCaseAndCookies();
    List.of("Bob", "bob", "eve").forEach(user -> LockedOutUsers.add(log.metadata(), user));

    users.lift("Bob", false);
    assertEquals(List.of("eve"), lockedOut());
  }

  @Test
  public void aLastingLockOutSaysHowItEnds() {
    when(cluster.keepsLockOuts()).thenReturn(true);
    Metadata metadata = mock(Metadata.class);
    when(metadata.commit(any())).thenReturn(CompletableFuture.completedFuture(new Result()));
    DepartedUsers users = new DepartedUsers(metadata, cluster);

    assertTrue(
        users.endLogins("bob", "ann").message.endsWith("until DELETE /api/cluster/lockouts/bob."));
  }

  @Test
  public void aLockOutNamesTheOtherSpellingsThatKeepTheirAccess() {
    when(cluster.loginUsers()).thenReturn(Set.of("Eve", "bob"));
    when(cluster.scheduleUsers()).thenReturn(Map.of("note", "EVE"));
    DepartedUsers users = new DepartedUsers(mock(Metadata.class), cluster);
    assertEquals("User bob had 0 logins.", users.endLogins("bob", "ann").message);
    assertEquals(
        "User eve had 0 logins. Logins or schedules remain for EVE and Eve."
            + " If that is the same person, repeat this request with each spelling.",
        users.endLogins("eve", "ann").message);
  }
}
