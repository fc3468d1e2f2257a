// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.eclipse.jetty.http.BadMessageException;
import org.eclipse.jetty.http.HttpStatus;

/**
 * The roles of a user are unknown, so no right can be decided. The message is for the user. A
 * request gets status 500, because status 503 would take all servers out of the load balancer.
 */
public final class DirectoryException extends BadMessageException {

  private static final long serialVersionUID = 1L;

  public DirectoryException(String user) {
    super(
        HttpStatus.INTERNAL_SERVER_ERROR_500,
        "Cannot read the roles of user "
            + user
            + ": the directory server or database of logins does not answer in time, or refuses"
            + " Zeppelin. Try again later, or tell an administrator");
  }

  /** Jetty's message would begin with the status. */
  @Override
  public String getMessage() {
    return getReason();
  }
}
