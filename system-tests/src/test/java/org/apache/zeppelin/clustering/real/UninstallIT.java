// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Tests that the removal restores the files of the release and of the user. */
public class UninstallIT extends InstallScripts {

  private static final Path JAR = Path.of(System.getProperty("cluster.jar"));

  @Test
  public void uninstallingRestoresAFreshRelease() throws Exception {
    Map<String, String> before = digest(home);
    install(JAR, "--set", "zeppelin.cluster.addr=a:1");
    assertEquals(List.of(JAR.getFileName().toString()), modules());
    assertArrayEquals(
        Files.readAllBytes(JAR),
        Files.readAllBytes(home.resolve("lib").resolve(JAR.getFileName())));
    Map<String, String> installed = digest(home);
    before.forEach((file, about) -> assertEquals(file, about, installed.get(file)));
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void uninstallingRestoresTheFilesOfTheUser() throws Exception {
    Files.writeString(home.resolve("conf/zeppelin-site.xml"), "<configuration/>");
    for (String text :
        List.of(USERS_ENV, "", "\n", "#", "export A=b", "export A=b \\\n", "export A=b \\")) {
      usersEnv(text);
      Map<String, String> before = digest(home);
      install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1");
      assertTrue(text, start(home).get("server").contains(AGENT));
      uninstall();
      assertEquals(text, before, digest(home));
    }
  }

  @Test
  public void installationWorksWithoutHardLinks() throws Exception {
    usersEnv(USERS_ENV);
    Map<String, String> before = digest(home);
    shim("ln", "exit 1");
    install(module("1.0"));
    install(module("2.0"));
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void uninstallingKeepsLaterChangesOfTheUser() throws Exception {
    usersEnv(USERS_ENV);
    install(module("1.0"));
    String changed = Files.readString(env()).replace("-Dusers", "-Dmine") + "export B=c";
    Files.writeString(env(), changed);
    uninstall();
    assertEquals("export ZEPPELIN_JAVA_OPTS=-Dmine\nexport B=c", Files.readString(env()));
    assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(env())));
    assertFalse(digest(home).toString().contains("zeppelin-cluster"));
  }

  @Test
  public void uninstallingKeepsUserLinesInAFileOfTheInstallation() throws Exception {
    install(module("1.0"));
    Files.writeString(env(), Files.readString(env()) + "export B=c\n");
    uninstall();
    assertEquals("export B=c\n", Files.readString(env()));
  }

  @Test
  public void uninstallingKeepsAFileModeThatTheUserChanged() throws Exception {
    usersEnv(USERS_ENV);
    install(module("1.0"));
    Files.setPosixFilePermissions(env(), PosixFilePermissions.fromString("rw-------"));
    uninstall();
    assertEquals(USERS_ENV, Files.readString(env()));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(env())));
  }

  @Test
  public void reinstallingRestoresALineThatTheUserDisabled() throws Exception {
    usersEnv(USERS_ENV);
    install(module("1.0"));
    Files.writeString(env(), Files.readString(env()).replace("\n. ", "\n# . "));
    assertFalse(start(home).get("server").contains(AGENT));
    install(module("1.0"));
    assertEquals(1, count(start(home).get("server"), AGENT));
    uninstall();
    assertEquals(USERS_ENV, Files.readString(env()));
  }

  /** Zeppelin does not start with a class that it lacks, and needs all other lines. */
  @Test
  public void uninstallingDisablesOnlyItsOwnLinesInShiroIni() throws Exception {
    Path shiro = top.resolve("shiro.ini");
    Files.createSymbolicLink(home.resolve("conf/shiro.ini"), shiro);
    String text =
        Logins.MAIN
            + Logins.STORE.replace("$sessionDAO", "$store").replaceFirst("^sessionDAO", "store")
            + "other = $storeOfRealm\n"
            + Files.readString(Balancer.conf("shiro-oidc.ini"));
    Files.writeString(shiro, text);
    Files.setPosixFilePermissions(shiro, PosixFilePermissions.fromString("rw-------"));
    install(module("1.0"));
    assertTrue(uninstall().contains(shiro.toString()));
    assertEquals(
        text.replaceAll("(?m)^(store|sessionManager\\.sessionDAO) =", "#$0"),
        Files.readString(shiro));
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(shiro)));
  }

  @Test
  public void uninstallingKeepsTheDataOfTheCluster() throws Exception {
    Path data = Files.createDirectory(home.resolve("cluster"));
    install(module("1.0"));
    assertTrue(uninstall().contains(data.toString()));
    assertTrue(Files.isDirectory(data));
    Path elsewhere = Files.createDirectory(top.resolve("it's data"));
    install(module("1.0"), "--set", "zeppelin.cluster.dir=" + elsewhere);
    assertTrue(uninstall().contains(elsewhere.toString()));
  }

  @Test
  public void uninstallingWarnsThatTheDataOfTheClusterHasTheNotes() throws Exception {
    Files.createDirectories(home.resolve("cluster/notes"));
    install(module("1.0"));
    String output = uninstall();
    assertTrue(output, output.contains("Do not delete it, it has the notes"));
    assertFalse(output, output.contains("restart Zeppelin if it is running"));
  }

  @Test
  public void anUnfinishedLastCommandInTheEnvFileIsKept() throws Exception {
    String openQuote = "export A=b\nif true; then\n  :\nfi\nexport B='\n";
    String openList = "case a in\n  b) : ;;\nesac &&";
    // Both files are invalid before the installation, which is not an error of the installation.
    for (String text : List.of(openQuote, openList)) {
      usersEnv(text);
      Map<String, String> before = digest(home);
      install(module("1.0"));
      assertTrue(text, Files.readString(env()).startsWith(text));
      uninstall();
      assertEquals(text, before, digest(home));
    }
  }
}
