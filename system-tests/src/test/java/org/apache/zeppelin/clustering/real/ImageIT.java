// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests what Zeppelin's official image lacks: ssh and Spark. Needs no Docker and no server. */
public class ImageIT {

  private static final Path REPOSITORY = KubernetesIT.REPOSITORY;

  /** Two named pipes connect ssh to sshd, so no port accepts the key. */
  private static final String IN_THE_IMAGE =
      String.join(
          "\n",
          "set -ex; exec >/mnt/output",
          "id -u",
          "mkdir ~/.ssh && cp /mnt/id_ed25519 /mnt/known_hosts ~/.ssh",
          "ssh -oBatchMode=yes -oProxyCommand='sh -c \"cat /mnt/out & cat >/mnt/in\"' root@git :",
          "touch /opt/zeppelin/cluster/data",
          "test -r /opt/zeppelin/lib/zeppelin-cluster-*.jar",
          "grep -q ^log4j.logger.zeppelin.audit /opt/zeppelin/conf/log4j.properties");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void theUserOfTheImageLogsInWithSsh() throws Exception {
    KubernetesIT.assumeInstalled("apt-get", "sshd");
    assumeTrue("this user may not mount an overlay (root may)", RealCluster.hasMachines());
    assumeTrue("sshd needs the directory /run/sshd", Files.isDirectory(Path.of("/run/sshd")));
    String module = Path.of(System.getProperty("cluster.jar")).getFileName().toString();
    Path archive =
        REPOSITORY.resolve("distribution/target/" + module.replace(".jar", "-bin.tar.gz"));
    String context = folder.newFolder("context").toString();
    Shell.run("tar", "-xzf", archive.toString(), "--strip-components=1", "-C", context);
    Path shared = folder.newFolder("shared").toPath();
    String release = System.getProperty("cluster.zeppelin", "");
    Process sshd = startSshd(shared);
    try {
      Shell.run(
          "bash",
          KubernetesIT.script("dockerfile.sh"),
          folder.getRoot().toString(),
          release.isEmpty() ? System.getProperty("zeppelin.home") : release,
          REPOSITORY.toString(),
          IN_THE_IMAGE);
    } finally {
      sshd.destroyForcibly();
    }
    assertEquals(List.of("1000", "logged in"), Files.readAllLines(shared.resolve("output")));
  }

  /** Serves one connection, outside the image. Both sides have the same key. */
  private Process startSshd(Path shared) throws IOException, InterruptedException {
    Path key = folder.getRoot().toPath().resolve("id_ed25519");
    Shell.run("ssh-keygen", "-t", "ed25519", "-N", "", "-f", key.toString());
    Files.writeString(
        shared.resolve("known_hosts"), "git " + Files.readString(Path.of(key + ".pub")));
    Files.copy(key, shared.resolve("id_ed25519"));
    Shell.run("mkfifo", shared + "/in", shared + "/out");
    Shell.run("chown", "-R", "1000", shared.toString());
    Files.write(
        key.resolveSibling("config"),
        List.of(
            "HostKey " + key,
            "AuthorizedKeysFile " + key + ".pub",
            "StrictModes no",
            "DisableForwarding yes",
            "ForceCommand echo logged in"));
    String sshd = LocalProgram.find("sshd").orElseThrow().toString();
    return new ProcessBuilder("sh", "-c", "exec \"$0\" -ief config <shared/in >shared/out", sshd)
        .directory(folder.getRoot())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  /** Zeppelin 0.12.1 has Java 11 in its image, and this Spark in its own example for Kubernetes. */
  @Test
  public void theLauncherGetsSparkForTheJavaOfTheImage() throws Exception {
    assertTrue(
        "The base image has changed: check which Spark runs on its Java",
        Files.readAllLines(REPOSITORY.resolve("conf/docker/Dockerfile"))
            .contains("ARG ZEPPELIN=apache/zeppelin:0.12.1"));
    ZeppelinConfiguration settings = withLauncher("replicas=3");
    assertEquals(ZeppelinConfiguration.RUN_MODE.K8S, settings.getRunMode());
    assertEquals("ours", settings.getK8sContainerImage());
    assertEquals("spark:3.5.3", settings.getK8sSparkContainerImage());
  }

  @Test
  public void theLauncherGetsAnotherSparkFromTheSettings() throws Exception {
    String value = "settings.zeppelin\\.k8s\\.spark\\.container\\.image=mine";
    assertEquals("mine", withLauncher(value).getK8sSparkContainerImage());
  }

  /** Lets Zeppelin read the zeppelin-site.xml of the chart. */
  private ZeppelinConfiguration withLauncher(String values) throws Exception {
    KubernetesIT.assumeInstalled("helm");
    String objects =
        Shell.run(
            "helm",
            "--kubeconfig=" + folder.newFile(),
            "template",
            KubernetesIT.CHART,
            "--set=image=ours,launcher.enabled=true," + values);
    String site = objects.replaceFirst("(?s).*(<\\?xml.*</configuration>).*", "$1");
    Path conf = folder.newFolder().toPath();
    Files.writeString(conf.resolve("chart-site.xml"), site);
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader withConf = new URLClassLoader(new URL[] {conf.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(withConf);
      return ZeppelinConfiguration.create("chart-site.xml");
    } finally {
      ZeppelinConfiguration.reset();
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
