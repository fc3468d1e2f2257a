// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One row of the table in {@link RestAnswers}. Immutable. */
final class Route {

  /** Who may call a route if Zeppelin has logins. */
  enum Access {
    /** Also a caller without a login, if shiro.ini lets the request pass. */
    EVERYBODY,
    /** Every user who is logged in. The handler shows or changes only that user's part. */
    USERS,
    ADMINS
  }

  /** Answers a request. {@link RestAnswers} maps its exceptions to statuses. */
  @FunctionalInterface
  interface Handler {
    Outcome answer(Request request) throws IOException;
  }

  final String method;
  final String template;
  final Access access;
  final Handler handler;
  private final Pattern path;

  /**
   * @param path after {@code cluster/}. {@code {name}} matches one segment, and {@code {name...}}
   *     also slashes, which the names of users and interpreter groups can contain
   */
  Route(String method, String path, Access access, Handler handler) {
    this.method = method;
    this.template = path;
    this.access = access;
    this.handler = handler;
    String pattern = path.replaceAll("\\{\\w+}", "([^/]+)").replaceAll("\\{\\w+\\.{3}}", "(.+)");
    // A name that can contain a slash can also end with one.
    this.path = Pattern.compile(path.endsWith("...}") ? pattern : pattern + "/*", Pattern.DOTALL);
  }

  /** Returns the values of the placeholders; empty if the path is another one. */
  Optional<List<String>> match(String given) {
    Matcher parts = path.matcher(given);
    return parts.matches()
        ? Optional.of(
            IntStream.rangeClosed(1, parts.groupCount())
                .mapToObj(parts::group)
                .collect(Collectors.toList()))
        : Optional.empty();
  }
}
