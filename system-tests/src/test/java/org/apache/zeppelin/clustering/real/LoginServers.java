// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.rules.TemporaryFolder;

/**
 * Shared servers on which a login is valid on all servers. Their shiro.ini has no section [main].
 * Notes and settings stay after each class.
 */
final class LoginServers extends SharedServers {

  static final LoginServers THREE = new LoginServers();

  /** The status of a request without a valid login. */
  static final int REDIRECTED_TO_LOGIN = 302;

  /** With one more login, the oldest one of the user ends. */
  static final int LOGINS_PER_USER = 10;

  private static final String USERS =
      "[users]\nann = spring, role1\nbob = autumn, role2\ncat = winter, role1\n"
          + "dan = summer, admin\neve = rain, role1\nfay = snow\n";
  private static final String RULES =
      "[roles]\nrole1 = *\nrole2 = *\nadmin = *\n" + "[urls]\n/api/version = anon\n/** = authc\n";

  private LoginServers() {}

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    Path shiro = files.newFile("shiro.ini").toPath();
    Files.writeString(shiro, USERS + RULES);
    return new String[] {
      "--shiro",
      shiro.toString(),
      "--set",
      "zeppelin.server.allowed.origins=*",
      "--set",
      "zeppelin.notebook.public=false",
      "--set",
      "zeppelin.session.check_interval=3000",
      "--set",
      "zeppelin.cluster.login.max.per.user=" + LOGINS_PER_USER
    };
  }

  @Override
  void begin() {}

  @Override
  void cleanUp() throws IOException, InterruptedException {
    cluster().awaitOnline(SERVERS);
  }

  /** Logs a user in at the server, as soon as it accepts logins. */
  Person login(int server, String name, String password) throws IOException, InterruptedException {
    return cluster()
        .await(
            name + " logs in",
            () -> Person.login(cluster(), cluster().url(server), name, password),
            person -> true);
  }

  /** Sends the operation without data, and waits for the answer. */
  void hears(Browser browser, String question, String answer) throws Exception {
    browser.say(question, new JsonObject());
    cluster().await(answer, () -> browser.heard(answer), heard -> !heard.isEmpty());
  }

  /** Waits until a request of this person to the server is answered with the status. */
  void awaitStatus(Person person, int server, int status) throws IOException, InterruptedException {
    cluster()
        .await(
            "status " + status + " of server " + server,
            () -> person.status(cluster().url(server)),
            s -> s == status);
  }
}
