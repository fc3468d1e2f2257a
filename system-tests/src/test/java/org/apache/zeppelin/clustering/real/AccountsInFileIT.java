// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The suite for logins with the section [users] of shiro.ini. */
public class AccountsInFileIT extends CompanyLogin {

  @Override
  void start() throws Exception {
    startBalancer();
    Map<String, String> passwords = new HashMap<>();
    for (String user : List.of("ann", "bob", "eve")) {
      passwords.put(user + " = CHANGE-ME", user + " = of-" + user);
    }
    launch(SERVERS, shiroOfPage("Accounts in the file", passwords));
  }
}
