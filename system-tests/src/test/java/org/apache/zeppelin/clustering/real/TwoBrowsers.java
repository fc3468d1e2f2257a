// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.rules.TemporaryFolder;

/**
 * Two servers with logins. Ann has the new web interface of server 1 in Chromium, and Bob the
 * classic one of server 2. {@code -Dcluster.pictures=DIR} saves screenshots.
 */
final class TwoBrowsers extends SharedServers {
  /** Ann and Bob. */
  final List<Typist> users = new ArrayList<>();

  /** Its requests are those of Ann. */
  RealCluster rest;

  TwoBrowsers() {
    super(Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS));
  }

  @Override
  int servers() {
    return 2;
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    Path shiro = files.newFile().toPath();
    Logins.write(shiro);
    return settingsAnd("--shiro", shiro.toString());
  }

  @Override
  protected void before() throws Throwable {
    assumeTrue("needs chromedriver", LocalProgram.find("chromedriver").isPresent());
    super.before();
  }

  @Override
  void begin() throws IOException, InterruptedException {
    rest = cluster().as(2, "ann", "spring");
  }

  /** Starts the browsers, unless an earlier case has. */
  void open() throws Exception {
    for (String name : List.of("ann", "bob").subList(users.size(), 2)) {
      boolean classic = name.equals("bob");
      Typist user = new Typist(rest, name + (classic ? "-classic" : "-new"));
      users.add(user);
      user.browser.devTools("Browser.setDownloadBehavior", Map.of("behavior", "deny"));
      enter(user);
    }
  }

  /** Leaves the present page of a user, and opens the start page with a new login. */
  void enter(Typist user) throws Exception {
    int server = users.indexOf(user) + 1;
    String name = server == 1 ? "ann" : "bob";
    user.logIn(rest.url(server), server == 2, name, Office.PASSWORDS.get(name));
  }

  /** Each case has its own notes. */
  @Override
  void cleanUp() {}

  @Override
  void stop() throws IOException, InterruptedException {
    try {
      for (Typist user : users) {
        user.close();
      }
    } finally {
      users.clear();
      super.stop();
    }
  }

  static void picture(Typist user, String name) throws IOException, InterruptedException {
    String directory = System.getProperty("cluster.pictures");
    if (directory != null) {
      Files.write(Path.of(directory, name + "-" + user + ".png"), user.browser.screenshot());
    }
  }
}
