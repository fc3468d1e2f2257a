// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares pac4j for concurrent requests, before a web application serves the first one. Uses
 * reflection, because pac4j is not part of Zeppelin. Not thread safe.
 *
 * <p>A server that cannot read the provider's discovery document logs out users whose token has
 * expired, until it succeeds. pac4j drops the refresh token if the answer to a renewal has none, so
 * the user must log in at the next expiry. Of two tabs that show the provider's page, only the
 * newer one can complete its login.
 */
final class OidcClients {

  private static final Logger LOGGER = LoggerFactory.getLogger(OidcClients.class);

  /** The page "Cluster" sends this header with its REST calls. */
  private static final String NO_LOGIN = "X-Zeppelin-No-Login";

  private static final String AJAX = "org.pac4j.core.http.ajax.";

  private final Set<Object> prepared = new HashSet<>();

  /** Prepares each client of the filter once. Calls the provider, and only logs a failure. */
  void prepare(Object filter) {
    try {
      Object clients = call(call(filter, "getConfig"), "getClients");
      for (Object client : (List<?>) call(clients, "findAllClients")) {
        if (client.getClass().getName().startsWith("org.pac4j.oidc.") && prepared.add(client)) {
          // The list decides whether the requested page is stored, the client stores the rest.
          protectBegunLogins(clients);
          protectBegunLogins(client);
          initialize(client);
        }
      }
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOGGER.warn("OpenID Connect is not prepared: check the provider and shiro.ini", e);
    }
  }

  /**
   * Each of these parts initializes itself at its first use, and a second thread does not wait for
   * that. If this thread renews a token, it fails and the user is logged out.
   */
  private static void initialize(Object client) throws ReflectiveOperationException {
    Object provider = call(client, "getConfiguration");
    for (Object part : List.of(provider, client)) {
      // By default, pac4j gives up until the next restart after three failures.
      part.getClass().getMethod("setMaxAttempts", int.class).invoke(part, -1);
    }
    call(client, "init");
    call(call(client, "getProfileCreator"), "init");
    call(call(call(provider, "findLogoutHandler"), "getStore"), "init");
  }

  /** A session has one begun login, so a page that polls would replace that of another tab. */
  private static void protectBegunLogins(Object client) throws ReflectiveOperationException {
    Class<?> type = Class.forName(AJAX + "AjaxRequestResolver");
    Object plain =
        Class.forName(AJAX + "DefaultAjaxRequestResolver").getConstructor().newInstance();
    Object configured = Optional.ofNullable(call(client, "getAjaxRequestResolver")).orElse(plain);
    Method header =
        Class.forName("org.pac4j.core.context.WebContext")
            .getMethod("getRequestHeader", String.class);
    InvocationHandler resolver =
        (proxy, method, arguments) -> {
          try {
            if (method.getDeclaringClass() != type
                || ((Optional<?>) header.invoke(arguments[0], NO_LOGIN)).isEmpty()) {
              return method.invoke(configured, arguments);
            } else if (method.getName().equals("isAjax")) {
              return true;
            }
            // Status 401. If it is returned, pac4j drops the page that the other tab asked for.
            throw (RuntimeException) method.invoke(plain, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    client
        .getClass()
        .getMethod("setAjaxRequestResolver", type)
        .invoke(
            client, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, resolver));
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }
}
