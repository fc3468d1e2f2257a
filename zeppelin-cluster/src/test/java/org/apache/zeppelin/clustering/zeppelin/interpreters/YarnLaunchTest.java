// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which launches go to YARN, and what they get. */
public class YarnLaunchTest {

  private static final String SPARK = "SparkInterpreterLauncher";
  private static final String FLINK = "FlinkInterpreterLauncher";
  private static final String OPTIONS = "SPARK_SUBMIT_OPTIONS";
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
    return files(overrides(launch, properties, Map.of()));
  }

  private static Map<String, String> overrides(
      YarnLaunch launch, Map<String, String> properties, Map<String, String> environment)
      throws IOException {
    return launch.overrides(
        properties,
        launch.site(properties, environment, SiteSettings::plain),
        Optional.of(Path.of(JAR)),
        OURS,
        "name");
  }

  private static Map<String, String> tagged(String className, Map<String, String> properties) {
    return YarnLaunch.tagged(
        className, properties, Map.of(), SiteSettings.of(properties, Map.of()), OURS);
  }

  private static Map<String, String> files(Map<String, String> overrides) {
    return Maps.filterKeys(overrides, name -> name.endsWith("files") || name.endsWith("jars"));
  }

  private static String sparkTags(Map<String, String> properties, Map<String, String> environment)
      throws IOException {
    return overrides(YarnLaunch.SPARK, properties, environment).get(TAGS);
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
        Map.of("spark.jars", "a.jar," + JAR),
        withJar(YarnLaunch.SPARK, Map.of("spark.jars", "a.jar")));
    assertEquals(Map.of("spark.jars", JAR), withJar(YarnLaunch.SPARK, Map.of("spark.jars", "")));
    assertEquals(Map.of("zeppelin.yarn.dist.files", JAR), withJar(YarnLaunch.ZEPPELIN, Map.of()));
  }

  @Test
  public void aJarThatIsMissingOrListedIsNotAdded() throws IOException {
    assertEquals(
        Map.of(),
        files(
            YarnLaunch.SPARK.overrides(
                Map.of(), SiteSettings.of(Map.of(), Map.of()), Optional.empty(), OURS, "name")));
    assertEquals(Map.of(), withJar(YarnLaunch.SPARK, Map.of("spark.jars", "hdfs://" + JAR)));
  }

  @Test
  public void flinkKeepsTheTagsAndFilesOfItsConfiguration() throws IOException {
    Files.writeString(
        spark.newFolder("conf").toPath().resolve("flink-conf.yaml"),
        "yarn.tags: site # ours\nyarn.ship-files: /a;/b\npipeline.classpaths: file:/c\n");
    Map<String, String> setting =
        Map.of(
            "FLINK_HOME", spark.getRoot().toString(), "flink.execution.mode", "yarn-application");
    assertEquals(
        Map.of(
            "yarn.tags",
            "site,a,b",
            "yarn.ship-files",
            "/a;/b;" + JAR,
            "pipeline.classpaths",
            "file:/c;file:zeppelin-cluster.process",
            YarnLaunch.PROCESS_NAME,
            "name"),
        overrides(of(FLINK, setting).orElseThrow(), setting, Map.of()));
    assertEquals(
        Optional.empty(), of("FlinkInterpreterLauncher", Map.of("flink.execution.mode", "local")));
  }

  @Test
  public void theTagsOfTheSiteStayInEachFormOfSparksOptions() throws IOException {
    Path file = Files.writeString(spark.newFile().toPath(), TAGS + " café\n");
    Map<String, String> forms =
        Map.of(
            "--properties-file " + file, "café,a,b",
            "--properties-file=" + file + " --verbose", "café,a,b",
            "--conf " + TAGS + "=first -c " + TAGS + "=last", "last,a,b",
            "--properties-file " + file + " --conf=" + TAGS + "=option", "option,a,b",
            "--conf spark.executorEnv." + TAGS + "=other", "a,b");
    for (Map.Entry<String, String> form : forms.entrySet()) {
      assertEquals(
          form.getKey(), form.getValue(), sparkTags(Map.of(OPTIONS, form.getKey()), Map.of()));
    }
  }

  @Test
  public void spark4CanReadItsDefaultsBehindAFileOfProperties() throws IOException {
    Path conf = spark.newFolder().toPath();
    Files.writeString(conf.resolve("spark-defaults.conf"), TAGS + " default\n");
    Map<String, String> server = Map.of("SPARK_CONF_DIR", conf.toString());
    Path file = spark.newFile().toPath();
    Map<String, String> both = Map.of(OPTIONS, "--load-spark-defaults --properties-file " + file);
    assertEquals("a,b", sparkTags(Map.of(OPTIONS, "--properties-file " + file), server));
    assertEquals("default,a,b", sparkTags(both, server));
    Files.writeString(file, TAGS + " file\n");
    assertEquals("file,a,b", sparkTags(both, server));
  }

  /** Zeppelin's start script reads that file again, after it has got the setting's variables. */
  @Test
  public void theVariablesOfZeppelinEnvCountAsInTheLaunch() throws IOException {
    Path script = spark.getRoot().toPath().resolve("zeppelin-env.sh");
    Map<String, String> server = Map.of("ZEPPELIN_CONF_DIR", spark.getRoot().toString());
    Map<String, String> setting = Map.of(OPTIONS, "--conf " + TAGS + "=setting");
    Files.writeString(script, "echo hello\n" + OPTIONS + "='--conf " + TAGS + "=script'\n");
    assertEquals("script,a,b", sparkTags(Map.of(), server));
    assertEquals("script,a,b", sparkTags(setting, server));
    Files.writeString(script, "export " + OPTIONS + "=\"$" + OPTIONS + " --verbose\"\n");
    assertEquals("setting,a,b", sparkTags(setting, server));
  }

  /** The option replaces spark.jars, but Spark adds it to spark.yarn.dist.jars. */
  @Test
  public void theJarTravelsBesideTheOptionJars() throws IOException {
    String dist = "spark.yarn.dist.jars";
    assertEquals(Map.of(dist, JAR), withJar(YarnLaunch.SPARK, Map.of(OPTIONS, "--jars a.jar")));
    assertEquals(
        Map.of(dist, "b.jar," + JAR),
        withJar(YarnLaunch.SPARK, Map.of(OPTIONS, "--jars=a.jar --conf " + dist + "=b.jar")));
    assertEquals(Map.of(), withJar(YarnLaunch.SPARK, Map.of(OPTIONS, "--jars a.jar," + JAR)));
    assertEquals(Map.of(), withJar(YarnLaunch.SPARK, Map.of(dist, JAR)));
  }

  private Map<String, String> ofFlink(String file, String text) throws IOException {
    Path conf = spark.newFolder().toPath();
    Files.writeString(conf.resolve(file), text);
    return Maps.filterKeys(
        overrides(YarnLaunch.FLINK, Map.of("FLINK_CONF_DIR", conf.toString()), Map.of()),
        name -> name.startsWith("yarn."));
  }

  /** Zeppelin's launcher drops a property that has a space. */
  @Test
  public void flinkKeepsTagsWithSpacesAndFilesUnderTheirFormerName() throws IOException {
    assertEquals(
        Map.of("yarn.tags", "one,two,a,b", "yarn.ship-files", "/a;" + JAR),
        ofFlink("flink-conf.yaml", "yarn.tags: one, two\nyarn.ship-directories: /a\n"));
  }

  @Test
  public void whatFlinksConfigYamlSetsIsLeftAlone() throws IOException {
    assertEquals(
        Map.of("yarn.ship-files", JAR),
        ofFlink("config.yaml", "yarn:\n  tags: site\n  # ship-files: [/a]\n"));
    assertEquals(
        Map.of("yarn.tags", "a,b"), ofFlink("config.yaml", "yarn.ship-files:\n  - /a\n  - /b\n"));
  }

  @Test
  public void aClusterOfFlinkThatOutlivesItsInterpreterGetsNoTags() {
    String mode = "flink.execution.mode";
    String shutdown = "flink.interpreter.close.shutdown_cluster";
    Map<String, String> session = Map.of(mode, "yarn", shutdown, "False");
    assertEquals(session, tagged("org.apache.zeppelin.flink.FlinkInterpreter", session));
    assertEquals(
        Optional.empty(),
        of(FLINK, Map.of(mode, "yarn-application", "zeppelin.interpreter.forceShutdown", "false")));
    // The interpreter ends the JVM of the JobManager all the same.
    assertEquals(
        Optional.of(YarnLaunch.FLINK),
        of(FLINK, Map.of(mode, "yarn-application", shutdown, "false")));
  }

  private static String shortcoming(String mode, String name, String value) throws IOException {
    return YarnLaunch.shortcomingOfFlink(
            Map.of("flink.execution.mode", mode, name, value), Map.of())
        .orElse("none");
  }

  @Test
  public void doctorSaysWhatIsOffForFlink() throws IOException {
    String shutdown = "flink.interpreter.close.shutdown_cluster";
    assertTrue(shortcoming("yarn", shutdown, "false").contains(shutdown + " is false"));
    assertEquals("none", shortcoming("yarn", shutdown, "true"));
    assertEquals("none", shortcoming("local", shutdown, "false"));
    Path file = spark.newFile("config.yaml").toPath();
    String conf = spark.getRoot().toString();
    Files.writeString(file, "yarn: {tags: site}");
    assertTrue(shortcoming("yarn", "FLINK_CONF_DIR", conf).contains("has yarn.tags"));
    Files.writeString(file, "yarn.ship-files: [/a]");
    assertEquals("none", shortcoming("yarn", "FLINK_CONF_DIR", conf));
    assertTrue(shortcoming("yarn-application", "FLINK_CONF_DIR", conf).contains("no small jar"));
    Files.writeString(file, "pipeline.classpaths: [file:/a]");
    assertTrue(shortcoming("yarn-application", "FLINK_CONF_DIR", conf).contains("classpaths"));
  }

  @Test
  public void onlyInterpretersInClientModeGetTagsInTheirProperties() {
    String ofSpark = "org.apache.zeppelin.spark.SparkInterpreter";
    String ofFlink = "org.apache.zeppelin.flink.FlinkInterpreter";
    Map<String, String> client = Map.of("spark.master", "yarn", MODE, "client", TAGS, "site");
    assertEquals("site,a,b", tagged(ofSpark, client).get(TAGS));
    assertEquals("a,b", tagged(ofFlink, Map.of("flink.execution.mode", "yarn")).get("yarn.tags"));
    assertEquals(client, tagged("Python", client));
    Map<String, String> local = Map.of("spark.master", "local");
    assertEquals(local, tagged(ofSpark, local));
  }
}
