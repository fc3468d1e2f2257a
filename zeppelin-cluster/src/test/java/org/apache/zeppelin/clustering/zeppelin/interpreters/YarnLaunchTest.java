// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.applications.Application.State;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which launches go to YARN, and what they get. */
public class YarnLaunchTest {

  private static final String SPARK = "SparkInterpreterLauncher";
  private static final String MODE = "spark.submit.deployMode";
  private static final String JAR = "/lib/zeppelin-cluster.process";
  private static final String TAGS = "spark.yarn.tags";
  private static final List<String> OURS = List.of("a", "b");

  @Rule public final TemporaryFolder spark = new TemporaryFolder();

  private static Optional<YarnLaunch> of(String launcher, Map<String, String> properties) {
    return YarnLaunch.of(launcher, properties, Map.of());
  }

  private static Map<String, String> withJar(YarnLaunch launch, Map<String, String> properties)
      throws IOException {
    return files(launch.overrides(properties, Map.of(), Optional.of(Path.of(JAR)), OURS, "name"));
  }

  private static Map<String, String> files(Map<String, String> overrides) {
    return Maps.filterKeys(overrides, name -> name.endsWith("files"));
  }

  private static String sparkTags(Map<String, String> properties, Map<String, String> environment)
      throws IOException {
    return YarnLaunch.SPARK
        .overrides(properties, environment, Optional.empty(), OURS, "name")
        .get(TAGS);
  }

  @Test
  public void theTagsOfTheSiteStayWhereverTheyAreSet() throws IOException {
    Map<String, String> server = Map.of("SPARK_HOME", spark.getRoot().toString());
    assertEquals("a,b", sparkTags(Map.of(), server));
    Path conf = spark.newFolder("conf").toPath();
    Files.writeString(conf.resolve("spark-defaults.conf"), TAGS + "  file,site \n");
    assertEquals("file,site,a,b", sparkTags(Map.of(TAGS, ""), server));
    assertEquals("file,site,a,b", sparkTags(Map.of("SPARK_CONF_DIR", conf.toString()), Map.of()));
    assertEquals(
        "option,a,b",
        sparkTags(Map.of("SPARK_SUBMIT_OPTIONS", "--conf " + TAGS + "=option --verbose"), server));
    assertEquals("setting,a,b", sparkTags(Map.of(TAGS, "setting"), server));
  }

  @Test
  public void onlyAnAcceptedApplicationThatMayHaveAContainerCanRegister() {
    assertEquals(State.QUEUED, YarnClient.state("SUBMITTED", -1));
    assertEquals(State.QUEUED, YarnClient.state("ACCEPTED", 0));
    assertEquals(State.STARTING, YarnClient.state("ACCEPTED", 1));
    assertEquals(State.STARTING, YarnClient.state("ACCEPTED", -1));
    assertEquals(State.RUNNING, YarnClient.state("RUNNING", 1));
    assertEquals(State.ENDED, YarnClient.state("KILLED", 1));
  }

  @Test
  public void aDriverIsOnYarnOnlyInClusterMode() {
    Optional<YarnLaunch> spark = Optional.of(YarnLaunch.SPARK);
    assertEquals(spark, of(SPARK, Map.of("spark.master", "yarn", MODE, "cluster")));
    assertEquals(spark, of(SPARK, Map.of("master", "yarn-cluster")));
    assertEquals(
        spark, YarnLaunch.of(SPARK, Map.of(MODE, "cluster"), Map.of("SPARK_MASTER", "yarn")));
    assertEquals(
        Optional.of(YarnLaunch.SPARK_CLIENT),
        of(SPARK, Map.of("spark.master", "yarn", MODE, "client")));
    assertEquals(Optional.empty(), of(SPARK, Map.of("spark.master", "local", MODE, "cluster")));
    assertEquals(Optional.empty(), of(SPARK, Map.of("spark.master", "spark://a", MODE, "cluster")));
  }

  @Test
  public void otherInterpretersAreOnYarnOnlyWithItsLauncher() {
    assertEquals(Optional.of(YarnLaunch.ZEPPELIN), of("YarnInterpreterLauncher", Map.of()));
    assertEquals(
        Optional.empty(), of("StandardInterpreterLauncher", Map.of("master", "yarn-cluster")));
  }

  @Test
  public void theJarTravelsBesideTheFilesOfTheSite() throws IOException {
    assertEquals(
        Map.of("spark.files", "a.py," + JAR),
        withJar(YarnLaunch.SPARK, Map.of("spark.files", "a.py")));
    assertEquals(Map.of("spark.files", JAR), withJar(YarnLaunch.SPARK, Map.of("spark.files", "")));
    assertEquals(Map.of("zeppelin.yarn.dist.files", JAR), withJar(YarnLaunch.ZEPPELIN, Map.of()));
  }

  @Test
  public void aJarThatIsMissingOrListedIsNotAdded() throws IOException {
    assertEquals(
        Map.of(),
        files(YarnLaunch.SPARK.overrides(Map.of(), Map.of(), Optional.empty(), OURS, "name")));
    assertEquals(Map.of(), withJar(YarnLaunch.SPARK, Map.of("spark.files", "hdfs://" + JAR)));
  }

  @Test
  public void flinkKeepsTheTagsAndFilesOfItsConfiguration() throws IOException {
    Files.writeString(
        spark.newFolder("conf").toPath().resolve("flink-conf.yaml"),
        "yarn.tags: site # ours\nyarn.ship-files: /a;/b\n");
    Map<String, String> setting =
        Map.of(
            "FLINK_HOME", spark.getRoot().toString(), "flink.execution.mode", "yarn-application");
    assertEquals(
        Map.of(
            "yarn.tags",
            "site,a,b",
            "yarn.ship-files",
            "/a;/b;" + JAR,
            YarnLaunch.PROCESS_NAME,
            "name"),
        of("FlinkInterpreterLauncher", setting)
            .orElseThrow()
            .overrides(setting, Map.of(), Optional.of(Path.of(JAR)), OURS, "name"));
    assertEquals(
        Optional.empty(), of("FlinkInterpreterLauncher", Map.of("flink.execution.mode", "local")));
  }

  @Test
  public void onlyInterpretersInClientModeGetTagsInTheirProperties() {
    String ofSpark = "org.apache.zeppelin.spark.SparkInterpreter";
    String ofFlink = "org.apache.zeppelin.flink.FlinkInterpreter";
    Map<String, String> client = Map.of("spark.master", "yarn", MODE, "client", TAGS, "site");
    assertEquals("site,a,b", YarnLaunch.tagged(ofSpark, client, Map.of(), OURS).get(TAGS));
    assertEquals(
        "a,b",
        YarnLaunch.tagged(ofFlink, Map.of("flink.execution.mode", "yarn"), Map.of(), OURS)
            .get("yarn.tags"));
    assertEquals(client, YarnLaunch.tagged("Python", client, Map.of(), OURS));
    Map<String, String> local = Map.of("spark.master", "local");
    assertEquals(local, YarnLaunch.tagged(ofSpark, local, Map.of(), OURS));
  }
}
