// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.Map;

/** The ways to run an interpreter process on YARN, with the same paragraphs in each language. */
enum OnYarn {
  /** Spark in cluster mode. */
  SPARK(
      "spark",
      Map.of(
          "spark.master", "yarn",
          "spark.submit.deployMode", "cluster",
          "spark.app.name", "",
          "spark.yarn.tags", "of-the-site",
          "spark.driver.memory", "1g",
          "spark.executor.instances", "0",
          "spark.ui.enabled", "false",
          "zeppelin.spark.useHiveContext", "false"),
      "spark.driver.extraJavaOptions",
      "val x = 42",
      "println(x)",
      "new java.io.FileWriter(\"RUNS\", true).append(\"ran\\n\").close()\n"
          + "while (!new java.io.File(\"GATE\").exists) {\n"
          + "  println(\"line\")\n"
          + "  java.util.concurrent.locks.LockSupport.parkNanos(100000000L)\n"
          + "}\n"
          + "println(\"done\")"),

  /** The sample interpreter with Zeppelin's own launcher, which starts much faster. */
  SAMPLE(
      "sample",
      Map.of(
          "zeppelin.interpreter.launcher", "yarn",
          "zeppelin.interpreter.yarn.resource.memory", "256",
          "ZEPPELIN_INTP_JAVA_OPTS", RealCluster.FAST_START),
      "ZEPPELIN_INTP_JAVA_OPTS",
      "set x 42",
      "get x",
      "append RUNS ran\ntick 100 GATE\necho done");

  /** Starts a streaming query in the variable "query" of {@link #SPARK}. */
  static final String START_QUERY =
      "val query = spark.readStream.format(\"rate\").load.writeStream.format(\"noop\")"
          + ".option(\"checkpointLocation\", sc.applicationId)"
          + ".trigger(org.apache.spark.sql.streaming.Trigger.ProcessingTime(\"1 hour\")).start";

  /** The setting of Zeppelin that a test copies. */
  private final String template;

  private final Map<String, String> properties;

  /** The property with the options of the JVM on the node. */
  final String jvmOptions;

  /** Sets a variable to 42. */
  final String set;

  /** Prints that variable. */
  final String get;

  private final String print;

  OnYarn(
      String template,
      Map<String, String> properties,
      String jvmOptions,
      String set,
      String get,
      String print) {
    this.template = template;
    this.properties = properties;
    this.jvmOptions = jvmOptions;
    this.set = set;
    this.get = get;
    this.print = print;
  }

  /** The body of the request that creates such a setting, with further properties. */
  JsonObject setting(RealCluster cluster, String name, Map<String, String> more)
      throws IOException, InterruptedException {
    JsonObject copy = cluster.setting(1, template);
    copy.addProperty("name", name);
    copy.add("dependencies", new JsonArray());
    properties.forEach((key, value) -> ZeppelinClient.setProperty(copy, key, value));
    more.forEach((key, value) -> ZeppelinClient.setProperty(copy, key, value));
    return copy;
  }

  /** Appends "ran" to one file, prints lines until the other exists, and then prints "done". */
  String printUntil(String runs, String gate) {
    return print.replace("RUNS", runs).replace("GATE", gate);
  }
}
