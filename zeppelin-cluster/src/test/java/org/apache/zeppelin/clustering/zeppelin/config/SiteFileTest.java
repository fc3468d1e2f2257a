// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** What Zeppelin ignores in zeppelin-site.xml is reported. */
public class SiteFileTest {

  @Rule public final TemporaryFolder conf = new TemporaryFolder();

  private String problems(String file, String before, String... keysAndValues) throws IOException {
    StringBuilder xml = new StringBuilder(before + "<?xml version='1.0'?>\r\n<configuration>\r\n");
    for (int i = 0; i < keysAndValues.length; i += 2) {
      xml.append(
          String.format(
              "<property><name>zeppelin.cluster.%s</name><value>%s</value></property>",
              keysAndValues[i], keysAndValues[i + 1]));
    }
    Files.writeString(conf.getRoot().toPath().resolve(file), xml + "</configuration>");
    return String.join("\n", SiteFile.problems(conf.getRoot().toPath()));
  }

  @Test
  public void mistakesInTheFileAreNamed() throws IOException {
    String site = "zeppelin-site.xml";
    assertEquals("", problems(site, "\ufeff", "name", "a", "name", "a"));
    assertTrue(problems(site, "\n").contains("line 2"));
    String broken = problems(site, "", "name", "ab&Secret9");
    assertTrue(broken, broken.contains("ignores all") && !broken.contains("Secret9"));
    String second = "<name>zeppelin.cluster.labels</name><value>gpu";
    assertTrue(problems(site, "", "name", "a</value>" + second).contains("own <property>"));
    assertTrue(
        problems(
                site,
                "",
                "name",
                "a</value></property><property><name>b</name></property><property>" + second)
            .contains("own <property>"));
    assertTrue(problems(site, "", "name", "a", "name", "b").contains("twice"));
    assertTrue(problems(site, "", "notes.copy.dir", "").contains("ignores the empty"));
  }

  @Test
  public void aChangedCopyOfTheTemplateIsReported() throws IOException {
    String template = "zeppelin-cluster-site.xml";
    Files.copy(Path.of("../conf", template), conf.getRoot().toPath().resolve(template));
    assertEquals(List.of(), SiteFile.problems(conf.getRoot().toPath()));
    for (String changed :
        List.of("idle.timeout.ms=2h", "idle.timeout.ms=long", "lables=gpu", "name=R&D")) {
      assertTrue(
          changed, problems(template, "", changed.split("=", 2)).startsWith("Nothing reads"));
    }
  }
}
