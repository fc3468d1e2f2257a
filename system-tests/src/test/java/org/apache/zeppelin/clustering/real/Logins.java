// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a shiro.ini with three users: ann with the password spring, bob with autumn, and eve with
 * winter.
 */
public final class Logins {

  private Logins() {}

  /** Writes the file for a cluster in which a login is valid on all servers. */
  public static void writeShared(Path file) throws IOException {
    write(file);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (line.equals("[main]")) {
        lines.addAll(Files.readAllLines(Balancer.conf("shiro-cluster.ini")));
      } else if (!line.contains("essionManager") && !line.startsWith("shiro.loginUrl")) {
        lines.add(line);
      }
    }
    Files.write(file, lines);
  }

  /** Writes the file with separate logins for each server. */
  public static void write(Path file) throws IOException {
    Files.writeString(
        file,
        String.join(
            "\n",
            "[users]",
            "ann = spring, admin",
            "bob = autumn, guest",
            "eve = winter, guest",
            "[main]",
            "sessionManager = org.apache.shiro.web.session.mgt.DefaultWebSessionManager",
            "securityManager.sessionManager = $sessionManager",
            "shiro.loginUrl = /api/login",
            "[roles]",
            "admin = *",
            "guest = *",
            "[urls]",
            "/api/version = anon",
            "/** = authc",
            ""));
  }
}
