// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.servlet.Filter;
import javax.servlet.FilterChain;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import javax.ws.rs.core.Response.Status;
import org.apache.shiro.subject.support.SubjectThreadState;
import org.apache.shiro.util.ThreadContext;
import org.apache.shiro.web.env.WebEnvironment;
import org.apache.shiro.web.filter.AccessControlFilter;
import org.apache.shiro.web.filter.mgt.FilterChainManager;
import org.apache.shiro.web.filter.mgt.PathMatchingFilterChainResolver;
import org.apache.shiro.web.servlet.AbstractFilter;
import org.apache.shiro.web.util.WebUtils;
import org.apache.zeppelin.clustering.hooks.ClusterAudit;
import org.apache.zeppelin.clustering.hooks.ClusterLogins;
import org.apache.zeppelin.clustering.hooks.TokenUser;
import org.eclipse.jetty.http.BadMessageException;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates requests with an API token. It is the first filter of each rule in {@code [urls]}
 * of {@code shiro.ini}, so the other filters of the rule check the token's user. Requests without
 * such a token pass unchanged. Thread safe.
 */
final class TokenFilter extends AbstractFilter {

  private static final Logger LOGGER = LoggerFactory.getLogger(TokenFilter.class);

  private static final Pattern HEADER =
      Pattern.compile("(?i:Bearer) +(" + TokenUser.PREFIX + ".*)");
  private static final Pattern LOGIN_PATH = Pattern.compile("/api/(login|security/ticket)(/.*)?");

  /** These filters demand their own credentials even from an authenticated user. */
  private static final Set<String> ZEPPELIN_LOGINS =
      Set.of(
          "org.apache.zeppelin.realm.jwt.KnoxAuthenticationFilter",
          "org.apache.zeppelin.realm.kerberos.KerberosAuthenticationFilter");

  /** So do these, and they can also check rights. */
  private static final Set<String> PAC4J_LOGINS =
      Set.of("org.pac4j.jee.filter.SecurityFilter", "io.buji.pac4j.filter.SecurityFilter");

  private static final Pattern AUTHORIZERS_FOR_ALL =
      Pattern.compile("(?i)(none|isAuthenticated|isFullyAuthenticated|csrfCheck|[, +])*");

  private final ClusterLogins logins;
  private final ClusterAudit audit;

  TokenFilter(ClusterLogins logins, ClusterAudit audit) {
    this.logins = logins;
    this.audit = audit;
  }

  /** Call this while a web application starts. Does nothing if Zeppelin has no logins. */
  void addToShiro() {
    WebEnvironment shiro = WebUtils.getWebEnvironment(ContextHandler.getCurrentContext());
    if (shiro == null) {
      return;
    }
    logins.shiroStarts(shiro.getSecurityManager());
    if (!(shiro.getFilterChainResolver() instanceof PathMatchingFilterChainResolver)) {
      LOGGER.warn("API tokens are not accepted: shiro.ini sets its own filterChainResolver");
      return;
    }
    FilterChainManager rules =
        ((PathMatchingFilterChainResolver) shiro.getFilterChainResolver()).getFilterChainManager();
    OidcClients clients = new OidcClients();
    for (String url : rules.getChainNames()) {
      List<Filter> filters = rules.getChain(url);
      filters.replaceAll(filter -> adapted(filter, clients));
      filters.addAll(0, List.of(this, new PageLogin()));
    }
  }

  private static Filter adapted(Filter filter, OidcClients clients) {
    // Zeppelin has no page at Shiro's default, so the filter would refuse the login itself.
    if (filter instanceof AccessControlFilter
        && AccessControlFilter.DEFAULT_LOGIN_URL.equals(
            ((AccessControlFilter) filter).getLoginUrl())) {
      ((AccessControlFilter) filter).setLoginUrl("/api/login");
    }
    String type = filter.getClass().getName();
    if (PAC4J_LOGINS.contains(type)) {
      clients.prepare(filter);
      return new ExternalLogin(filter, admitsAllUsers(filter));
    }
    return ZEPPELIN_LOGINS.contains(type) ? new ExternalLogin(filter, true) : filter;
  }

  /** Uses reflection, because pac4j is not part of Zeppelin. */
  static boolean admitsAllUsers(Object pac4jFilter) {
    try {
      Object names = pac4jFilter.getClass().getMethod("getAuthorizers").invoke(pac4jFilter);
      return names == null || AUTHORIZERS_FOR_ALL.matcher((String) names).matches();
    } catch (ReflectiveOperationException e) {
      LOGGER.warn("API tokens do not pass a filter of pac4j: its authorizers cannot be read", e);
      return false;
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    try {
      authenticate(request, response, chain);
    } catch (ServletException | RuntimeException e) {
      Optional<BadMessageException> refusal = refusalIn(e).filter(any -> !response.isCommitted());
      if (refusal.isEmpty()) {
        throw e;
      }
      refuse(response, Status.fromStatusCode(refusal.get().getCode()), refusal.get().getReason());
    }
  }

  /**
   * Finds a lock-out or a failure of the directory, which later filters have wrapped. Jetty would
   * answer with a page, which programs cannot read.
   */
  private static Optional<BadMessageException> refusalIn(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(BadMessageException.class::isInstance)
        .map(BadMessageException.class::cast)
        .findFirst()
        .filter(refusal -> refusal.getCode() == 403 || refusal.getCode() == 500);
  }

  private void authenticate(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest http = (HttpServletRequest) request;
    Matcher header = HEADER.matcher(String.valueOf(http.getHeader("Authorization")));
    String token = header.matches() ? header.group(1) : http.getHeader(TokenUser.HEADER);
    if (token == null || token.isBlank()) {
      chain.doFilter(request, response);
      return;
    }
    Optional<TokenUser> user;
    try {
      user = logins.userOfToken(token.replaceFirst("^(?i:Bearer) +", ""));
    } catch (IOException e) {
      refuse(response, Status.SERVICE_UNAVAILABLE, e.getMessage());
      return;
    }
    if (user.isEmpty()) {
      audit.tokenRefused();
      ((HttpServletResponse) response)
          .setHeader("WWW-Authenticate", "Bearer error=\"invalid_token\"");
      refuse(
          response,
          Status.UNAUTHORIZED,
          "The API token is unknown, revoked or expired. Log in and create another one. If other"
              + " servers accept the token, this one lacks the account of its user");
      return;
    }
    audit.tokenAccepted(user.get());
    if (LOGIN_PATH.matcher(String.valueOf(WebUtils.getPathWithinApplication(http))).matches()) {
      refuse(
          response,
          Status.FORBIDDEN,
          "An API token cannot log in, log out or get a ticket. Send it with each REST call");
      return;
    }
    SubjectThreadState thread =
        new SubjectThreadState(new TokenSubject(user.get(), request, response));
    thread.bind();
    try {
      chain.doFilter(request, response);
    } finally {
      thread.restore();
    }
  }

  private static void refuse(ServletResponse response, Status status, String message)
      throws IOException {
    JsonObject body = new JsonObject();
    body.addProperty("status", status.name());
    body.addProperty("message", message);
    ((HttpServletResponse) response).setStatus(status.getStatusCode());
    response.setContentType("application/json");
    response.getOutputStream().write(body.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Applies the filter of a login service only to requests without a token. */
  private static final class ExternalLogin extends AbstractFilter {
    private final Filter filter;
    private final boolean admitsAllUsers;

    ExternalLogin(Filter filter, boolean admitsAllUsers) {
      this.filter = filter;
      this.admitsAllUsers = admitsAllUsers;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      if (!(ThreadContext.getSubject() instanceof TokenSubject)) {
        filter.doFilter(request, response, chain);
      } else if (admitsAllUsers) {
        chain.doFilter(request, response);
      } else {
        refuse(
            response,
            Status.FORBIDDEN,
            "An API token cannot use this URL, because an authorizer of pac4j protects it. Log in,"
                + " or ask an administrator to use roles[...] in shiro.ini instead");
      }
    }
  }
}
