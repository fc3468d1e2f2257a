// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import java.nio.file.Path;
import java.util.List;

/** Gives the server's account another home, so that paragraphs can have its former one. Pure. */
public final class AccountMove {

  public static final String NEW_HOME = "/var/lib/zeppelin-account";

  /** Begins the command by which a program recognises the advice to move. */
  public static final String USERMOD = "usermod -d " + NEW_HOME;

  private AccountMove() {}

  /** Lines for the shell of root. usermod refuses an account in use, so it precedes the moves. */
  public static List<String> commands(Path old, String user) {
    // The home can be a link.
    String find = "find -H " + old + " -maxdepth 1 \\( ";
    return List.of(
        "install -d -m 700 -o " + user + " " + NEW_HOME,
        USERMOD + " " + user,
        find
            + "-name .ssh -o -name .zeppelin-login -o -name .bash_history \\) -exec mv -t "
            + NEW_HOME
            + " {} +",
        find + "-name '.bash*' -o -name .profile \\) -exec cp -p -t " + NEW_HOME + " {} +");
  }
}
