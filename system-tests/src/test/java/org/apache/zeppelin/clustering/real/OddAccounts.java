// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.List;
import org.apache.shiro.realm.SimpleAccountRealm;
import org.apache.zeppelin.clustering.ForJava11;

/** Adds accounts that a directory can have, but the syntax of shiro.ini cannot. Servers load it. */
@ForJava11
public final class OddAccounts {

  /**
   * Has each character that a path cannot carry, or that has a meaning in a URL. It has no space,
   * because Zeppelin's interpreter.sh could then not start a process for this user.
   */
  static final String ALL_IN_ONE = "jü\\r;g/en%2f+";

  static final List<String> NAMES =
      List.of("jürgen", "corp\\kim", "a;b", "ops/lee/", "mary ann", "100%", "c++", "..", "-");

  /** Shiro calls this for a line of shiro.ini. */
  public void setRealm(SimpleAccountRealm realm) {
    // The realm reads the section [users] only while it has no accounts.
    realm.init();
    realm.addAccount(ALL_IN_ONE, "pw");
    for (String name : NAMES) {
      realm.addAccount(name, "pw");
    }
  }
}
