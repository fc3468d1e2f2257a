// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberRemoval;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.junit.Test;
import org.junit.experimental.categories.Category;

/**
 * Tests the check of a Zeppelin installation. The classes on the class path serve as the
 * installation, and some tests remove members from them.
 */
public class VerificationTest {

  private static final String GROUP = "org.apache.zeppelin.interpreter.ManagedInterpreterGroup";
  private static final String SETTINGS =
      "org.apache.zeppelin.interpreter.InterpreterSettingManager";
  private static final String NOTES = "org.apache.zeppelin.notebook.NoteManager";

  private static ClassFileLocator zeppelin() {
    return new ClassFileLocator.Compound(
        ClassFileLocator.ForClassLoader.of(VerificationTest.class.getClassLoader()),
        ClassFileLocator.ForClassLoader.ofPlatformLoader());
  }

  private static ClassFileLocator without(String type, MemberRemoval removal) {
    TypeDescription present = TypePool.Default.of(zeppelin()).describe(type).resolve();
    byte[] changed = new ByteBuddy().redefine(present, zeppelin()).visit(removal).make().getBytes();
    return new ClassFileLocator.Compound(ClassFileLocator.Simple.of(type, changed), zeppelin());
  }

  private static ClassFileLocator with(ClassFileLocator files, String type, String method) {
    byte[] changed =
        new ByteBuddy()
            .redefine(TypePool.Default.of(files).describe(type).resolve(), files)
            .defineMethod(method, void.class, Visibility.PUBLIC)
            .withoutCode()
            .make()
            .getBytes();
    return new ClassFileLocator.Compound(ClassFileLocator.Simple.of(type, changed), files);
  }

  private static List<ZeppelinUse> missing(ClassFileLocator files) {
    return Verification.of(files).stream()
        .filter(use -> !use.satisfied())
        .collect(Collectors.toList());
  }

  private static void assertNames(List<ZeppelinUse> missing, String member, ZeppelinUse.How how) {
    assertTrue(
        member + " in " + missing.stream().map(ZeppelinUse::forms).collect(Collectors.toList()),
        missing.stream()
            .filter(use -> use.how() == how)
            .flatMap(use -> use.forms().stream())
            .anyMatch(form -> form.toString().equals(member)));
  }

  @Test
  public void classesOnTheClassPathAreComplete() {
    assertEquals(List.of(), missing(zeppelin()));
  }

  @Test
  public void everyUseHasAPurpose() {
    List<String> unexplained =
        Verification.of(zeppelin()).stream()
            .map(ZeppelinUse::purpose)
            .filter(purpose -> purpose.contains(Verification.UNEXPLAINED))
            .collect(Collectors.toList());
    assertEquals(List.of(), unexplained);
  }

  @Category(Slow.class)
  @Test
  public void missingMethodThatIsCalledIsReported() {
    List<ZeppelinUse> missing =
        missing(without(SETTINGS, new MemberRemoval().stripMethods(named("getByName"))));
    assertEquals(1, missing.size());
    assertNames(missing, SETTINGS + ".getByName(String)", ZeppelinUse.How.CALL);
  }

  @Category(Slow.class)
  @Test
  public void missingMethodWithAHookIsReported() {
    List<ZeppelinUse> missing =
        missing(
            without(
                GROUP, new MemberRemoval().stripMethods(named("getOrCreateInterpreterProcess"))));
    assertNames(
        missing,
        GROUP + ".getOrCreateInterpreterProcess(String, Properties)",
        ZeppelinUse.How.HOOK);
  }

  @Category(Slow.class)
  @Test
  public void missingFieldThatAdviceReadsIsReported() {
    List<ZeppelinUse> missing =
        missing(without(GROUP, new MemberRemoval().stripFields(named("remoteInterpreterProcess"))));
    assertNames(missing, GROUP + ".remoteInterpreterProcess", ZeppelinUse.How.CALL);
    assertTrue(
        missing.stream()
            .flatMap(use -> use.forms().stream())
            .anyMatch(form -> form.problem().contains("remoteInterpreterProcess")));
  }

  @Category(Slow.class)
  @Test
  public void missingPrivateMethodThatIsCalledByNameIsReported() {
    List<ZeppelinUse> missing =
        missing(without(NOTES, new MemberRemoval().stripMethods(named("addOrUpdateNoteNode"))));
    assertNames(missing, NOTES + ".addOrUpdateNoteNode(Note)", ZeppelinUse.How.CALL);
  }

  @Category(Slow.class)
  @Test
  public void memberOfOnlySomeReleasesMayBeMissing() {
    ClassFileLocator files =
        without(
            "org.apache.zeppelin.conf.ZeppelinConfiguration",
            new MemberRemoval().stripMethods(named("isClusterMode")));
    assertEquals(List.of(), missing(files));
    assertTrue(
        Verification.of(files).stream()
            .flatMap(use -> use.forms().stream())
            .anyMatch(f -> f.toString().endsWith(".isClusterMode()") && !f.present()));
  }

  /** As in 0.10.1, or in a vendor's 0.10.0 with this one change. */
  @Category(Slow.class)
  @Test
  public void theClassesDecideWhichFormIsNeeded() {
    String process = "org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess";
    ClassFileLocator neither =
        without(process, new MemberRemoval().stripMethods(named("shutdown")));
    assertNames(missing(neither), process + ".shutdown()", ZeppelinUse.How.CALL);
    assertEquals(List.of(), missing(with(neither, process, "close")));
  }

  @Category(Slow.class)
  @Test
  public void aFormThatIsChosenMustBeComplete() {
    ClassFileLocator files =
        with(zeppelin(), "org.apache.zeppelin.notebook.repo.NotebookRepo", "getNoteParser");
    assertNames(
        missing(files),
        "org.apache.zeppelin.notebook.NoteParser.fromJson(String, String)",
        ZeppelinUse.How.CALL);
  }

  @Category(Slow.class)
  @Test
  public void missingMembersOfLibrariesAreReported() {
    Map.of(
            "org.apache.shiro.session.mgt.SimpleSession", "setLastAccessTime",
            "org.eclipse.jetty.servlet.ServletHandler", "getServlet",
            "org.eclipse.jgit.lib.Repository", "newObjectInserter")
        .forEach(
            (type, method) ->
                assertTrue(
                    type,
                    missing(without(type, new MemberRemoval().stripMethods(named(method)))).stream()
                        .anyMatch(use -> use.forms().get(0).member().startsWith(method + "("))));
  }

  @Test
  public void errorAtTheStartNamesTheMissingMember() {
    ClassLoader loader =
        new ClassLoader(getClass().getClassLoader()) {
          @Override
          public java.io.InputStream getResourceAsStream(String name) {
            return name.equals(SETTINGS.replace('.', '/') + ".class")
                ? null
                : super.getResourceAsStream(name);
          }
        };
    String said =
        assertThrows(StartRefusedException.class, () -> StartCheck.require("0.10.9", loader))
            .getMessage();
    assertTrue(said, said.contains("0.10.9"));
    assertTrue(said, said.contains(SETTINGS + ".getByName(String)"));
  }

  @Test
  public void anInterfaceHasTheMethodsOfObject() {
    String type = "org.apache.zeppelin.service.ServiceCallback";
    assertTrue(
        new ZeppelinClasses(zeppelin())
            .has(ZeppelinMember.method(type, "getClass", "()Ljava/lang/Class;")));
  }
}
