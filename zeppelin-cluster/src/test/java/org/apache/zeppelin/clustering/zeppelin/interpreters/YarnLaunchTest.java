// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.Test;

/** Tests which launches go to YARN, and what they get. */
public class YarnLaunchTest {

  private static final String SPARK = "SparkInterpreterLauncher";
  private static final String MODE = "spark.submit.deployMode";
  private static final String JAR = "/lib/zeppelin-cluster.process";

  private static Optional<YarnLaunch> of(String launcher, Map<String, String> properties) {
    return YarnLaunch.of(launcher, properties, Map.of());
  }

  private static Map<String, String> withJar(YarnLaunch launch, Map<String, String> properties) {
    return launch.overrides(properties, Optional.of(Path.of(JAR)));
  }

  @Test
  public void aDriverIsOnYarnOnlyInClusterMode() {
    Optional<YarnLaunch> spark = Optional.of(YarnLaunch.SPARK);
    assertEquals(spark, of(SPARK, Map.of("spark.master", "yarn", MODE, "cluster")));
    assertEquals(spark, of(SPARK, Map.of("master", "yarn-cluster")));
    assertEquals(
        spark, YarnLaunch.of(SPARK, Map.of(MODE, "cluster"), Map.of("SPARK_MASTER", "yarn")));
    assertEquals(Optional.empty(), of(SPARK, Map.of("spark.master", "yarn", MODE, "client")));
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
  public void theJarTravelsBesideTheFilesOfTheSite() {
    assertEquals(
        Map.of("spark.files", "a.py," + JAR),
        withJar(YarnLaunch.SPARK, Map.of("spark.files", "a.py")));
    assertEquals(Map.of("spark.files", JAR), withJar(YarnLaunch.SPARK, Map.of("spark.files", "")));
    assertEquals(Map.of("zeppelin.yarn.dist.files", JAR), withJar(YarnLaunch.ZEPPELIN, Map.of()));
  }

  @Test
  public void aJarThatIsMissingOrListedIsNotAdded() {
    assertEquals(Map.of(), YarnLaunch.SPARK.overrides(Map.of(), Optional.empty()));
    assertEquals(Map.of(), withJar(YarnLaunch.SPARK, Map.of("spark.files", "hdfs://" + JAR)));
  }
}
