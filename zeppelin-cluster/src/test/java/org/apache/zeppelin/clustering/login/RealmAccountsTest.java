// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.config.Ini;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.Realm;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.realm.jdbc.JdbcRealm;
import org.apache.shiro.realm.text.IniRealm;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.mockito.Mockito;

public class RealmAccountsTest {

  private static Account find(Realm realm, String name) {
    return RealmAccounts.find(List.of(realm), new LoginPrincipal(realm.getName(), name));
  }

  @Test
  public void usersThatAreMissingInShiroIniAreAbsentAtStart() {
    Ini ini = new Ini();
    ini.setSectionProperty("users", "Ann", "spring, admin");
    IniRealm realm = new IniRealm(ini);
    assertEquals(Account.PRESENT, find(realm, "Ann"));
    assertEquals(Account.ABSENT_AT_START, find(realm, "bob"));
    List<Realm> none = List.of();
    assertEquals(
        Account.ABSENT_AT_START, RealmAccounts.find(none, new LoginPrincipal("iniRealm", "Ann")));
    assertEquals(Account.PRESENT, RealmAccounts.find(none, new LoginPrincipal("other", "Ann")));
  }

  @Test
  public void onlyListedRolesOfObjectsAreKept() {
    Ini ini = new Ini();
    ini.setSectionProperty("users", "ann", "spring, byName");
    List.of("byName", "admin", "other").forEach(r -> ini.setSectionProperty("roles", r, "*"));
    SimpleAccountRealm provider = new SimpleAccountRealm("provider");
    provider.addAccount("ann", "", "admin", "unlisted");
    IniRealm listing = new IniRealm(ini);
    listing.setIni(ini);
    List<Realm> realms = List.of(listing, provider);
    assertEquals(
        List.of("admin"),
        RealmAccounts.rolesOfObjects(realms, LoginServers.names("provider", "ann", 4711)));
  }

  @Test
  public void aDatabaseUserIsPresentUnlessTheLookupFindsNone() throws SQLException {
    ResultSet rows = Mockito.mock(ResultSet.class);
    Mockito.when(rows.next()).thenReturn(true, false).thenReturn(false);
    Mockito.when(rows.getString(1)).thenReturn("secret");
    PreparedStatement statement = Mockito.mock(PreparedStatement.class);
    Mockito.when(statement.executeQuery()).thenReturn(rows);
    Connection connection = Mockito.mock(Connection.class);
    Mockito.when(connection.prepareStatement(Mockito.anyString())).thenReturn(statement);
    DataSource source = Mockito.mock(DataSource.class);
    Mockito.when(source.getConnection())
        .thenReturn(connection, connection)
        .thenThrow(new SQLException("no database"));
    JdbcRealm realm = new JdbcRealm();
    realm.setDataSource(source);
    assertEquals(Account.PRESENT, find(realm, "ann"));
    assertEquals(Account.ABSENT, find(realm, "ann"));
    assertEquals(Account.PRESENT, find(realm, "ann"));
  }

  @Test(timeout = 60_000)
  public void aDatabaseThatHangsDoesNotStopTheChecksInOtherRealms() throws Exception {
    CountDownLatch asked = new CountDownLatch(ExpiringCache.THREADS);
    DataSource source = Mockito.mock(DataSource.class);
    Mockito.when(source.getConnection())
        .thenAnswer(
            call -> {
              asked.countDown();
              new CountDownLatch(1).await();
              return null;
            });
    JdbcRealm database = new JdbcRealm();
    database.setDataSource(source);
    IniRealm users = new IniRealm();
    SecurityUtils.setSecurityManager(new DefaultSecurityManager(List.of(database, users)));
    try (RealmAccounts accounts = new RealmAccounts(1, System::nanoTime)) {
      for (int user = 0; user < ExpiringCache.THREADS; user++) {
        LoginPrincipal principal = new LoginPrincipal(database.getName(), "user" + user);
        DaemonThreads.start("test-check", () -> accounts.apply(principal));
      }
      asked.await();
      assertEquals(
          Account.ABSENT_AT_START, accounts.apply(new LoginPrincipal(users.getName(), "ann")));
    } finally {
      SecurityUtils.setSecurityManager(null);
    }
  }

  /** A directory server might lock the account after a login without the right password. */
  @Test
  public void otherRealmsAreNotAsked() {
    Realm directory = Mockito.mock(Realm.class);
    Mockito.when(directory.getName()).thenReturn("ldap");
    assertEquals(Account.PRESENT, find(directory, "ann"));
    Mockito.verify(directory, Mockito.never()).getAuthenticationInfo(Mockito.any());
  }
}
