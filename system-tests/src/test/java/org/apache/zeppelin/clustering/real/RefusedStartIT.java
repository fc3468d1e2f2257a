// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static net.bytebuddy.matcher.ElementMatchers.fieldType;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberRemoval;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.pool.TypePool;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests that a server with a wrong setting or an unsuitable Zeppelin does not start, and that the
 * error names the cause.
 */
public class RefusedStartIT {

  private static final String SETTINGS =
      "org.apache.zeppelin.interpreter.InterpreterSettingManager";
  private static final String CALLED = "getByName";
  private static final String REMOTE = "org.apache.zeppelin.interpreter.remote.RemoteInterpreter";
  private static final String HOOKED = "sessionId";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private void refused(String setting, String... words) throws Exception {
    String said =
        assertThrows(
                IOException.class,
                () -> Launcher.USUAL.up(folder.newFolder().toPath(), 1, "--set", setting).close())
            .getMessage();
    // The first line is the command, which has the setting in any case.
    said = said.substring(said.indexOf('\n'));
    for (String word : words) {
      assertTrue("'" + word + "' is missing in the error: " + said, said.contains(word));
    }
  }

  @Test
  public void servicePortInUsePreventsTheStart() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      refused(
          "zeppelin.cluster.service.port=" + taken.getLocalPort(), "zeppelin.cluster.service.port");
    }
  }

  @Test
  public void publicAddressWithoutASecretIsRejected() throws Exception {
    refused(
        "zeppelin.cluster.bind=0.0.0.0",
        "zeppelin.cluster.secret.file",
        "zeppelin.cluster.insecure");
  }

  @Test
  public void zeppelinWithoutARequiredMethodIsRejected() throws Exception {
    String said =
        refusedWith(SETTINGS, type -> type.visit(new MemberRemoval().stripMethods(named(CALLED))));
    assertTrue(said, said.contains(SETTINGS + "." + CALLED + "(String)"));
  }

  @Test
  public void zeppelinWithAnotherTypeOfARequiredFieldIsRejected() throws Exception {
    String said =
        refusedWith(
            REMOTE,
            type ->
                type.visit(
                        new MemberRemoval().stripFields(named(HOOKED).and(fieldType(String.class))))
                    .defineField(HOOKED, Object.class, Visibility.PRIVATE));
    assertTrue(said, said.contains("cannot hook into " + REMOTE));
    assertTrue(said, said.contains("zeppelin.cluster.addr"));
  }

  /** The error of a server whose Zeppelin has a changed version of the class. */
  private String refusedWith(String type, UnaryOperator<DynamicType.Builder<?>> change)
      throws Exception {
    Path home =
        Path.of(System.getProperty("cluster.script")).resolveSibling("home/target/zeppelin");
    Path other = folder.newFolder().toPath();
    link(home, other);
    Files.delete(other.resolve("lib"));
    Path lib = Files.createDirectory(other.resolve("lib"));
    link(home.resolve("lib"), lib);
    Path zengine;
    try (Stream<Path> jars = Files.list(lib)) {
      zengine =
          jars.filter(j -> j.getFileName().toString().startsWith("zeppelin-zengine-"))
              .findFirst()
              .orElseThrow();
    }
    File whole = zengine.toRealPath().toFile();
    Files.delete(zengine);
    try (ClassFileLocator files =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForJarFile.of(whole),
            ClassFileLocator.ForClassLoader.of(getClass().getClassLoader()),
            ClassFileLocator.ForClassLoader.ofPlatformLoader())) {
      change
          .apply(
              new ByteBuddy().redefine(TypePool.Default.of(files).describe(type).resolve(), files))
          .make()
          .inject(whole, zengine.toFile());
    }
    return assertThrows(
            IOException.class,
            () ->
                Launcher.USUAL
                    .up(folder.newFolder().toPath(), 1, "--zeppelin", other.toString())
                    .close())
        .getMessage();
  }

  private static void link(Path from, Path to) throws IOException {
    try (Stream<Path> entries = Files.list(from)) {
      for (Path entry : entries.collect(Collectors.toList())) {
        Files.createSymbolicLink(to.resolve(entry.getFileName()), entry.toAbsolutePath());
      }
    }
  }
}
