// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests that the jar has all it needs, and nothing that affects other classes in Zeppelin's lib
 * folder.
 */
public class SelfContainedJarIT {

  private static final File JAR = new File(System.getProperty("cluster.jar"));
  private static final Pattern OWN_CLASS =
      Pattern.compile("org/apache/zeppelin/clustering/[\\w/$]+");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static List<String> entries() throws Exception {
    try (JarFile jar = new JarFile(JAR)) {
      return jar.stream()
          .filter(e -> !e.isDirectory())
          .map(ZipEntry::getName)
          .collect(Collectors.toList());
    }
  }

  @Test
  public void allClassesAreInPackagesOfTheModuleOrOfRatis() throws Exception {
    Set<String> foreign = new TreeSet<>();
    for (String entry : entries()) {
      if (entry.endsWith(".class")
          && !entry.startsWith("org/apache/zeppelin/clustering/")
          && !entry.startsWith("org/apache/ratis/")) {
        foreign.add(entry.substring(0, entry.lastIndexOf('/') + 1));
      }
    }
    assertEquals(Set.of(), foreign);
  }

  /** Needs the archive. It must have the channel, with all classes that this names. */
  @Test
  public void theJarForProcessesIsSmallCompleteAndForJava8() throws Exception {
    Path dev = Path.of(System.getProperty("cluster.script")).getParent();
    String name = JAR.getName().replace(".jar", "");
    String archive = dev.resolveSibling("distribution/target/" + name + "-bin.tar.gz").toString();
    File small = folder.newFile();
    ProcessBuilder tar =
        new ProcessBuilder("tar", "-xzOf", archive, name + "/lib/zeppelin-cluster.process");
    assertEquals("the archive has the jar", 0, tar.redirectOutput(small).start().waitFor());
    assertTrue(small.length() + " bytes", small.length() < 200_000);

    Map<String, String> classes = ownClasses(small);
    Set<String> missing =
        new TreeSet<>(Set.of("org/apache/zeppelin/clustering/zeppelin/release/ProcessChannel"));
    classes.forEach(
        (type, file) -> {
          assertEquals("major version of " + type, 52, file.charAt(7));
          OWN_CLASS.matcher(file).results().forEach(reference -> missing.add(reference.group()));
        });
    missing.removeAll(classes.keySet());
    // The JVM does not load an annotation.
    assertEquals(Set.of("org/apache/zeppelin/clustering/hooks/TouchesZeppelin"), missing);
  }

  /** Returns the bytes of each class as text, by its internal name. */
  private static Map<String, String> ownClasses(File file) throws IOException {
    Map<String, String> classes = new HashMap<>();
    try (JarFile jar = new JarFile(file)) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().matches("org/apache/zeppelin/clustering/(?!shaded/).*\\.class")) {
          classes.put(
              entry.getName().replace(".class", ""),
              new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1));
        }
      }
    }
    return classes;
  }

  @Test
  public void noResourceCanBeLoadedByAnotherLibrary() throws Exception {
    Set<String> foreign = new TreeSet<>();
    for (String entry : entries()) {
      boolean ours =
          entry.endsWith(".class")
              || entry.startsWith("org/apache/")
              || entry.equals("META-INF/MANIFEST.MF")
              || entry.equals("META-INF/LICENSE")
              || entry.equals("META-INF/NOTICE")
              || entry.startsWith("META-INF/native/liborg_apache_ratis_")
              || entry.startsWith("META-INF/native/org_apache_ratis_")
              || entry.startsWith("META-INF/services/org.apache.ratis.")
              || entry.startsWith("META-INF/services/org.apache.zeppelin.clustering.")
              || entry.equals("ratis-version.properties")
              || entry.equals("META-INF/services/org.eclipse.jetty.http.HttpFieldPreEncoder")
              || entry.matches("META-INF/maven/[^/]+/[^/]+/pom\\.(xml|properties)")
              || entry.startsWith("META-INF/license/")
              || entry.startsWith("META-INF/licenses/");
      if (!ours) {
        foreign.add(entry);
      }
    }
    assertEquals(Set.of(), foreign);
  }

  /**
   * The jar has the build's list of libraries, and the license files that the libraries contain.
   */
  @Test
  public void licensesOfLibrariesAreIncluded() throws Exception {
    String listed = text("META-INF/licenses/zeppelin-cluster.txt");
    for (String library :
        List.of(
            "org.apache.ratis:ratis-server:",
            "org.apache.ratis:ratis-thirdparty-misc:",
            "net.bytebuddy:byte-buddy:",
            "com.google.guava:guava:",
            "commons-io:commons-io:",
            "org.apache.commons:commons-text:",
            "org.eclipse.jgit:org.eclipse.jgit:",
            "info.picocli:picocli:",
            "io.github.hakky54:ayza:",
            "org.bouncycastle:bcprov-jdk18on:")) {
      assertTrue(library, listed.contains(library));
    }
    assertTrue(
        text("META-INF/licenses/zeppelin-cluster-thrift.txt")
            .contains("org.apache.thrift:libthrift:"));
    assertTrue(text("META-INF/LICENSE").contains("Apache License"));
    assertTrue(text("META-INF/NOTICE").startsWith("zeppelin-cluster"));
    for (String library : List.of("ratis-server", "ratis-thirdparty-misc", "byte-buddy")) {
      assertTrue(text("META-INF/licenses/" + library + "-jar/META-INF/LICENSE").length() > 1_000);
      assertTrue(text("META-INF/licenses/" + library + "-jar/META-INF/NOTICE").length() > 20);
    }
    assertTrue(text("META-INF/licenses/libthrift-jar/META-INF/NOTICE.txt").contains("Thrift"));
    assertTrue(
        text("META-INF/licenses/bouncycastle/LICENSE").contains("Legion of the Bouncy Castle"));
  }

  private static String text(String entry) throws Exception {
    try (JarFile jar = new JarFile(JAR)) {
      ZipEntry found = jar.getEntry(entry);
      assertNotNull(entry, found);
      return new String(jar.getInputStream(found).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  public void librariesAreIncluded() throws Exception {
    List<String> entries = entries();
    assertTrue(entries.contains("org/apache/ratis/server/RaftServer.class"));
    assertTrue(entries.contains("org/apache/zeppelin/clustering/shaded/thrift/TException.class"));
    assertTrue(
        entries.contains(
            "org/apache/zeppelin/clustering/shaded/bytebuddy/agent/builder/AgentBuilder.class"));
  }

  @Test
  public void noClassUsesZeppelinsCopyOfALibraryInTheJar() throws Exception {
    Pattern borrowed = Pattern.compile("(?<!/)(com/google/common|org/apache/commons/(io|text))/");
    Map<String, String> classes = ownClasses(JAR);
    classes.values().removeIf(file -> !borrowed.matcher(file).find());
    assertEquals(Set.of(), classes.keySet());
  }

  /** With Java serialization, the sender of a message would choose the classes to instantiate. */
  @Test
  public void noClassReadsSerializedObjects() throws Exception {
    byte[] reader = "java/io/ObjectInputStream".getBytes(StandardCharsets.US_ASCII);
    Set<String> readers = new TreeSet<>();
    int classes = 0;
    try (JarFile jar = new JarFile(JAR)) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith(".class")) {
          classes++;
          byte[] code = jar.getInputStream(entry).readAllBytes();
          if (contains(code, reader)) {
            readers.add(entry.getName());
          }
        }
      }
    }
    assertTrue("too few classes: " + classes, classes > 5_000);
    assertEquals(Set.of(), readers);
  }

  private static boolean contains(byte[] all, byte[] part) {
    for (int i = 0; i + part.length <= all.length; i++) {
      if (Arrays.equals(all, i, i + part.length, part, 0, part.length)) {
        return true;
      }
    }
    return false;
  }

  @Test
  public void manifestNamesTheAgentClass() throws Exception {
    try (JarFile jar = new JarFile(JAR)) {
      assertEquals(
          "org.apache.zeppelin.clustering.hooks.Agent",
          jar.getManifest().getMainAttributes().getValue("Premain-Class"));
    }
  }
}
