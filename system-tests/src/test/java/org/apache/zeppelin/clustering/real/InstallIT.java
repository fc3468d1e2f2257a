// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Tests what the scripts install, repeatedly and at different paths. */
public class InstallIT extends InstallScripts {

  @Test
  public void theServerLoadsTheModuleAndItsInterpreterProcessesDoNot() throws Exception {
    environment.put("JAVA_HOME", java("17.0.9"));
    usersEnv(
        "export ZEPPELIN_JAVA_OPTS=\"$ZEPPELIN_JAVA_OPTS -Dserver\"\n"
            + "export ZEPPELIN_INTP_JAVA_OPTS=\"$ZEPPELIN_JAVA_OPTS -Dprocess\"\n");
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1,b:2", "--set", "zeppelin.x.y=z");
    // The user adds this line below the one of the installation.
    Files.writeString(env(), Files.readString(env()) + "export ZEPPELIN_JAVA_OPTS=-Dlater\n");

    Map<String, String> said = start(home);
    assertEquals(
        List.of(
            AGENT + home.resolve("lib/zeppelin-cluster-1.0.jar"), "-Dzeppelin.x.y=z", "-Dlater"),
        List.of(said.get("server").trim().split(" +")));
    assertEquals("a:1,b:2", said.get("cluster"));
    assertTrue(said.get("process").contains("-Dprocess"));
    assertFalse(said.get("process").contains(AGENT));
    assertFalse(said.get("process has").contains(AGENT));
    assertEquals("", said.get("process in"));
  }

  /** Returns the home of a Java that only prints its version. */
  private String java(String version) throws Exception {
    Path bin = Files.createDirectories(top.resolve(version).resolve("bin"));
    script(
        bin.resolve("java"), "#!/bin/sh", "echo 'openjdk full version \"" + version + "+9\"' >&2");
    return bin.getParent().toString();
  }

  /** Java 11 does not start with this option. */
  @Test
  public void onlyAJavaThatWarnsOfNativeAccessGetsTheOption() throws Exception {
    String option = "--enable-native-access=ALL-UNNAMED";
    environment.put("JAVA_HOME", java("25"));
    install(module("1.0"));
    Map<String, String> said = start(home);
    assertEquals(1, count(said.get("server"), option));
    assertEquals(0, count(said.get("process has"), option));

    String installed = Files.readString(env());
    String older = "export JAVA_HOME=" + java("11.0.2") + "\n";
    String sourced = ". " + Files.writeString(top.resolve("site.sh"), older) + "\n";
    for (String text : List.of(older + installed, installed + older, installed + sourced)) {
      Files.writeString(env(), text);
      assertEquals(text, 0, count(start(home).get("server"), option));
    }
    Files.writeString(env(), installed + "# export JAVA_HOME=\nexport ZEPPELIN_MEM=-Xmx2g\n");
    assertEquals(1, count(start(home).get("server"), option));
  }

  /** Checks the command lines of the script and of all Java processes. */
  @Test
  public void secretsAppearOnNoCommandLine() throws Exception {
    environment.put("JAVA_HOME", java("11.0.2"));
    Map<String, String> before = digest(home);
    String key = "it's a \"key\" with \\ and spaces";
    Path file = top.resolve("settings");
    Files.writeString(
        file,
        "# Zeppelin's\n\nzeppelin.credentials.encryptKey="
            + key
            + "\nzeppelin.x.y=old\nzeppelin.cluster.addr=a:1");
    install(module("1.0"), "--set", "zeppelin.x.z=shown", "--set-from", file.toString());
    Path options = home.resolve("conf/zeppelin-cluster.options");
    assertEquals(
        "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(options)));
    install(module("1.0"), "--set", "zeppelin.x.y=new");
    // This setting was on a command line before. From here on it is a secret.
    Files.writeString(file, "zeppelin.x.z=hidden");
    install(module("1.0"), "--set-from", file.toString());

    Map<String, String> said = start(home);
    assertEquals("a:1", said.get("cluster"));
    assertEquals(
        List.of(
            AGENT + home.resolve("lib/zeppelin-cluster-1.0.jar"),
            "@" + options,
            "-Dzeppelin.x.y=new"),
        List.of(said.get("server").trim().split(" +")));
    assertFalse(said.get("process has").contains("@"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String known = succeed(command(java, "@" + options, "-XshowSettings:properties", "-version"));
    assertTrue(known, known.contains("zeppelin.credentials.encryptKey = " + key));
    assertTrue(known, known.contains("zeppelin.x.z = hidden"));

    uninstall();
    Files.delete(file);
    assertEquals(before, digest(home));
  }

  /** The layout of a package: home and conf belong to root, and conf is a link. */
  @Test
  public void inAPackageTheOwnerOfTheDataCanReadTheSecrets() throws Exception {
    assumeTrue("needs root", Files.getOwner(home).getName().equals("root"));
    Path conf = Files.move(home.resolve("conf"), top.resolve("etc"));
    Files.createSymbolicLink(home.resolve("conf"), conf);
    Path data = Files.createDirectory(top.resolve("var"));
    succeed(command("chown", "nobody", data));
    assertTrue(install(module("1.0")).contains("--set zeppelin.cluster.dir="));

    Path secrets = Files.writeString(top.resolve("secrets"), "zeppelin.credentials.encryptKey=k");
    String directory = "zeppelin.cluster.dir=" + data.resolve("cluster");
    String said = install(module("1.0"), "--set", directory, "--set-from", secrets.toString());
    assertFalse(said, said.contains("belongs to root"));
    assertEquals("nobody", Files.getOwner(conf.resolve("zeppelin-cluster.options")).getName());
    assertTrue(start(home).get("server").contains("/conf/zeppelin-cluster.options"));
  }

  @Test
  public void anUpgradeByRootLeavesTheSecretsToTheirOwner() throws Exception {
    assumeTrue("needs root", Files.getOwner(home).getName().equals("root"));
    Path data = Files.createDirectory(home.resolve("cluster"));
    succeed(command("chown", "nobody", data));
    Path secrets = Files.writeString(top.resolve("secrets"), "zeppelin.credentials.encryptKey=k");
    Path options = home.resolve("conf/zeppelin-cluster.options");
    install(module("1.0"), "--set-from", secrets.toString());
    assertEquals("nobody", Files.getOwner(options).getName());
    Files.delete(data);
    install(module("2.0"));
    assertEquals("nobody", Files.getOwner(options).getName());
  }

  @Test
  public void anotherConfFolderInTheEnvironmentIsReported() throws Exception {
    environment.put("ZEPPELIN_CONF_DIR", home + "/conf/");
    assertEquals(0, count(install(module("1.0")), "--conf"));
    environment.put("ZEPPELIN_CONF_DIR", top.toString());
    assertEquals(1, count(install(module("1.0")), "--conf " + top));
  }

  @Test
  public void secretsCanBeReadFromStandardInput() throws Exception {
    String command =
        "printf 'zeppelin.ssl.keystore.password=%s\\n' secret | '"
            + String.join("' '", installing(home, module("1.0"), "--set-from", "-"))
            + "'";
    succeed(command("bash", "-euc", command));
    assertEquals(
        "\"-Dzeppelin.ssl.keystore.password=secret\"\n",
        Files.readString(home.resolve("conf/zeppelin-cluster.options")));
  }

  @Test
  public void aProcessOfAnotherUserDoesNotGetTheClusterSettings() throws Exception {
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1");
    String said = succeed(command("bash", "-euc", "source '" + env() + "'; export -p; set"));
    assertFalse(said, said.contains(AGENT));
    assertFalse(said, said.contains("ZEPPELIN_CLUSTER_ADDR="));
  }

  @Test
  public void installingTwiceHasTheSameResultAsOnce() throws Exception {
    usersEnv(USERS_ENV);
    Map<String, String> before = digest(home);
    String odd = "it's \"$HOME\" `id` \\ # & <name>";
    install(
        module("1.0"), "--set", "zeppelin.cluster.addr=a:1", "--set", "zeppelin.cluster.name=n");
    install(module("1.0"), "--set", "zeppelin.cluster.name=" + odd);
    install(module("1.0"));
    Map<String, String> said = start(home);
    assertEquals(1, count(said.get("server"), AGENT));
    assertEquals("a:1", said.get("cluster"));
    assertEquals(odd, said.get("name"));
    assertEquals(List.of("zeppelin-cluster-1.0.jar"), modules());
    uninstall();
    assertEquals(before, digest(home));
    assertTrue(uninstall().contains("nothing to take out"));
    assertEquals(before, digest(home));
  }

  @Test
  public void anotherVersionReplacesTheInstalledOne() throws Exception {
    Map<String, String> before = digest(home);
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1");
    for (String version : List.of("1.1-SNAPSHOT", "0.9")) {
      install(module(version));
      assertEquals(
          "without a jar for processes beside the module",
          home.resolve("lib/zeppelin-cluster-" + version + ".jar"),
          home.resolve("lib/zeppelin-cluster.process").toRealPath());
      assertEquals(List.of("zeppelin-cluster-" + version + ".jar"), modules());
      assertTrue(start(home).get("server").contains("-" + version + ".jar"));
      assertEquals("a:1", start(home).get("cluster"));
    }
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void processesFindTheirJarUnderTheSameNameInEachRelease() throws Exception {
    Map<String, String> before = digest(home);
    install(module("0.2.0"));
    // An upgrade, a change of settings, a downgrade, and two upgrades.
    for (String version : List.of("0.3.0", "0.3.0", "0.2.0", "0.3.0", "0.4.0")) {
      Files.writeString(top.resolve("jars/zeppelin-cluster.process"), version);
      install(module(version));
      assertEquals(version, Files.readString(home.resolve("lib/zeppelin-cluster.process")));
      assertEquals(List.of("zeppelin-cluster-" + version + ".jar"), modules());
    }
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void theConfFolderCanBeOutsideOfZeppelin() throws Exception {
    Path conf = Files.createDirectory(top.resolve("conf"));
    Map<String, String> before = digest(home);
    install(module("1.0"), "--conf", conf.toString());
    environment.put("ZEPPELIN_CONF_DIR", conf.toString());
    assertTrue(start(home).get("server").contains(AGENT));
    refused(
        installing(home, module("1.0"), "--conf", home.resolve("conf").toString()),
        "--conf " + conf,
        "uninstall");
    uninstall();
    assertEquals(before, digest(home));
    assertEquals(0, conf.toFile().list().length);
  }

  @Test
  public void aConfFolderCopiedFromAnotherZeppelinKeepsItsSettings() throws Exception {
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1");
    Path other = makeHome(top.resolve("other"));
    for (String file : List.of("zeppelin-env.sh", "zeppelin-cluster-env.sh")) {
      Files.copy(home.resolve("conf").resolve(file), other.resolve("conf").resolve(file));
    }
    home = other;
    install(module("2.0"));
    assertTrue(start(home).get("server").contains("other/lib/zeppelin-cluster-2.0.jar"));
    assertEquals("a:1", start(home).get("cluster"));
    uninstall();
    assertFalse(digest(home).toString().contains("zeppelin-cluster"));
    assertFalse(Files.exists(env()));
  }

  @Test
  public void aHomeWithASpaceInItsPathCanBeUsedThroughALink() throws Exception {
    home = makeHome(top.resolve("my zeppelin"));
    Map<String, String> before = digest(home);
    assertTrue(install(module("1.0")).contains("through a link"));
    Path link = Files.createSymbolicLink(top.resolve("link"), home);
    assertTrue(
        start(link).get("server").contains(AGENT + link.resolve("lib/zeppelin-cluster-1.0.jar")));
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void anInstallationStillWorksAfterItsHomeWasMoved() throws Exception {
    usersEnv(USERS_ENV);
    Map<String, String> before = digest(home);
    Path link = Files.createSymbolicLink(top.resolve("link"), home);
    succeed(installing(link, module("1.0")));
    home = Files.move(home, top.resolve("moved"));
    assertTrue(start(home).get("server").contains(AGENT + home));
    uninstall();
    assertEquals(before, digest(home));
  }

  @Test
  public void aLinkedEnvFileStaysALink() throws Exception {
    Path etc = Files.createDirectory(top.resolve("etc"));
    Files.writeString(etc.resolve("env.sh"), USERS_ENV);
    Files.createSymbolicLink(env(), Path.of("../../etc/env.sh"));
    Map<String, String> before = digest(top);
    List<String> command = installing(home, module("1.0"));
    succeed(command);
    assertTrue(Files.isSymbolicLink(env()));
    assertTrue(start(home).get("server").contains(AGENT));
    uninstall();
    Map<String, String> after = digest(top);
    after.keySet().removeIf(file -> file.startsWith("jars"));
    assertEquals(before, after);
  }

  @Test
  public void rangesOfPortsAreSet() throws Exception {
    Path jar = module("1.0");
    String key = "zeppelin.interpreter.rpc.portRange=";

    for (String range : List.of("7002:7199", "7002:", ":")) {
      install(jar, "--set", key + range);
      assertTrue(start(home).get("server").contains("-D" + key + range));
    }
  }

  @Test
  public void onlyAServerThatWasUsedLearnsThatItHoldsItsWork() throws Exception {
    String held = "their work is held on this machine";
    assertEquals(0, count(install(module("1.0")), held));
    uninstall();
    Files.writeString(home.resolve("conf/interpreter.json"), "{}");
    assertEquals(1, count(install(module("1.0")), held));
  }

  @Test
  public void aFileOfSettingsIsReadAsPeopleSaveIt() throws Exception {
    String text =
        "\ufeff# ours\r\n  \r\n  ; old\r\n  export ZEPPELIN_CLUSTER_ADDR = a:1 \r\nzeppelin.x.key\t=\tv w \r\nzeppelin.x.kept= v \r\n";
    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Path file = Files.writeString(top.resolve("settings"), text, charset);
      String said = install(module("1.0"), "--set-from", file.toString());
      assertTrue(said, said.contains("line 6: the quotes, spaces or comment"));
      assertEquals("a:1", start(home).get("cluster"));
      assertEquals(
          "\"-Dzeppelin.x.key=v w\"\n\"-Dzeppelin.x.kept= v \"\n",
          Files.readString(home.resolve("conf/zeppelin-cluster.options")));
      uninstall();
    }
    Path wrong = Files.writeString(top.resolve("settings"), "# ours\r\nzeppelin.x.key: v\r\n");
    refused(installing(home, module("1.0"), "--set-from", wrong.toString()), "line 2", "no '='");
  }

  @Test
  public void unsetTakesASettingBack() throws Exception {
    Path file = Files.writeString(top.resolve("settings"), "zeppelin.x.key=v");
    install(
        module("1.0"),
        "--set",
        "zeppelin.cluster.addr=a:1",
        "--set",
        "zeppelin.cluster.name=n",
        "--set",
        "zeppelin.x.y=z",
        "--set-from",
        file.toString());
    Path ours = home.resolve("conf/zeppelin-cluster-env.sh");
    Files.writeString(
        ours, Files.readString(ours).replace("\nfi\nunset", "\n\n  BY_HAND=1\nfi\nunset"));
    install(
        module("1.0"),
        "--unset",
        "zeppelin.cluster.name",
        "--unset",
        "zeppelin.x.y",
        "--unset",
        "zeppelin.x.key");
    Map<String, String> said = start(home);
    assertEquals(List.of("a:1", ""), List.of(said.get("cluster"), said.get("name")));
    assertFalse(said.get("server").contains("zeppelin.x"));
    assertEquals("", Files.readString(home.resolve("conf/zeppelin-cluster.options")));
  }

  @Test
  public void whatAFileOfSettingsMayNotMeanIsSaid() throws Exception {
    Path file =
        Files.writeString(
            top.resolve("settings"),
            "zeppelin.x.access-token=\u201csecret\u201d\nzeppelin.Cluster.name=a\nzeppelin.cluster.name=b");
    String said = install(module("1.0"), "--set-from=" + file, "--set=zeppelin-cluster-addr=a:1");
    assertTrue(
        said, said.contains("line 1: the value of zeppelin.x.access-token has characters outside"));
    assertTrue(said, said.contains("zeppelin.cluster.name is given with several values"));
    assertFalse(said, said.contains("secret"));
    Map<String, String> started = start(home);
    assertEquals(List.of("a:1", "b"), List.of(started.get("cluster"), started.get("name")));
    uninstall("--conf=" + home.resolve("conf"));
  }

  @Test
  public void filesThatAnEditorHasSavedKeepTheirSettings() throws Exception {
    Path file = Files.writeString(top.resolve("settings"), "zeppelin.x.key=v");
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:1", "--set-from", file.toString());
    Path ours = home.resolve("conf/zeppelin-cluster-env.sh");
    Path options = home.resolve("conf/zeppelin-cluster.options");
    List<String> written = List.of(Files.readString(ours), Files.readString(options));
    Files.writeString(ours, written.get(0).replace("\n", "\r\n"));
    Files.writeString(options, written.get(1).strip());
    install(module("1.0"));
    assertEquals(written, List.of(Files.readString(ours), Files.readString(options)));
  }
}
