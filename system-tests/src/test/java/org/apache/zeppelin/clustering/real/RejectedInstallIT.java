// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.Test;

/** Tests which installations the scripts refuse, and that they change nothing then. */
public class RejectedInstallIT extends InstallScripts {

  @Test
  public void wrongArgumentsAreRejected() throws Exception {
    String path = home.toString();
    for (Path script : List.of(BIN.resolve("install.sh"), BIN.resolve("uninstall.sh"))) {
      refused(command(script), "usage:");
      refused(command(script, "--wrong", path), "'--wrong' is unknown", "--help");
      refused(command(script, "--conf"), "--conf needs a value");
      refused(command(script, path, path), "one ZEPPELIN_HOME");
      refused(command(script, top.resolve("none")), "no such folder");
      refused(command(script, DEV), "no binary release", "name the folder");
      refused(command(script, "--conf", top.resolve("none"), path), "no such folder");
      assertTrue(succeed(command(script, "--help")).contains("usage:"));
    }
    Path jar = module("1.0");
    refused(installing(home, jar, "--set", "zeppelin.cluster.addr"), "KEY=VALUE");
    refused(installing(home, jar, "--set", "a b=c"), "no setting of Zeppelin");
    refused(installing(home, jar, "--set", "zeppelin.cluster.addr=a\nb"), "one line");
    refused(installing(home, jar, "--set", "zeppelin.x=a b"), "zeppelin-site.xml");
    refused(installing(home, jar, "--set", "zeppelin.proxy.password=a"), "give it with --set-from");
    refused(installing(home, jar, "--set-from", top + "/none"), "cannot be read");
    Path wrong = Files.writeString(top.resolve("wrong"), "top secret");
    refused(installing(home, jar, "--set-from", wrong.toString()), "should be KEY=VALUE");
  }

  @Test
  public void wrongJarsAreRejected() throws Exception {
    refused(installing(home, top.resolve("none.jar")), "no such file", "package");
    refused(installing(home, zip("zeppelin-cluster-1.0.jar", "", "Other.class")), "not the module");
    refused(
        installing(home, zip("a.jar", "", "hooks/Agent.class")), "zeppelin-cluster-VERSION.jar");
    // A checkout without a build.
    Path bin = Files.createDirectories(top.resolve("checkout/distribution/bin"));
    for (String script :
        List.of("install.sh", "installation.sh", "zeppelin-cluster-server.sh", "common.sh")) {
      Files.copy(BIN.resolve(script), bin.resolve(script));
    }
    refused(command("bash", bin.resolve("install.sh"), home), "mvn -DskipTests package");
  }

  @Test
  public void aZeppelinThatAlreadyHasTheModuleIsRejected() throws Exception {
    Path there = home.resolve("lib/zeppelin-cluster-1.0.jar");
    Files.copy(module("1.0"), there);
    refused(installing(home, module("1.0")), there.toString(), "built with the module");
    refused(command(BIN.resolve("uninstall.sh"), home), there.toString(), "by hand");
  }

  @Test
  public void anIncompatibleModuleIsRejected() throws Exception {
    Path java = Files.createDirectories(top.resolve("jdk/bin")).resolve("java");
    environment.put("JAVA_HOME", top.resolve("jdk").toString());
    Path jar = module("1.0");
    List<String> command = command(BIN.resolve("install.sh"), "--jar", jar, home);
    script(java, "#!/bin/sh", "echo \"not with $*\"", "exit 1");
    refused(command, "not with", "-jar " + jar + " verify " + home, "--no-verify");
    script(java, "#!/bin/sh", "echo all is well");
    assertFalse(succeed(command).contains("all is well"));
  }

  @Test
  public void anUpgradeIsRejectedWhileTheStorageNeedsADecision() throws Exception {
    install(module("1.0"), "--set", "zeppelin.cluster.addr=a:6000");
    Path java = Files.createDirectories(top.resolve("jdk/bin")).resolve("java");
    environment.put("JAVA_HOME", top.resolve("jdk").toString());
    List<String> upgrade =
        command(BIN.resolve("install.sh"), "--jar", System.getProperty("cluster.jar"), home);
    script(java, "#!/bin/sh", "[ \"$3\" != settings ] || { echo the steps; exit 3; }");
    refused(upgrade, "the steps", "nothing was changed");
    // Other problems can come from settings that only the service has.
    script(java, "#!/bin/sh", "[ \"$3\" != settings ]");
    succeed(upgrade);
  }

  @Test
  public void theJavaOfTheGivenConfMustBeNewEnough() throws Exception {
    Path java = Files.createDirectories(top.resolve("jdk/bin")).resolve("java");
    Path conf = Files.createDirectories(top.resolve("etc"));
    Files.writeString(conf.resolve("zeppelin-env.sh"), "JAVA_HOME=$ZEPPELIN_CONF_DIR/../jdk\n");
    List<String> command =
        command(BIN.resolve("install.sh"), "--jar", module("1.0"), "--conf", conf, home);
    script(java, "#!/bin/sh", "echo 'openjdk version \"1.8.0_412\"' >&2");
    refused(command, "needs Java 11 or newer", "is Java 8", conf + "/zeppelin-env.sh");
    script(java, "#!/bin/sh", "echo 'openjdk version \"11.0.1\" 2018-10-16' >&2");
    succeed(command);
  }

  @Test
  public void aReadOnlyFolderIsRejected() throws Exception {
    String mounted =
        "mount --bind \"$0\" \"$0\" && mount -o remount,ro,bind \"$0\" && ! [ -w \"$0\" ]";
    assumeTrue(
        "cannot create a mount namespace",
        run("unshare", "-m", "bash", "-c", mounted, home.toString()).status == 0);
    for (List<String> script :
        List.of(installing(home, module("1.0")), command(BIN.resolve("uninstall.sh"), home))) {
      if (script.get(0).endsWith("uninstall.sh")) {
        install(module("1.0"));
      }
      List<String> command =
          new ArrayList<>(
              List.of("unshare", "-m", "bash", "-c", mounted + " && exec \"$@\"", home.toString()));
      command.addAll(script);
      refused(command, "cannot be written to", "owner");
    }
  }
}
