// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.SecuritySettings;

/** The warning for a server whose ports need no authentication. */
public final class SecurityWarning {

  private SecurityWarning() {}

  public static String warning(ClusterSettings settings) {
    return "The ports "
        + Membership.port(settings.self())
        + " and "
        + settings.servicePort()
        + " on "
        + settings.bind()
        + " need no authentication ("
        + SecuritySettings.INSECURE
        + " is true). Every client that reaches them can run code on this server. Allow access only"
        + " from a trusted network";
  }
}
