// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

/** Calls of the JAX-RS filter for the audit log, on the thread that handles the REST call. */
public interface ClusterAudit {

  /** Called while a web application of Zeppelin starts, after Shiro. */
  void applicationStarts();

  /** Called for a request with a valid API token, before Shiro's rules for its URL apply. */
  void tokenAccepted(TokenUser user);

  /** Called for a request with an API token that is not valid. */
  void tokenRefused();

  /**
   * Called when an HTTP request has passed Shiro. Not called for a forwarded call.
   *
   * @param path the part after {@code /api/}, still URL-encoded, with the query
   */
  void passed(String path, ClusterRest.Asker asker, byte[] body);

  /** Called on the owner of the call's note, immediately before Zeppelin handles the call. */
  void admitted(ClusterRest.Call call);

  /**
   * Called before the answer to an HTTP request is sent. Not called for a forwarded call.
   *
   * @param unavailable true if the answer says that the cluster was not available
   */
  void answered(int status, boolean unavailable);
}
