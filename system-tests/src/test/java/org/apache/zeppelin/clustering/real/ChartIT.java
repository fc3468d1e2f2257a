// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.BeforeClass;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests what the Helm chart makes of its values. {@link KubernetesIT} installs it. */
public class ChartIT {

  private static final String CHART = Released.ROOT.resolve(KubernetesNode.CHART).toString();

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @BeforeClass
  public static void requireHelm() {
    assumeTrue("helm is not installed", LocalProgram.find("helm").isPresent());
  }

  private String render(String values) throws Exception {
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
  public void noFileOfTheChartIsWhereParagraphsCanRead() throws Exception {
    String objects = render("shiroSecret=logins");
    assertFalse(objects, objects.matches("(?s).*(: |- |=|>)/(etc|usr|tmp)/.*"));
    assertTrue(objects, objects.contains("mountPath: /var/lib/zeppelin-secrets}"));
    assertTrue(objects, objects.contains("<value>/var/lib/zeppelin-secrets/secret<"));
  }

  @Test
  public void thereAreLoginsUnlessTheValuesSayAnonymous() throws Exception {
    String mount = "/opt/zeppelin/conf/shiro.ini";
    String objects = render("replicas=3");
    assertTrue(objects, objects.contains(mount) && objects.contains("secretName: \"z-logins\""));
    assertTrue(
        secret(objects, "shiro.ini").contains("admin = " + secret(objects, "password") + ","));
    assertNotEquals(secret(objects, "password"), secret(render("replicas=3"), "password"));
    assertFalse(render("shiroSecret=own").contains("z-logins"));
    assertFalse(render("anonymous=true").contains(mount));
  }

  private static String secret(String objects, String key) {
    String encoded = objects.replaceFirst("(?s).*\n  " + key + ": \"(.*?)\".*", "$1");
    return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
  }

  @Test
  public void badValuesAreRefusedByName() {
    Map.of(
            "image=", "Set image to",
            "anonymous=true,shiroSecret=own", "Remove one of the two",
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
    Shell.run("bash", Released.ROOT.resolve("conf/docker/adapt.sh").toString(), home.toString());
    assertEquals(war.toString(), Shell.run(start).trim());
  }

  @Test
  public void theLauncherGetsSparkForTheJavaOfTheImage() throws Exception {
    assertTrue(
        "The base image has changed: check which Spark runs on its Java",
        Files.readAllLines(Released.ROOT.resolve("conf/docker/Dockerfile"))
            .contains("ARG ZEPPELIN=apache/zeppelin:0.12.1"));
    ZeppelinConfiguration settings = withLauncher("image=ours");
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
    String objects = render("launcher.enabled=true," + values);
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
