// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.naming.CommunicationException;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import org.apache.shiro.authc.AuthenticationException;
import org.apache.shiro.authc.UsernamePasswordToken;
import org.apache.shiro.mgt.DefaultSecurityManager;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.shiro.realm.ldap.DefaultLdapRealm;
import org.apache.shiro.realm.ldap.LdapContextFactory;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.junit.Test;

/** Has two realms, so that Shiro drops the cause of a failed login. */
public class WatchedRealmTest {

  private long seconds;

  /** Returns the causes that health gets after 20 s of logins with this answer of the directory. */
  private List<String> causes(NamingException answer) throws NamingException {
    LdapContextFactory directory = mock(LdapContextFactory.class);
    when(directory.getLdapContext(any(Object.class), any(Object.class))).thenThrow(answer);
    DefaultLdapRealm ldap = new DefaultLdapRealm();
    ldap.setContextFactory(directory);
    SimpleAccountRealm local = new SimpleAccountRealm("local");
    local.addAccount("ann", "spring");
    DefaultSecurityManager security = new DefaultSecurityManager(List.of(ldap, local));
    Operations operations = new Operations(() -> TimeUnit.SECONDS.toNanos(seconds));
    WatchedRealm.watchAll(security, operations);
    for (int i = 0; i < 10; i++) {
      seconds += 2;
      assertThrows(
          AuthenticationException.class,
          () -> security.authenticate(new UsernamePasswordToken("bob", "autumn")));
      UsernamePasswordToken ann = new UsernamePasswordToken("ann", "spring");
      assertEquals("ann", security.authenticate(ann).getPrincipals().getPrimaryPrincipal());
    }
    return operations.failing().stream()
        .map(FailingOperation::getCause)
        .collect(Collectors.toList());
  }

  @Test
  public void aDirectoryThatIsDownIsReportedWhileAnotherRealmWorks() throws NamingException {
    assertEquals(List.of("directory:389"), causes(new CommunicationException("directory:389")));
  }

  @Test
  public void wrongPasswordsAndNamesAreNotReported() throws NamingException {
    assertEquals(List.of(), causes(new javax.naming.AuthenticationException("error code 49")));
    assertEquals(List.of(), causes(new InvalidNameException("error code 34")));
  }
}
