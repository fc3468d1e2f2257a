// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.Test;

/** Tests which properties only an interpreter setting may have. */
public class ConfEnvironmentTest {

  private static final Map<String, String> SETTING = Map.of("SPARK_HOME", "/opt/spark");

  @Test
  public void acceptsTheVariablesOfTheSettingAndOrdinaryProperties() throws IOException {
    ConfEnvironment.requireUnchanged(
        SETTING, Map.of("SPARK_HOME", "/opt/spark", "spark.executorEnv.TZ", "UTC"), "ann");
  }

  @Test
  public void acceptsFilledPlaceholdersButNoTextThatAUserChooses() throws IOException {
    String template = "/a+b/#{user}/#{noteId}";
    check(template, "/a+b//2N9RHNPDZ");
    check(template, "/a+b/ann/2N9RHNPDZ");
    check("#{user}", "");
    assertThrows(IOException.class, () -> check(template, "/a+b/bob/2N9RHNPDZ"));
    assertThrows(IOException.class, () -> check(template, "/a+b/ann/../other"));
    assertThrows(IOException.class, () -> check("#{noteName}", "Sales"));
  }

  private static void check(String ofSetting, String requested) throws IOException {
    ConfEnvironment.requireUnchanged(Map.of("DIR", ofSetting), Map.of("DIR", requested), "ann");
  }

  @Test
  public void namesChangedAndNewVariablesAndTheLauncher() {
    Map<String, String> requested =
        Map.of("SPARK_HOME", "/other", "TZ", "UTC", "zeppelin.interpreter.launcher", "yarn");
    String message =
        assertThrows(
                IOException.class,
                () -> ConfEnvironment.requireUnchanged(SETTING, requested, "ann"))
            .getMessage();
    assertEquals(
        "A %conf paragraph may not set SPARK_HOME, TZ, zeppelin.interpreter.launcher",
        message.substring(0, message.indexOf(", because")));
  }

  @Test
  public void withImpersonationAPlaceholderAdmitsNoOtherUser() throws IOException {
    Map<String, String> setting = Map.of("HADOOP_USER_NAME", "#{user}", "DIR", "/n/#{noteId}");
    ConfEnvironment.requireNoVariables(
        setting, Map.of("HADOOP_USER_NAME", "bob", "DIR", "/n/2A94M5J1Z"), "bob");
    Map<String, String> stored = Map.of("HADOOP_USER_NAME", "hdfs", "DIR", "/n/../etc");
    String message =
        assertThrows(
                IOException.class, () -> ConfEnvironment.requireNoVariables(setting, stored, "bob"))
            .getMessage();
    assertEquals(
        "A %conf paragraph may not set DIR, HADOOP_USER_NAME",
        message.substring(0, message.indexOf(", because")));
  }

  @Test
  public void withImpersonationOnlyStoredVariablesAreRefused() {
    Map<String, String> setting =
        Map.of("HOME", "/a", "DIR", "/a+b/#{noteName}", "TMP", "/t/#{user}");
    Map<String, String> stored =
        Map.of("HOME", "/a", "DIR", "/a+b/Sales", "TMP", "/x", "TZ", "UTC", "spark.master", "yarn");
    String message =
        assertThrows(
                IOException.class, () -> ConfEnvironment.requireNoVariables(setting, stored, "bob"))
            .getMessage();
    assertEquals(
        "A %conf paragraph may not set TMP, TZ, because the interpreter uses impersonation",
        message.substring(0, message.indexOf('.')));
  }
}
