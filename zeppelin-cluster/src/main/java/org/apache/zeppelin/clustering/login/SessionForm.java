// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.security.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.shiro.session.Session;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;
import org.apache.shiro.subject.support.DefaultSubjectContext;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.LoginPrincipal;

/**
 * Converts between Shiro's sessions and metadata entries. Attributes that an entry cannot hold stay
 * on the server where they were set. Pure functions, except for the lookup of roles.
 *
 * <p>An entry with {@link Seal sealed} attributes is marked as that of a ticket only. A server of
 * an earlier release then accepts its ticket and its roles, and leaves its attributes as they are.
 */
final class SessionForm {

  private static final String PRINCIPALS = DefaultSubjectContext.PRINCIPALS_SESSION_KEY;
  private static final String AUTHENTICATED = DefaultSubjectContext.AUTHENTICATED_SESSION_KEY;

  // The one attribute of a sealed entry.
  private static final String SEALED_LOGIN = "zeppelin-cluster.sealed.login";
  private static final String SEALED_BEGUN = "zeppelin-cluster.sealed.begun";

  /** The user of a begun login. No release looks up a ticket for this name. */
  private static final String NOBODY = "anonymous";

  /** The attributes that pac4j sets for the callback, after the name of its client. */
  private static final Pattern FOR_CALLBACK =
      Pattern.compile(".*\\$(state|nonce|codeVerifier)SessionParameter");

  private SessionForm() {}

  /** True if the session has not ended, and has no user yet but data for a provider's callback. */
  static boolean isBegun(SimpleSession session) {
    return session.getStopTimestamp() == null
        && !session.isExpired()
        && !isLogin(session)
        && !Boolean.FALSE.equals(session.getAttribute(AUTHENTICATED))
        && attributes(session).keySet().stream().anyMatch(SessionForm::isForCallback);
  }

  static boolean isBegun(LoginEntry entry) {
    return entry.isTicketOnly() && entry.getAttributes().containsKey(SEALED_BEGUN);
  }

  /**
   * Fills a new session in which Shiro is about to store a user. Until then, it counts neither as a
   * login nor as a begun one. So it is shared with one write, which no limit refuses.
   */
  static void prepareLogin(Session session, Map<Object, Object> attributes) {
    session.setAttribute(AUTHENTICATED, Boolean.FALSE);
    attributes.forEach(
        (name, value) -> {
          if (!name.equals(AUTHENTICATED) && !name.equals(PRINCIPALS)) {
            session.setAttribute(name, value);
          }
        });
  }

  static boolean isForCallback(Object attribute) {
    return FOR_CALLBACK.matcher(String.valueOf(attribute)).matches();
  }

  /** The sealed attributes of an entry, if it has any. */
  static Optional<String> sealed(LoginEntry entry) {
    return Optional.ofNullable(
        entry.getAttributes().get(isBegun(entry) ? SEALED_BEGUN : SEALED_LOGIN));
  }

  /** Creates the entry of a login or a begun login with these sealed attributes. */
  static LoginEntry sealedEntry(SimpleSession session, String sealed) {
    boolean login = isLogin(session);
    LoginEntry entry =
        new LoginEntry(
                session.getStartTimestamp().getTime(),
                session.getLastAccessTime().getTime(),
                session.getTimeout(),
                List.of(new LoginPrincipal("", login ? user(session) : NOBODY)),
                Map.of(login ? SEALED_LOGIN : SEALED_BEGUN, sealed))
            .setHost(session.getHost())
            .setTicketOnly(true);
    return login ? entry.setRoles(RealmAccounts.rolesOfObjects(principals(session))) : entry;
  }

  /** True if a user is logged in and the session has not ended. */
  static boolean isLogin(SimpleSession session) {
    return session.getStopTimestamp() == null
        && !session.isExpired()
        && Boolean.TRUE.equals(session.getAttribute(AUTHENTICATED))
        && principals(session) != null
        && !principals(session).isEmpty();
  }

  private static PrincipalCollection principals(SimpleSession session) {
    Object principals = session.getAttribute(PRINCIPALS);
    return principals instanceof PrincipalCollection ? (PrincipalCollection) principals : null;
  }

  /** True if a user is logged in, and all principals are text. */
  static boolean isTextLogin(SimpleSession session) {
    return isLogin(session) && areText(principals(session).asList());
  }

  static boolean areText(Collection<?> principals) {
    return principals.stream().allMatch(String.class::isInstance);
  }

  /** The realms of a login whose principals are objects. */
  static List<String> realmsOfObjects(SimpleSession session) {
    PrincipalCollection all = principals(session);
    return all.getRealmNames().stream()
        .filter(realm -> !areText(all.fromRealm(realm)))
        .collect(Collectors.toList());
  }

  /** Why the principals of a login cannot be sealed. Empty if they can. */
  static Optional<String> notSealed(SimpleSession session) {
    Object first = principals(session).getPrimaryPrincipal();
    return first instanceof String || first instanceof Principal
        ? AttributeJson.obstacle(principals(session))
            .map(why -> "the principal cannot be shared: " + why)
        : Optional.of("the principal has no name");
  }

  /** Creates the entry of a session. A user must be logged in, and all principals must be text. */
  static LoginEntry entry(SimpleSession session) {
    List<LoginPrincipal> names = names(principals(session));
    Map<String, String> texts = new TreeMap<>();
    attributes(session)
        .forEach(
            (name, value) -> {
              if (isText(name, value)) {
                texts.put((String) name, (String) value);
              }
            });
    LoginEntry entry =
        new LoginEntry(
            session.getStartTimestamp().getTime(),
            session.getLastAccessTime().getTime(),
            session.getTimeout(),
            names,
            texts);
    entry.setHost(session.getHost());
    return entry;
  }

  /**
   * Creates the entry for the ticket of a user whose session is not shared, or who has no session.
   *
   * @param roles stored if no realm can look them up by the user's name
   */
  static LoginEntry ticketOnly(
      String user, Collection<String> roles, Optional<Session> session, long nowMillis) {
    Object principals = session.map(s -> s.getAttribute(PRINCIPALS)).orElse(null);
    PrincipalCollection who =
        principals instanceof PrincipalCollection ? (PrincipalCollection) principals : null;
    boolean named = who == null || areText(who.asList());
    List<LoginPrincipal> names =
        who == null || !named ? List.of(new LoginPrincipal("", user)) : names(who);
    LoginEntry entry =
        new LoginEntry(
                nowMillis,
                nowMillis,
                session.orElseGet(SimpleSession::new).getTimeout(),
                names,
                new TreeMap<>())
            .setHost(session.map(Session::getHost).orElse(null))
            .setTicketOnly(true);
    return named ? entry : entry.setRoles(new ArrayList<>(new TreeSet<>(roles)));
  }

  /**
   * Creates the entry of a login whose principals are not text. It has no roles yet: Zeppelin reads
   * them when the browser gets its ticket.
   */
  static LoginEntry unnamed(SimpleSession session) {
    long loginMillis = session.getLastAccessTime().getTime();
    return ticketOnly(user(session), List.of(), Optional.of(session), loginMillis).setRoles(null);
  }

  /** Zeppelin names the user in the same way. */
  private static String user(SimpleSession session) {
    return user(principals(session));
  }

  static String user(PrincipalCollection principals) {
    Object principal = principals.getPrimaryPrincipal();
    return String.valueOf(
        principal instanceof Principal ? ((Principal) principal).getName() : principal);
  }

  /** Principals that are objects become the user's name without a realm. */
  static List<LoginPrincipal> asText(PrincipalCollection principals) {
    return areText(principals.asList())
        ? names(principals)
        : List.of(new LoginPrincipal("", user(principals)));
  }

  private static List<LoginPrincipal> names(PrincipalCollection principals) {
    List<LoginPrincipal> names = new ArrayList<>();
    for (String realm : principals.getRealmNames()) {
      for (Object principal : principals.fromRealm(realm)) {
        names.add(new LoginPrincipal(realm, (String) principal));
      }
    }
    return names;
  }

  /** The attributes that an entry cannot hold. */
  static Map<Object, Object> rest(SimpleSession session) {
    Map<Object, Object> rest = new HashMap<>(attributes(session));
    rest.remove(PRINCIPALS);
    rest.remove(AUTHENTICATED);
    rest.entrySet().removeIf(attribute -> isText(attribute.getKey(), attribute.getValue()));
    return rest;
  }

  static Map<Object, Object> attributes(SimpleSession session) {
    Map<Object, Object> attributes = session.getAttributes();
    return attributes == null ? Collections.emptyMap() : attributes;
  }

  private static boolean isText(Object name, Object value) {
    return name instanceof String && value instanceof String;
  }

  /** Copies the session, to keep it in the memory of this server only. */
  static SimpleSession plain(SimpleSession session) {
    SimpleSession plain = new SimpleSession(session.getHost());
    plain.setId(session.getId());
    plain.setStartTimestamp(session.getStartTimestamp());
    plain.setLastAccessTime(session.getLastAccessTime());
    plain.setTimeout(session.getTimeout());
    plain.setAttributes(session.getAttributes());
    return plain;
  }

  /** The attributes of a session that an entry without a seal holds. */
  static Map<Object, Object> textAttributes(LoginEntry entry) {
    SimplePrincipalCollection principals = new SimplePrincipalCollection();
    entry.getPrincipals().forEach(p -> principals.add(p.getName(), p.getRealm()));
    Map<Object, Object> attributes = new HashMap<>(entry.getAttributes());
    attributes.put(PRINCIPALS, principals);
    attributes.put(AUTHENTICATED, Boolean.TRUE);
    return attributes;
  }

  /** Sets the content of a session from its entry and all its attributes. */
  static void fill(
      SimpleSession session, String id, LoginEntry entry, Map<Object, Object> attributes) {
    session.setId(id);
    session.setHost(entry.getHost());
    session.setStartTimestamp(new Date(entry.getStartMillis()));
    session.setLastAccessTime(new Date(entry.getLastAccessMillis()));
    session.setTimeout(entry.getTimeoutMillis());
    session.setAttributes(attributes);
  }
}
