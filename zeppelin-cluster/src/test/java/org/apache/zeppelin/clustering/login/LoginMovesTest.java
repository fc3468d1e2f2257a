// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.shiro.session.UnknownSessionException;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.session.mgt.eis.SessionDAO;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.AppliedLog;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.metadata.wire.TicketEntry;
import org.apache.zeppelin.clustering.migration.FirstLogins;
import org.junit.Test;

/** One server whose log has logins of format 1. */
public class LoginMovesTest {

  private final AppliedLog log = new AppliedLog();
  private final Metadata metadata = log.server(false);
  private final SharedLogins logins =
      new SharedLogins(
          metadata,
          (key, commands) -> metadata.commit(commands),
          Config.DEFAULTS.with(Settings.LOGIN_STALE_MAX_MS, 0),
          name -> name,
          principal -> Account.PRESENT,
          System::nanoTime,
          System::currentTimeMillis,
          () -> false,
          () -> false);
  private final SessionDAO sessions = logins.sessions();

  private static String formerKey(String id) {
    return "login/" + KeyDigest.of(id);
  }

  private static String formerTicket(String id) {
    return KeyDigest.asUuid("ticket list of session " + id);
  }

  private String formerLogin(String user) {
    String id = UUID.randomUUID().toString();
    long now = System.currentTimeMillis();
    LoginEntry login =
        new LoginEntry(now, now, 600_000, List.of(new LoginPrincipal("ini", user)), Map.of());
    log.put(formerKey(id), EntryValue.login(login));
    TicketEntry tickets =
        new TicketEntry("list", List.of(), List.of(KeyDigest.of(formerTicket(id))));
    log.put("ticket/" + user, EntryValue.ticket(tickets));
    return id;
  }

  private String login(String user) {
    SimpleSession session = new SimpleSession();
    String id = sessions.create(session).toString();
    session.setAttribute(LoginServers.PRINCIPALS, LoginServers.names("ini", user));
    session.setAttribute(LoginServers.AUTHENTICATED, true);
    sessions.update(session);
    return id;
  }

  private String ticket(String user, String id) {
    return logins.obtainTicket(user, List.of("staff"), Optional.of(sessions.readSession(id)));
  }

  /** In the order of Zeppelin and Shiro. */
  private void logOut(String user, String id) {
    logins.removeTicket(user, Optional.of(sessions.readSession(id)));
    SimpleSession session = (SimpleSession) sessions.readSession(id);
    session.stop();
    sessions.update(session);
    sessions.delete(session);
  }

  private void assertNoCookie(String id) {
    assertThrows(UnknownSessionException.class, () -> sessions.readSession(id));
  }

  @Test
  public void aFormerLoginCanBeEnded() {
    logOut("ann", formerLogin("ann"));
    formerLogin("bob");
    assertEquals(1, logins.end("bob"));
    logins.sweep();
    assertEquals(List.of(), log.state().list(""));

    String eve = formerLogin("eve");
    log.apply(List.of(Commands.delete("ticket/eve"), Commands.delete(formerKey(eve))));
    assertNoCookie(eve);
    assertFalse(logins.acceptsTicket("eve", formerTicket(eve), true));
  }

  @Test
  public void aSessionSurvivesTheUpgradeButNotItsTicket() {
    String ann = formerLogin("ann");

    logins.sweep();
    assertFalse(logins.acceptsTicket("ann", formerTicket(ann), true));

    String ticket = ticket("ann", ann);
    logins.sweep();
    assertEquals(1, log.state().list("").size());
    assertTrue(logins.acceptsTicket("ann", ticket, true));
    logOut("ann", ann);
    assertFalse(logins.acceptsTicket("ann", ticket, true));
    assertNoCookie(ann);
  }

  @Test
  public void aLoginGetsItsLaterFieldsFromItsAttributes() {
    LoginEntry packed =
        new LoginEntry(
            1,
            2,
            3,
            List.of(),
            Map.of(
                "theme",
                "dark",
                "zeppelin-cluster.ticketOnly",
                "",
                "zeppelin-cluster.connected",
                "",
                "zeppelin-cluster.role.staff",
                ""));

    Row<LoginEntry> restored = FirstLogins.restored(Schema.LOGINS.committed("k", packed, 1));

    assertEquals(
        new LoginEntry(1, 2, 3, List.of(), Map.of("theme", "dark"))
            .setTicketOnly(true)
            .setConnected(true)
            .setRoles(List.of("staff")),
        restored.value());
  }

  @Test
  public void aTicketIsNoCookie() {
    String early = ticket("ann", login("ann"));
    assertNoCookie(early);
    String former = formerLogin("ann");

    assertNoCookie(early);
    assertNoCookie(formerTicket(former));
    assertNoCookie(ticket("ann", login("ann")));
  }
}
