// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Compiles variants of one class, and compares the digests of its method {@code skipped}. */
public class BodyDigestsTest {

  private static final String MEMBERS =
      "void skipped(String text) {"
          + " Runnable first = () -> System.out.println(\"lambda\");"
          + " Runnable second = new Runnable() { public void run() { helper(1); } };"
          + " if (text.isEmpty()) { System.out.println(\"joined \" + text); } }"
          + " void helper(@Deprecated int depth) { if (depth < 7) { helper(depth + 1); } }"
          + " int unused() { return 3; }";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Map<String, String> digests(String members, String debug) throws IOException {
    Path source = folder.newFolder().toPath().resolve("Sample.java");
    Files.writeString(source, "class Sample {" + members + "}");
    assertEquals(
        0, ToolProvider.getSystemJavaCompiler().run(null, null, null, debug, source.toString()));
    ZeppelinClasses classes =
        new ZeppelinClasses(
            new ClassFileLocator.Compound(
                new ClassFileLocator.ForFolder(source.getParent().toFile()),
                ClassFileLocator.ForClassLoader.ofPlatformLoader()));
    BodyDigests digests = new BodyDigests(classes);
    digests.add(
        classes.find("Sample").orElseThrow().getDeclaredMethods().filter(named("skipped")).get(0));
    return digests.byName();
  }

  private List<String> changedBy(String from, String to) throws IOException {
    Map<String, String> before = digests(MEMBERS, "-g");
    return digests(MEMBERS.replace(from, to), "-g").entrySet().stream()
        .filter(each -> !before.entrySet().contains(each))
        .map(Map.Entry::getKey)
        .collect(Collectors.toList());
  }

  @Test
  public void linesNamesAndOtherMembersChangeNoDigest() throws IOException {
    String earlier =
        "Object[] earlier() { return new Object[] {"
            + " \"constant\" + this, 5e9, (Runnable) () -> {}, new Object() {} }; }";
    String moved = earlier + MEMBERS.replace("{", "{\n").replace("text", "words");
    assertEquals(digests(MEMBERS, "-g:none"), digests(moved, "-g"));
    assertEquals(List.of(), changedBy("return 3", "return 4"));
  }

  @Test
  public void aChangeIsNamedByItsMethod() throws IOException {
    List<String> skipped = List.of("Sample.skipped(String)");
    assertEquals(skipped, changedBy("(text.isEmpty", "(!text.isEmpty"));
    assertEquals(skipped, changedBy("joined", "other"));
    assertEquals(skipped, changedBy("lambda", "other"));
    assertEquals(skipped, changedBy("helper(1)", "helper(2)"));
    assertEquals(skipped, changedBy("void skipped", "synchronized void skipped"));
    assertEquals(List.of("Sample.helper(int)"), changedBy("< 7", "< 8"));
  }
}
