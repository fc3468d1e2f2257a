// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.mgt.eis.SessionDAO;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.retry.RetryingWriter;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;
import org.apache.zeppelin.clustering.migration.FirstLogins;

/**
 * Manages logins that are valid on all servers: Shiro's sessions and websocket tickets. It needs
 * the metadata only, and works before Zeppelin is ready. Thread safe.
 */
public final class SharedLogins {

  private final UserLogins users;
  private final SharedSessions sessions;
  private final Tickets tickets;
  private final ApiTokens tokens;
  private final LoginMoves moves;
  private final LongSupplier wallClockMillis;

  /**
   * @param retryingWriter commits logouts, and retries until there is a majority
   * @param naming converts the name with which a user logged in to Zeppelin's name of the user
   * @param accounts checks an account in this server's Shiro configuration; may block
   * @param nanoTicker monotonic clock in nanoseconds
   * @param wallClockMillis the clock that Shiro uses for sessions
   * @param readsStatus true if the request of the calling thread only reads the state of the
   *     cluster. Such a request is accepted without a majority if this server has accepted the
   *     login before.
   * @param isCallback true if the request of the calling thread is the callback of a provider
   */
  public SharedLogins(
      Metadata metadata,
      RetryingWriter retryingWriter,
      Config settings,
      UnaryOperator<String> naming,
      Function<LoginPrincipal, Account> accounts,
      LongSupplier nanoTicker,
      LongSupplier wallClockMillis,
      BooleanSupplier readsStatus,
      BooleanSupplier isCallback) {
    this.wallClockMillis = wallClockMillis;
    LoginEntries<LoginEntry> entries =
        new LoginEntries<>(
            Schema.LOGINS, FirstLogins::restored, metadata, retryingWriter, settings, nanoTicker);
    LoginEntries<TokenEntry> tokenEntries = new LoginEntries<>(Schema.TOKENS, entries);
    this.users =
        new UserLogins(
            entries,
            tokenEntries,
            new TokenRefusals(metadata, tokenEntries),
            settings,
            naming,
            accounts);
    this.moves = new LoginMoves(entries, users);
    this.sessions =
        new SharedSessions(
            entries, users, settings, wallClockMillis, nanoTicker, readsStatus, isCallback);
    this.tickets = new Tickets(entries, users, settings, wallClockMillis);
    this.tokens = new ApiTokens(tokenEntries, entries, users, settings, wallClockMillis);
  }

  public ApiTokens tokens() {
    return tokens;
  }

  /**
   * The store for Shiro's sessions. Without a majority, its methods throw an exception that Jetty
   * answers with status 503.
   */
  public SessionDAO sessions() {
    return sessions;
  }

  /**
   * Checks whether the user is logged in with this ticket, which any server may have issued.
   *
   * @param use false for a message that a browser sends by itself and that does not keep the login
   *     alive
   * @throws MetadataException if there is no majority
   */
  public boolean acceptsTicket(String user, String shown, boolean use) {

    // Before a refusal, this server applies all committed changes.
    return tickets.accept(user, shown, use);
  }

  /** Id of the row of the login that the ticket belongs to. */
  public String keyOfTicket(String ticket) {
    return Tickets.key(ticket);
  }

  /**
   * Returns the ticket of a user who is logged in. A session has the same ticket on every server.
   * The ticket ends with the session.
   *
   * @param roles stored with the login if no realm can look them up by the user's name
   * @param session session of the user; empty if there is none
   * @throws LoginUnavailableException if there is no majority
   */
  public String obtainTicket(String user, Collection<String> roles, Optional<Session> session) {
    Optional<Serializable> id = session.map(Session::getId);
    try {
      if (id.isPresent()) {
        // The session already has an entry. If it has just ended, the ticket is not accepted.
        sessions.own().keepRoles(id.get(), roles);
        return Tickets.of(id.get().toString());
      }
      return tickets.obtain(
          user, SessionForm.ticketOnly(user, roles, session, wallClockMillis.getAsLong()));
    } catch (MetadataException e) {
      throw LoginUnavailableException.ofWrite(e);
    }
  }

  /**
   * Ends the ticket of a user who logs out. Does nothing if there is a session: its ticket ends
   * with it.
   *
   * @throws LoginUnavailableException if the logout is not committed yet. It is valid on this
   *     server, and is retried until there is a majority.
   */
  public void removeTicket(String user, Optional<Session> session) {
    // Shiro cannot end a session whose ticket has ended.
    if (session.isEmpty()) {
      LoginUnavailableException.rethrow(() -> tickets.remove(user));
    }
  }

  /**
   * Ends all logins and API tokens of the user on all servers.
   *
   * @return their number
   * @throws MetadataException if there is no majority; some of them may still be valid
   */
  public int end(String user) {
    return users.end(user);
  }

  /** Why logins have stayed on this server since its start, each with its remedy. */
  public List<String> obstacles() {
    return sessions.obstacles();
  }

  /** The users who have a login or an API token. Does not block. */
  public Set<String> userNames() {
    return users.names();
  }

  /** Roles that are stored with the user's logins because no realm can look them up by name. */
  public Set<String> keptRoles(String user) {
    return users.keptRoles(user);
  }

  /** The name with which the user logged in. Realms have the user under this name. */
  public String spelled(String user) {
    return users.spelled(user);
  }

  /**
   * Ends logins whose account was removed, and tickets that have timed out. Call it regularly once
   * Shiro has read its configuration.
   *
   * @throws MetadataException if there is no majority
   */
  public void sweep() {
    users.configured();
    tickets.sweep();
    moves.sweep();
    users.sweepTokens();
  }

  /** Returns the commands that end all logins, for metadata that may have missed the end of one. */
  public static List<Command> endAll(MetadataView view) {
    return view.versions(Schema.LOGINS).keySet().stream()
        .map(Schema.LOGINS::remove)
        .collect(Collectors.toList());
  }
}
