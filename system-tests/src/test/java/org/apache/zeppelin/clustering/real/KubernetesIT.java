// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests the Helm chart: its values, and the {@link KubernetesScenario}. */
public class KubernetesIT {

  static final Path REPOSITORY =
      Path.of(System.getProperty("cluster.script")).normalize().getParent().getParent();
  static final String CHART = REPOSITORY.resolve("conf/helm/zeppelin-cluster").toString();

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  /** The path of a script in the resources. */
  static String script(String name) {
    return Path.of(URI.create(KubernetesIT.class.getResource("/kubernetes/" + name).toString()))
        .toString();
  }

  static void assumeInstalled(String... programs) {
    for (String program : programs) {
      assumeTrue(program + " is not installed", LocalProgram.find(program).isPresent());
    }
  }

  private String render(String values) throws Exception {
    assumeInstalled("helm");
    String noCluster = "--kubeconfig=" + folder.newFile();
    return Shell.run("helm", noCluster, "template", "z", CHART, "--set=image=i", "--set=" + values);
  }

  @Test
  public void onlyTheDefaultRequestIsAlsoTheMemoryLimit() throws Exception {
    String limit = "\"limits\":{\"memory\":\"";
    assertTrue(render("replicas=3").contains(limit + "3Gi"));
    assertTrue(render("resources.limits.memory=8Gi").contains(limit + "8Gi"));
    assertFalse(render("resources.requests.memory=8Gi").contains(limit));
  }

  @Test
  public void badValuesAreRefusedByName() {
    assumeInstalled("helm");
    Map.of(
            "image=", "Set image to",
            "replicas=2", "/replicas",
            "replicas=many", "/replicas",
            "replica=5", "'replica' not allowed",
            "storage.size=1Gi", "/storage/size",
            "audit.enabled=maybe", "/audit/enabled",
            "backup.kept=1", "/backup/kept",
            "existingSecret=My Secret", "/existingSecret",
            "settings.zeppelin\\.cluster\\.addr=a:1", "The chart sets zeppelin.cluster.addr")
        .forEach(
            (values, reason) -> {
              String said = assertThrows(IOException.class, () -> render(values)).getMessage();
              assertTrue(said, said.contains(reason));
            });
  }

  @Test
  public void probesFollowTheContextPathAndTlsAndSettingsStayText() throws Exception {
    String objects =
        render(
            "settings.zeppelin\\.server\\.context\\.path=/z/,settings.zeppelin\\.ssl=true,"
                + "httpsHost=z.example.com,settings.text=<a>&");
    assertTrue(objects, objects.contains("path: \"/z/health/readiness\""));
    assertFalse(objects, objects.contains("scheme: HTTP\n"));
    assertTrue(objects, objects.contains("<value>&lt;a&gt;&amp;</value>"));
  }

  @Test
  public void javaOptionsAreAppendedToThoseOfTheChart() throws Exception {
    for (String source : List.of("value=$(JAVA_OPTS) -Dmine", "valueFrom.secretKeyRef.key=mine")) {
      String objects = render("env[0].name=JAVA_OPTS,env[0]." + source);
      assertTrue(
          objects,
          objects.matches(
              "(?s).*\"EXTRA_JAVA_OPTS\"[^\n]*mine.*java.security \\$\\(EXTRA_JAVA_OPTS\\)\n.*"));
      assertEquals(objects, 2, objects.split("\\bJAVA_OPTS", -1).length);
    }
  }

  @Test
  public void theAuditLogIsOffByDefaultAndWithReusedValuesThatLackIt() throws Exception {
    assertTrue(render("audit.enabled=true").contains("-Dzeppelin.audit"));
    assertFalse(render("replicas=3").contains("-Dzeppelin.audit"));
    assertFalse(render("audit=null").contains("-Dzeppelin.audit"));
  }

  /** Root can read lost+found, so a loop of links makes the search fail. */
  @Test
  public void theImageFindsItsWebApplicationDespiteAnUnsearchableDirectory() throws Exception {
    Path home = folder.getRoot().toPath();
    Files.createFile(folder.newFolder("conf").toPath().resolve("log4j.properties"));
    Files.createSymbolicLink(home.resolve("lost+found"), home);
    Path war = folder.newFile("web.war").toPath();
    Path common =
        Files.writeString(
            folder.newFolder("bin").toPath().resolve("common.sh"),
            "ZEPPELIN_WAR=$(find -L \"$1\" -name \"*.war\")\necho \"$ZEPPELIN_WAR\"\n");
    String[] start = {"bash", "-e", common.toString(), home.toString()};
    assertThrows(IOException.class, () -> Shell.run(start));
    Shell.run("bash", REPOSITORY.resolve("conf/docker/adapt.sh").toString(), home.toString());
    assertEquals(war.toString(), Shell.run(start).trim());
  }

  @Test
  public void theClusterKeepsItsNotesAndMembersInKubernetes() throws Exception {
    play(KubernetesScenario.class, folder);
  }

  /** The scenario has a JVM of its own, whose namespaces end all programs and networks with it. */
  static void play(Class<?> main, TemporaryFolder folder) throws Exception {
    assumeInstalled("helm", "kubectl", "etcd", "kube-apiserver", "kube-controller-manager");
    assumeInstalled("flock", "openssl");
    List<String> command = new ArrayList<>(List.of("unshare", "--net", "--mount", "--pid"));
    command.addAll(List.of("--fork", "--kill-child", "--mount-proc"));
    assumeTrue("this user may not create machines (root may)", RealCluster.hasMachines());
    Path dir = Files.createDirectory(folder.getRoot().toPath().resolve("kubernetes"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(RealCluster.FAST_START.split(" ")));
    // In its PID namespace, the JVM would use the file of another JVM with the same pid.
    command.add("-XX:-UsePerfData");
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.matches("(cluster|zeppelin|jdk\\.httpclient)\\..*")) {
        command.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(main.getName(), dir.toString()));
    Process scenario = new ProcessBuilder(command).redirectErrorStream(true).start();
    StartedClusters.add(dir, scenario::destroyForcibly);
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(scenario.getInputStream(), StandardCharsets.UTF_8))) {
      StringBuilder output = new StringBuilder();
      lines.lines().peek(System.out::println).forEach(line -> output.append(line).append('\n'));
      StartedClusters.CLUSTERS.incrementAndGet();
      StartedClusters.SERVERS.addAndGet(output.toString().split(Kubelet.STARTS, -1).length - 1);
      assertEquals(output.toString(), 0, scenario.waitFor());
    } finally {
      scenario.destroyForcibly();
      StartedClusters.remove(dir);
    }
  }
}
