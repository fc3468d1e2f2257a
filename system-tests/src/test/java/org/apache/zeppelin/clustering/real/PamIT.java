// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The suite for logins with libpam and pam_unix, beside a realm of the site. Each server has a
 * mount namespace with its own accounts, so this needs root.
 */
public class PamIT extends CompanyLogin {

  private Path system() {
    return dir.resolveSibling("system");
  }

  @Override
  Map<String, String> variables() {
    return Map.of(Launcher.JAVA_VARIABLE, system().toString());
  }

  @Override
  void start() throws Exception {
    assumeTrue("mount namespaces need root", RealCluster.hasMachines());
    Path system = system();
    Files.write(
        Files.createDirectories(system.resolve("pam.d")).resolve("zeppelin"),
        List.of("auth required pam_unix.so nodelay", "account required pam_unix.so"));
    List<String> accounts = new ArrayList<>(List.of("root:x:0:0::/root:/bin/sh"));
    List<String> passwords = new ArrayList<>();
    for (String user : List.of("ann", "bob", "eve")) {
      accounts.add(user + ":x:" + (5_000 + accounts.size()) + ":100::/:/bin/false");
      passwords.add(user + ":" + openssl("passwd -6 of-" + user).strip() + ":1::::::");
    }
    Files.write(system.resolve("passwd"), accounts);
    Files.write(system.resolve("shadow"), passwords);
    Files.write(
        system.resolve("group"),
        List.of("root:x:0:", "users:x:100:", "admin:x:5000:ann", "analysts:x:5001:ann,bob"));
    Path java = Files.createDirectory(system.resolve("bin")).resolve("java");
    Files.write(
        java,
        List.of(
            "#!/bin/sh",
            // A confined process cannot mount.
            "[ -z \"$ZEPPELIN_CLUSTER_LAUNCHED_BY\" ] || exec '"
                + Launcher.JAVA
                + "/bin/java' \"$@\"",
            "exec unshare --mount sh -ec 'for name in pam.d passwd shadow group; do",
            "  mount --bind \"$0/$name\" \"/etc/$name\"",
            "done; exec \"$@\"' '" + system + "' '" + Launcher.JAVA + "/bin/java' \"$@\""));
    assertTrue(java.toFile().setExecutable(true));

    String own = OwnRealm.class.getName().replace('.', '/') + ".class";
    try (InputStream code = getClass().getResourceAsStream("/" + own)) {
      addToConf(own, code.readAllBytes());
    }
    startBalancer();
    String service = "pam.service = zeppelin";
    launch(
        SERVERS,
        shiroOfPage("PAM", Map.of(service, service + "\nown = " + OwnRealm.class.getName())));
  }

  @Override
  void atTheEnd() throws Exception {
    expect(403, new Visitor().form(front + "/api/login", "userName=ann&password=wrong"));
    expect(200, logIn(new Visitor(), "own", url(running.get(0))));
    String status =
        soon(
            "a warning of another server",
            () -> ann.get(url(running.get(1)) + "/api/cluster/status").body(),
            text -> text.contains("Some logins are valid on one server only."));
    for (String part : List.of("Realm ofTheSite of shiro.ini", "X500Principal", "as a String")) {
      assertTrue(status, status.contains(part));
    }
    assertFalse(status, status.contains("Realm pam"));
  }
}
