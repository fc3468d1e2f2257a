// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
