// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import java.io.IOException;
import java.util.regex.Pattern;
import javax.servlet.FilterChain;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import javax.servlet.http.HttpServletResponseWrapper;
import org.apache.shiro.web.servlet.AbstractFilter;
import org.apache.shiro.web.util.WebUtils;

/**
 * Leads a browser that opens the page "Cluster" without a login to Zeppelin's start page, whose
 * script {@code menu.js} leads it back. The usual way, through {@code api/login}, loses the target.
 * Thread safe.
 */
final class PageLogin extends AbstractFilter {

  private static final Pattern PAGE = Pattern.compile("/api/cluster/console/?");
  private static final Pattern REST_LOGIN = Pattern.compile("[^?]*/api/login(;.*)?");

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    HttpServletRequest http = (HttpServletRequest) request;
    if (!PAGE.matcher(String.valueOf(WebUtils.getPathWithinApplication(http))).matches()) {
      chain.doFilter(request, response);
      return;
    }
    String start = http.getContextPath() + "/?then=cluster";
    chain.doFilter(
        request,
        new HttpServletResponseWrapper((HttpServletResponse) response) {
          @Override
          public void sendRedirect(String location) throws IOException {
            super.sendRedirect(REST_LOGIN.matcher(location).matches() ? start : location);
          }
        });
  }
}
