// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes a shiro.ini with three users: ann with the password spring, bob with autumn, and eve with
 * winter.
 */
public final class Logins {

  /**
   * A section [main] of a plain Zeppelin. A login outlasts the hours by which tests move clocks.
   */
  static final String MAIN =
      "[main]\n"
          + "sessionManager = org.apache.shiro.web.session.mgt.DefaultWebSessionManager\n"
          + "securityManager.sessionManager = $sessionManager\n"
          + "securityManager.sessionManager.globalSessionTimeout = 86400000\n"
          + "shiro.loginUrl = /api/login\n";

  /** Releases of the module up to 0.6.0 share logins only with these lines after {@link #MAIN}. */
  static final String STORE =
      "sessionDAO = org.apache.zeppelin.clustering.login.ClusterSessionDAO\n"
          + "sessionManager.sessionDAO = $sessionDAO\n";

  private Logins() {}

  /** Writes a file that does not name the module. */
  public static void write(Path file) throws IOException {
    write(file, MAIN);
  }

  /** Writes the file for a cluster that has servers of an earlier release of the module. */
  public static void writeWithStore(Path file) throws IOException {
    write(file, MAIN + STORE);
  }

  private static void write(Path file, String main) throws IOException {
    Files.writeString(
        file,
        "[users]\nann = spring, admin\nbob = autumn, guest\neve = winter, guest\n"
            + main
            + "[roles]\nadmin = *\nguest = *\n[urls]\n/api/version = anon\n/** = authc\n");
  }
}
