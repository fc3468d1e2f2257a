// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.eclipse.jetty.http.BadMessageException;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Logins cannot be checked because there is no majority. Jetty answers the request with status 503.
 * A redirect to the login page would replace the cookie of a session that may still be valid.
 *
 * <p>Also the refusal of a new login, with another status.
 */
final class LoginUnavailableException extends BadMessageException {

  private static final long serialVersionUID = 1L;

  private LoginUnavailableException(int status, MetadataException cause) {
    super(status, cause.getMessage(), cause);
  }

  private LoginUnavailableException(int status, String message) {
    super(status, message);
  }

  /** Has status 429, because status 503 would take the server out of the load balancer. */
  static LoginUnavailableException tooMany() {
    return new LoginUnavailableException(
        HttpStatus.TOO_MANY_REQUESTS_429,
        "Too many logins have begun on this server. Try again in a minute");
  }

  static LoginUnavailableException lockedOut(String user) {
    return new LoginUnavailableException(
        HttpStatus.FORBIDDEN_403,
        "User " + user + " is locked out. An administrator can lift the lock-out");
  }

  /**
   * A write that the cluster rejects gets status 500: it would fail on each server, and status 503
   * would take them all out of the load balancer.
   */
  static LoginUnavailableException ofWrite(MetadataException failure) {
    return new LoginUnavailableException(
        failure instanceof MetadataUnavailableException
            ? HttpStatus.SERVICE_UNAVAILABLE_503
            : HttpStatus.INTERNAL_SERVER_ERROR_500,
        failure);
  }

  /** For writes. */
  static void rethrow(Runnable work) {
    try {
      work.run();
    } catch (MetadataException e) {
      throw ofWrite(e);
    }
  }

  static <T> T rethrow(Supplier<T> work) {
    try {
      return work.get();
    } catch (MetadataException e) {
      throw new LoginUnavailableException(HttpStatus.SERVICE_UNAVAILABLE_503, e);
    }
  }
}
