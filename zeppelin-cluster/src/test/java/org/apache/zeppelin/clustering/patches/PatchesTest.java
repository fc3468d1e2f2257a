// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.patches;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Checks the patches that add the module to a build of Zeppelin. */
public class PatchesTest {

  private static final Path ROOT = Path.of("..");
  private static final String SERVER = "zeppelin-server/pom.xml";
  private static final String DISTRIBUTION = "zeppelin-distribution/pom.xml";
  private static final String DESCRIPTOR = "zeppelin-distribution/src/assemble/distribution.xml";
  private static final String SCRIPT = "bin/common.sh";
  private static final String MODULE = "<artifactId>zeppelin-cluster</artifactId>";

  @Rule public final TemporaryFolder source = new TemporaryFolder();

  private static List<Path> patches() throws Exception {
    try (Stream<Path> files = Files.list(ROOT.resolve("patches"))) {
      return files.filter(f -> f.toString().endsWith(".patch")).collect(Collectors.toList());
    }
  }

  private static Set<String> versions(String text, String artifact) {
    Matcher matcher =
        Pattern.compile("<artifactId>" + artifact + "</artifactId>\\s*<version>([^<]+)<")
            .matcher(text);
    Set<String> found = new TreeSet<>();
    while (matcher.find()) {
      found.add(matcher.group(1));
    }
    return found;
  }

  private static String property(String pom, String name) {
    Matcher matcher = Pattern.compile("<" + name + ">([^<]+)<").matcher(pom);
    assertTrue(name, matcher.find());
    return matcher.group(1);
  }

  private void write(String name, String text) throws Exception {
    Path file = source.getRoot().toPath().resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void writeSource(String defaultProfile) throws Exception {
    String pom =
        "<project>\n  <version>7-vendor</version>\n  <profiles>\n%s  </profiles>\n</project>\n";
    String profile =
        "<profile>\n<id>"
            + defaultProfile
            + "</id>\n<activation><activeByDefault>true</activeByDefault></activation>\n</profile>\n";
    write("pom.xml", pom.replace("%s", ""));
    write(SERVER, pom.replace("%s", profile));
    write(DISTRIBUTION, pom.replace("%s", ""));
    write(DESCRIPTOR, "<assembly>\n  <fileSets>\n  </fileSets>\n</assembly>\n");
    write(
        SCRIPT,
        "if true; then\n  ZEPPELIN_CONF_DIR=$ZEPPELIN_HOME/conf\nfi\n"
            + "if true; then\n  . $ZEPPELIN_CONF_DIR/zeppelin-env.sh\nfi\n"
            + "JAVA_OPTS+=\" $ZEPPELIN_JAVA_OPTS\"\n");
  }

  private Map<String, String> texts() throws Exception {
    Map<String, String> texts = new TreeMap<>();
    for (String name : List.of("pom.xml", SERVER, DISTRIBUTION, DESCRIPTOR, SCRIPT)) {
      texts.put(name, Files.readString(source.getRoot().toPath().resolve(name)));
    }
    return texts;
  }

  private void apply(int exitCode, String message, String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", ROOT + "/dev/apply-patch.sh"));
    command.addAll(List.of(options));
    command.add(source.getRoot().toString());
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(output, exitCode, script.waitFor());
    assertTrue(output, output.contains(message));
  }

  @Test
  public void aSourceOfAnyVersionIsPatchedOnceAndRestored() throws Exception {
    writeSource("using-source-tree");
    Map<String, String> plain = texts();
    apply(1, "nothing to remove", "--reverse");
    apply(0, "is applied");
    assertTrue(texts().get("pom.xml").contains("<profiles>\n    <profile>\n      <id>cluster<"));
    assertTrue(texts().get(SERVER).contains(MODULE));
    apply(1, "already has the patch");
    apply(0, "is removed", "--reverse");
    assertEquals(plain, texts());
  }

  @Test
  public void theCommandsFitTheSourceAndTheManual() throws Exception {
    writeSource("using-source-tree");
    write("mvnw", "");
    String command =
        "JAVA_HOME=/path/to/jdk-17 ./mvnw clean package -DskipTests -Pbuild-distr,cluster\n";
    assertTrue(Files.readString(ROOT.resolve("patches/README.md")).contains(command));
    apply(0, command);

    writeSource("using-source-tree");
    Files.delete(source.getRoot().toPath().resolve("mvnw"));
    write("pom.xml", texts().get("pom.xml") + "<java.version>1.8</java.version>\n");
    apply(0, "JAVA_HOME=/path/to/jdk-11 /path/to/maven-3.9/bin/mvn clean package");
  }

  @Test
  public void aDefaultProfileOfTheServerStaysActive() throws Exception {
    writeSource("hadoop3");
    String server = texts().get(SERVER);
    apply(0, "is applied");
    assertEquals(server, texts().get(SERVER));
    assertTrue(texts().get(DISTRIBUTION).contains(MODULE));
  }

  @Test
  public void noFileChangesIfOneDoesNotFit() throws Exception {
    writeSource("using-source-tree");
    write(DESCRIPTOR, "<assembly/>\n");
    Map<String, String> plain = texts();
    apply(1, DESCRIPTOR);
    assertEquals(plain, texts());
  }

  /** Returns the options for Java that a script of this name gets from the patched common.sh. */
  private String optionsOf(String script) throws Exception {
    return variableOf(script, "JAVA_OPTS");
  }

  private String variableOf(String script, String name) throws Exception {
    write(script, "set -e; cd /; . $ZEPPELIN_HOME/bin/common.sh; echo $" + name);
    ProcessBuilder builder = new ProcessBuilder("bash", source.getRoot() + "/" + script);
    builder.environment().put("ZEPPELIN_HOME", source.getRoot().toString());
    builder.environment().remove("JAVA_OPTS");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(output, 0, process.waitFor());
    return output.strip();
  }

  @Test
  public void onlyAServerThatWasBuiltWithTheProfileGetsTheOptionsOfTheModule() throws Exception {
    writeSource("using-source-tree");
    write("conf/zeppelin-env.sh", "ZEPPELIN_JAVA_OPTS=-Dusers");
    write("conf/shiro.ini", "");
    apply(0, "is applied");
    assertEquals("-Dusers", optionsOf("bin/zeppelin.sh"));

    String ours = "zeppelin-cluster-server.sh";
    assertTrue(texts().get(DESCRIPTOR).contains("<include>" + ours + "</include>"));
    write("bin/" + ours, Files.readString(ROOT.resolve("distribution/bin").resolve(ours)));
    String options = optionsOf("bin/zeppelin.sh");
    assertTrue(options, options.matches(".*-XX:\\+DisableAttachMechanism .* -Dusers"));
    assertEquals("-Dusers", optionsOf("bin/interpreter.sh"));
  }

  /** The relative paths of a plain Zeppelin's paragraphs begin there. */
  @Test
  public void onlyAMemberLeavesItsWorkingDirectory() throws Exception {
    writeSource("using-source-tree");
    write("conf/shiro.ini", "");
    write("conf/zeppelin-env.sh", "");
    apply(0, "is applied");
    String ours = "bin/zeppelin-cluster-server.sh";
    write(ours, Files.readString(ROOT.resolve("distribution").resolve(ours)));
    write("conf/zeppelin-site.xml", "<name>zeppelin.cluster.addr</name>\n  <value></value>");
    assertEquals("/", variableOf("bin/zeppelin.sh", "PWD"));

    for (List<String> setting :
        List.of(
            List.of("zeppelin-site.xml", "<name>zeppelin.cluster.addr</name>\n <value>a:1</value>"),
            List.of("zeppelin-env.sh", "export ZEPPELIN_CLUSTER_ADDR=a:1"),
            List.of("zeppelin-env.sh", "ZEPPELIN_JAVA_OPTS=-Dzeppelin.cluster.addr=a:1"),
            List.of("zeppelin-cluster-env.sh", "  export ZEPPELIN_CLUSTER_ADDR='a:1'"))) {
      write("conf/" + setting.get(0), setting.get(1));
      assertEquals(
          setting.get(1), source.getRoot().toString(), variableOf("bin/zeppelin.sh", "PWD"));
      write("conf/" + setting.get(0), "");
    }
  }

  @Test
  public void aScriptThatReadsTheSettingsElsewhereIsRefused() throws Exception {
    writeSource("using-source-tree");
    write(SCRIPT, "if true; then\n  true\nfi\n. $ZEPPELIN_CONF_DIR/zeppelin-env.sh\n");
    Map<String, String> plain = texts();
    apply(1, SCRIPT);
    assertEquals(plain, texts());
  }

  @Test
  public void patchesOnlyInsertLines() throws Exception {
    for (Path patch : patches()) {
      for (String line : Files.readAllLines(patch)) {
        assertTrue(patch + ": " + line, !line.startsWith("-") || line.startsWith("--- a/"));
      }
    }
  }

  @Test
  public void patchesUseTheVersionsOfThisBuild() throws Exception {
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    Set<String> ours = versions(pom, "zeppelin-cluster-parent");
    Set<String> byteBuddy = Set.of(property(pom, "bytebuddy.version"));
    for (Path patch : patches()) {
      String text = Files.readString(patch).replaceAll("(?m)^\\+", "");
      assertEquals(patch.toString(), ours, versions(text, "zeppelin-cluster-hooks"));
      assertEquals(patch.toString(), ours, versions(text, "zeppelin-cluster"));
      String archive = "zeppelin-cluster-distribution:" + ours.iterator().next() + ":tar.gz";
      // The pom of 0.10.0 would skip the plugin that unpacks it.
      assertTrue(patch.toString(), text.contains(archive) && text.contains("<skip>false</skip>"));
      assertEquals(patch.toString(), byteBuddy, versions(text, "byte-buddy"));
    }
  }
}
