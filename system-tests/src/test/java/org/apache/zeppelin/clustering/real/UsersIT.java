// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about what belongs to one user. Notes stay after each class. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  LockOutCases.class,
  AdministratorCases.class,
  PersonalCases.class,
  ClientAddressCases.class,
  UserCases.class,
  DifferingServersCases.class
})
public class UsersIT {
  static final int SERVERS = 2;
  static final String PASSWORD = "pw";

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS),
          "zeppelin.notebook.cron.enable=true",
          "zeppelin.server.allowed.origins=http://localhost",
          "zeppelin.notebook.public=false") {
        @Override
        Map<String, String> environment(TemporaryFolder files) throws IOException {
          return AuditCases.withAuditLog(dir());
        }

        @Override
        int servers() {
          return UsersIT.SERVERS;
        }

        @Override
        String[] options(TemporaryFolder files) throws IOException {
          String name = OddAccounts.class.getName().replace('.', '/') + ".class";
          for (int server = 1; server <= servers(); server++) {
            Path copy = dir().resolve("n" + server + "/conf/" + name);
            Files.createDirectories(copy.getParent());
            try (InputStream code = OddAccounts.class.getResourceAsStream("/" + name)) {
              Files.copy(code, copy);
            }
          }
          Path shiro = files.newFile().toPath();
          Files.writeString(
              shiro,
              "[users]\nann = pw, admin\nbob = pw, guest\ncat = pw\nCat.New@corp = pw\ndan = pw\n"
                  + "eve = pw\nlee = pw\nLEE = pw\nmax = pw, admin, guest\nned = pw\n"
                  + Logins.MAIN
                  + "odd = "
                  + OddAccounts.class.getName()
                  + "\nodd.realm = $iniRealm\n"
                  + "[roles]\nadmin = *\nguest = *\n[urls]\n/api/version = anon\n/** = authc\n");
          return settingsAnd("--shiro", shiro.toString());
        }

        @Override
        void begin() {}

        @Override
        void cleanUp() {}
      };

  static RealCluster as(String user) throws IOException, InterruptedException {
    return SHARED.cluster().as(SERVERS, URLEncoder.encode(user, StandardCharsets.UTF_8), PASSWORD);
  }

  /** Runs the command line as this user against server 2, and returns its output. */
  static String command(String user, int status, String... arguments)
      throws IOException, InterruptedException {
    // Only its owner can read a temporary file.
    Path login = Files.createTempFile(SHARED.dir().getParent(), "", "");
    Files.writeString(login, user + ":" + PASSWORD);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--login", login.toString(), "--url", SHARED.cluster().url(2)));
    return CommandLine.at(SHARED.dir(), 2, status, all.toArray(new String[0]));
  }
}
