// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.login;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.shiro.mgt.SecurityManager;
import org.apache.shiro.session.InvalidSessionException;
import org.apache.shiro.session.Session;
import org.apache.shiro.util.ThreadContext;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.hooks.Caller;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.PublishedLines;
import org.apache.zeppelin.clustering.login.Account;
import org.apache.zeppelin.clustering.login.ApiTokens;
import org.apache.zeppelin.clustering.login.CallbackRequest;
import org.apache.zeppelin.clustering.login.CookieRealms;
import org.apache.zeppelin.clustering.login.DirectoryException;
import org.apache.zeppelin.clustering.login.LockOutGate;
import org.apache.zeppelin.clustering.login.LockOuts;
import org.apache.zeppelin.clustering.login.LockedOutUsers;
import org.apache.zeppelin.clustering.login.LoginListener;
import org.apache.zeppelin.clustering.login.RealmAccounts;
import org.apache.zeppelin.clustering.login.SessionTakeover;
import org.apache.zeppelin.clustering.login.SharedLogins;
import org.apache.zeppelin.clustering.login.StatusRequest;
import org.apache.zeppelin.clustering.login.UserRoles;
import org.apache.zeppelin.clustering.login.WatchedRealm;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.servers.ElapsedTime;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.browsers.MessageHead;
import org.apache.zeppelin.clustering.zeppelin.release.TicketEntries;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.apache.zeppelin.ticket.TicketContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers Zeppelin's questions about logged-in users, their roles and their websocket tickets.
 * Thread-safe.
 *
 * <p>Zeppelin never gets a valid ticket, because it writes tickets to its log. In the message of a
 * browser, the ticket is replaced by one that is valid only for this message. In answers to a
 * browser, Zeppelin writes a placeholder, which is replaced by the ticket afterwards.
 */
@TouchesZeppelin("know who is logged in on any server")
public final class LoginGateway implements ClusterLogins, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(LoginGateway.class);
  private static final String NOBODY = "anonymous";
  private static final long SWEEP_SECONDS = 2;

  private final ZeppelinConfiguration configuration;
  private final UnaryOperator<String> naming;
  private final SharedLogins logins;
  private final RealmAccounts accounts;
  private final CookieRealms cookies;
  private final LockOutGate lockOuts;
  private final UserRoles currentRoles;
  private final String placeholder = UUID.randomUUID().toString();
  private final ThreadLocal<String> given = new ThreadLocal<>();
  private final ThreadLocal<Checked> checked = new ThreadLocal<>();
  private final ScheduledExecutorService sweeping;
  private final Metadata metadata;
  private final LoginSockets sockets;
  private final Operations operations;

  /** Result of the ticket check for the message that the thread handles. */
  private static final class Checked {
    private final String key;
    private final TicketContainer.Entry entry;
    private final MetadataException failure;

    private Checked(String key, TicketContainer.Entry entry, MetadataException failure) {
      this.key = key;
      this.entry = entry;
      this.failure = failure;
    }
  }

  /**
   * @param roles returns the user's roles in this server's Shiro configuration; may block
   * @param left removes the data that other servers keep for a browser's connection
   */
  public LoginGateway(
      ClusterServices services,
      Function<String, Set<String>> roles,
      Consumer<NotebookSocket> left) {
    this.configuration = services.settings().zeppelin();
    long maxAgeNanos =
        TimeUnit.MILLISECONDS.toNanos(services.config().get(Settings.LOGIN_ROLES_MAX_AGE_MS));
    this.naming =
        configuration.isUsernameForceLowerCase() ? String::toLowerCase : UnaryOperator.identity();
    // Roles that were read before the machine was suspended are too old.
    LongSupplier elapsed = new ElapsedTime();
    this.accounts = new RealmAccounts(maxAgeNanos, elapsed);
    this.cookies = new CookieRealms(services.metadata(), naming);
    this.lockOuts = new LockOutGate(services.metadata());
    this.logins =
        new SharedLogins(
            services.metadata(),
            services.retries()::submit,
            services.config(),
            naming,
            principal ->
                cookies.isLockedOut(principal)
                        || LockOuts.has(services.metadata().local(), principal.getName())
                    ? Account.LOCKED_OUT
                    : accounts.apply(principal),
            elapsed,
            System::currentTimeMillis,
            StatusRequest::isPresent,
            CallbackRequest::isPresent);
    this.operations = services.servers().operations();
    this.currentRoles =
        new UserRoles(
            user -> roles.apply(logins.spelled(user)), naming, operations, maxAgeNanos, elapsed);
    this.sweeping = DaemonThreads.scheduler("cluster-logins");
    this.metadata = services.metadata();
    this.sockets = new LoginSockets(left, this::isLockedOut, sweeping);
  }

  private boolean isLockedOut(String user) {
    return LockOuts.has(metadata.local(), user)
        || (keepsLockOuts() && LockedOutUsers.has(metadata.local(), user));
  }

  /** Starts to follow logins on other servers. Call it when this server has joined the cluster. */
  public void start() {
    metadata.watch(sockets).start();
    DaemonThreads.repeat(sweeping, this::sweep, 0, SWEEP_SECONDS, TimeUnit.SECONDS);
  }

  private void sweep() {
    try {
      if (RealmAccounts.isConfigured()) {
        logins.sweep();
      }
      PublishedLines.UNSHARED_LOGINS.publish(metadata, "", logins.obstacles());
    } catch (RuntimeException e) {
      LOGGER.info("Expired logins not removed, will retry: {}", e.toString());
    }
  }

  @Override
  public void close() {
    sweeping.shutdownNow();
    currentRoles.close();
    accounts.close();
  }

  @Override
  public void shiroStarts(SecurityManager security) {
    SessionTakeover.apply(security, logins.sessions());
    WatchedRealm.watchAll(security, operations);
    currentRoles.adapt(security);
    cookies.findIn(security);
    LoginListener.addTo(
        security,
        principals -> {
          lockOuts.admit(principals);
          if (cookies.arePresent()) {
            // Kerberos logs in with each request, which must not read the roles each time.
            cookies.admit(principals);
          } else {
            currentRoles.loggedIn(principals);
          }
        });
  }

  /**
   * Checks the ticket in a browser's message.
   *
   * @return the sender, with a ticket that Zeppelin accepts while this thread handles the message;
   *     empty when the ticket is not valid for the sender
   * @throws DirectoryException if the sender's roles are unknown
   */
  public Optional<TicketContainer.Entry> accepted(MessageHead head) {
    checked.remove();
    Optional<String> user = head.principal();
    Optional<String> shown = head.ticket().filter(ticket -> !ticket.isEmpty());
    if (user.isEmpty() || shown.isEmpty()) {
      return Optional.empty();
    }
    if (user.get().equals(NOBODY)) {
      return Optional.ofNullable(TicketContainer.instance.getTicketEntry(NOBODY))
          .filter(entry -> configuration.isAnonymousAllowed())
          .filter(entry -> entry.getTicket().equals(shown.get()));
    }
    boolean use = !head.operation().equals("PING");
    try {
      if (!logins.acceptsTicket(user.get(), shown.get(), use)) {
        return Optional.empty();
      }

    } catch (MetadataException e) {
      checked.set(new Checked(null, null, e));
      throw e;
    }
    // The ticket is new and random, so no browser has it. An idle page needs no directory.
    TicketContainer.Entry entry =
        TicketEntries.entry(
            UUID.randomUUID().toString(),
            user.get(),
            use ? requireRoles(user.get()) : new HashSet<>());
    checked.set(new Checked(logins.keyOfTicket(shown.get()), entry, null));
    return Optional.of(entry);
  }

  /** Assigns the connection to the login of the message that this thread has checked last. */
  public void heard(NotebookServer server, NotebookSocket socket) {
    Checked present = checked.get();
    if (present != null && present.key != null && socket != null) {
      sockets.heard(server, socket, present.key, present.entry.getPrincipal());
    }
  }

  /** Called when a browser's connection has ended. */
  public void left(NotebookSocket socket) {
    sockets.closed(socket);
  }

  /** Called when the thread has handled the message. */
  public void messageHandled() {
    checked.remove();
  }

  @Override
  public TicketContainer.Entry ticket(String user) {
    Checked present = checked.get();
    if (present != null && present.failure != null) {
      throw present.failure;
    }
    return present != null && present.entry.getPrincipal().equals(user)
        ? present.entry
        : TicketEntries.entry(UUID.randomUUID().toString(), user, new HashSet<>());
  }

  /**
   * The entry that Zeppelin sends to the browser of a user with these roles. It contains the
   * placeholder.
   */
  @Override
  public TicketContainer.Entry ticket(String user, Set<String> roles) {
    if (ApiTokens.isTokenRequest()) {
      // The ticket would outlive the token.
      throw new IllegalStateException("An API token cannot get a ticket");
    }
    given.set(logins.obtainTicket(user, roles, session()));
    if (!keepsLockOuts()) {
      LockedOutUsers.remove(metadata, user);
    }
    return TicketEntries.entry(placeholder, user, new HashSet<>(roles));
  }

  @Override
  public String revealed(String answer) {
    String ticket = given.get();
    given.remove();
    return ticket == null ? answer : answer.replace(placeholder, ticket);
  }

  /** The Shiro session of the request that this thread handles. */
  private static Optional<Session> session() {
    return Optional.ofNullable(ThreadContext.getSubject())
        .map(subject -> subject.getSession(false));
  }

  /**
   * Returns whether the login of the present REST call is still valid, as far as this server has
   * applied the log. Without a login, returns true.
   */
  public boolean stillLoggedIn() {
    try {
      session().ifPresent(Session::getLastAccessTime);
      return true;
    } catch (InvalidSessionException e) {
      LOGGER.debug("The login has ended during the call", e);
      return false;
    }
  }

  @Override
  public void removeTicket(String user) {
    logins.removeTicket(user, session());
  }

  public ApiTokens tokens() {
    return logins.tokens();
  }

  @Override
  public Optional<TokenUser> userOfToken(String token) throws IOException {
    try {
      return logins.tokens().userOf(token);
    } catch (MetadataException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Ends all logins and API tokens of the user on all servers, and returns their number. */
  public int end(String user) {
    return logins.end(user);
  }

  /** True if only an administrator ends a lock-out, and no login does. */
  public boolean keepsLockOuts() {
    return cookies.arePresent();
  }

  /** Zeppelin's name of the user who logs in with this spelling. */
  public String userName(String typed) {
    return naming.apply(typed);
  }

  /** The users who have a login or an API token. Does not block. */
  public Set<String> userNames() {
    return logins.userNames();
  }

  /**
   * The names that permissions can have for the user: the user name and the current roles, from
   * this server's Shiro configuration. Fast enough for each message. The caller may change the set.
   *
   * @throws DirectoryException if the roles are unknown
   */
  public Set<String> userAndRoles(String user) {
    Set<String> names = requireRoles(user);
    names.add(user);
    return names;
  }

  /** Like {@link #userAndRoles}, for loops over users. Empty if the roles are unknown. */
  public Optional<Set<String>> knownUserAndRoles(String user) {
    Optional<Set<String>> names = knownRoles(user);
    names.ifPresent(all -> all.add(user));
    return names;
  }

  /**
   * Returns the roles in a new set, for a decision that the user waits for.
   *
   * @throws DirectoryException if they are unknown
   */
  public Set<String> requireRoles(String user) {
    return user.equals(NOBODY) ? new HashSet<>() : withKept(user, currentRoles.require(user));
  }

  @Override
  public Set<String> roles(String user) {
    // Roles that cannot be confirmed grant nothing.
    return knownRoles(user).orElseGet(() -> withKept(user, Set.of()));
  }

  private Optional<Set<String>> knownRoles(String user) {
    return user.equals(NOBODY)
        ? Optional.of(new HashSet<>())
        : currentRoles.known(user).map(roles -> withKept(user, roles));
  }

  /** The roles of logins are not cached, because they must count as soon as the user logs in. */
  private Set<String> withKept(String user, Set<String> found) {
    Set<String> roles = new HashSet<>(found);
    roles.addAll(logins.keptRoles(user));
    return roles;
  }

  @Override
  public Caller userOfDirectory() {
    return currentRoles
        .userOfRequest()
        .map(user -> new Caller(user, requireRoles(user)))
        .orElse(null);
  }
}
