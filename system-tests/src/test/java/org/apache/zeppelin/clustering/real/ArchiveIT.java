// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.Before;
import org.junit.Test;

/** Tests the archive that users download, with the files that are in it. */
public class ArchiveIT extends InstallScripts {

  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(#[^)]*)?\\)");

  private Path archive;

  @Before
  public void unpackArchive() throws Exception {
    Path packed = only(DEV.resolveSibling("distribution/target"), "-bin.tar.gz");
    Path folder = Files.createDirectories(top.resolve("unpacked"));
    succeed(command("tar", "-xzf", packed, "-C", folder));
    archive = only(folder, "");
  }

  private static Path only(Path folder, String end) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> found =
          files.filter(file -> file.toString().endsWith(end)).collect(Collectors.toList());
      assertEquals(found.toString(), 1, found.size());
      return found.get(0);
    }
  }

  @Test
  public void itsScriptsInstallAndRemoveItsModule() throws Exception {
    Map<String, String> before = digest(home);
    succeed(command(archive.resolve("bin/install.sh"), "--no-verify", home));
    assertEquals(List.of(only(archive.resolve("lib"), ".jar").getFileName().toString()), modules());
    succeed(command(archive.resolve("bin/uninstall.sh"), home));
    assertEquals(before, digest(home));
  }

  @Test
  public void itsCommandRunsThroughALink() throws Exception {
    Path link =
        Files.createSymbolicLink(top.resolve("zc"), archive.resolve("bin/zeppelin-cluster"));
    String said = succeed(command(link, "verify", "--help"));
    assertTrue(said, said.contains("ZEPPELIN_HOME"));
  }

  /** Unlike in unit tests, Zeppelin's libraries are not on the class path of the command. */
  @Test
  public void itsCommandChecksARealZeppelin() throws Exception {
    Path program = archive.resolve("bin/zeppelin-cluster");
    String zeppelin = System.getProperty("cluster.zeppelin", System.getProperty("zeppelin.home"));
    environment.put("JAVA_TOOL_OPTIONS", RealCluster.FAST_START);
    succeed(command(program, "verify", zeppelin));
    String members = succeed(command(program, "members", zeppelin));
    assertTrue(members, members.contains("LuceneSearch"));
  }

  @Test
  public void itsSbomHasTheLibrariesInsideRatisAndAllThatAScannerFindsInTheJar() throws Exception {
    JsonObject sbom =
        new Gson().fromJson(Files.readString(archive.resolve("sbom.cdx.json")), JsonObject.class);
    List<String> listed =
        RealCluster.objects(sbom.get("components")).stream()
            .map(component -> component.get("purl").getAsString().replace("pkg:maven/", ""))
            .collect(Collectors.toList());
    assertEquals(listed.toString(), Set.copyOf(listed).size(), listed.size());
    // These have no META-INF/maven.
    for (String library :
        List.of(
            "io.grpc/grpc-netty@",
            "com.google.protobuf/protobuf-java@",
            "org.apache.thrift/libthrift@",
            "org.bouncycastle/bcprov-jdk18on@")) {
      assertTrue(library, listed.stream().anyMatch(each -> each.startsWith(library)));
    }

    List<String> found = mavenCoordinates(only(archive.resolve("lib"), ".jar"));
    assertTrue(found.toString(), found.toString().contains("io.netty/netty-handler@"));
    found.removeIf(each -> each.startsWith("org.apache.zeppelin.") || listed.contains(each));
    assertEquals(List.of(), found);
  }

  private static List<String> mavenCoordinates(Path file) throws IOException {
    List<String> found = new ArrayList<>();
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith("/pom.properties")) {
          Properties pom = new Properties();
          pom.load(jar.getInputStream(entry));
          found.add(pom.get("groupId") + "/" + pom.get("artifactId") + "@" + pom.get("version"));
        }
      }
    }
    return found;
  }

  @Test
  public void itHasAllFilesOfTheHelmChart() throws Exception {
    succeed(command("diff", "-r", DEV.resolveSibling("conf/helm"), archive.resolve("conf/helm")));
  }

  @Test
  public void linksOfItsPagesLeadToItsFiles() throws Exception {
    List<String> broken = new ArrayList<>();
    List<Path> pages;
    try (Stream<Path> files = Files.walk(archive)) {
      pages = files.filter(file -> file.toString().endsWith(".md")).collect(Collectors.toList());
    }
    assertTrue(pages.toString(), pages.contains(archive.resolve("README.md")));
    for (Path page : pages) {
      Matcher link = LINK.matcher(Files.readString(page));
      while (link.find()) {
        if (!Files.exists(page.resolveSibling(link.group(1)))) {
          broken.add(archive.relativize(page) + " -> " + link.group(1));
        }
      }
    }
    assertEquals(List.of(), broken);
  }
}
