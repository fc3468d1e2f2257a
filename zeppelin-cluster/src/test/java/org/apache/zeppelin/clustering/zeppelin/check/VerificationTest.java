// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.MemberRemoval;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.zeppelin.check.ZeppelinUse.How;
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
  private static final String PROCESS =
      "org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess";

  private static ClassFileLocator zeppelin() {
    return new ClassFileLocator.Compound(
        ClassFileLocator.ForClassLoader.of(VerificationTest.class.getClassLoader()),
        ClassFileLocator.ForClassLoader.ofPlatformLoader());
  }

  /** Removes the methods and fields with a name from each of the classes. */
  private static ClassFileLocator without(Map<String, String> members) {
    Map<String, byte[]> changed = new HashMap<>();
    members.forEach(
        (type, name) ->
            changed.put(
                type,
                new ByteBuddy()
                    .redefine(TypePool.Default.of(zeppelin()).describe(type).resolve(), zeppelin())
                    .visit(new MemberRemoval().stripMethods(named(name)).stripFields(named(name)))
                    .make()
                    .getBytes()));
    return new ClassFileLocator.Compound(new ClassFileLocator.Simple(changed), zeppelin());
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

  private static List<ZeppelinUse> missing(List<ZeppelinUse> uses) {
    return uses.stream().filter(use -> !use.satisfied()).collect(Collectors.toList());
  }

  private static Stream<ZeppelinUse.Form> forms(List<ZeppelinUse> uses) {
    return uses.stream().flatMap(use -> use.forms().stream());
  }

  private static void assertNames(List<ZeppelinUse> missing, String member, How how) {
    assertTrue(
        member + " in " + missing.stream().map(ZeppelinUse::forms).collect(Collectors.toList()),
        missing.stream()
            .filter(use -> use.how() == how)
            .flatMap(use -> use.forms().stream())
            .anyMatch(form -> form.toString().equals(member)));
  }

  @Test
  public void classesOnTheClassPathAreCompleteAndEveryUseHasAPurpose() {
    List<ZeppelinUse> uses = Verification.of(zeppelin());
    assertEquals(List.of(), missing(uses));
    uses.forEach(
        use -> assertFalse(use.purpose(), use.purpose().contains(Verification.UNEXPLAINED)));
  }

  @Test
  public void aZeppelinWithoutHeliumIsComplete() {
    ClassFileLocator rest =
        without(Map.of("org.apache.zeppelin.conf.ZeppelinConfiguration", "getHeliumConfPath"));
    String removed =
        "org\\.apache\\.zeppelin\\.(helium\\.|notebook\\.App|interpreter\\.thrift\\.(Remote)?App).*";
    ClassFileLocator files = new ClassFileLocator.Filtering(name -> !name.matches(removed), rest);

    assertEquals(
        List.of(), forms(missing(Verification.ofNames(files))).collect(Collectors.toList()));
  }

  @Category(Slow.class)
  @Test
  public void eachKindOfMissingMemberIsReported() {
    Map<String, String> removed =
        Map.ofEntries(
            Map.entry(GROUP, "getOrCreateInterpreterProcess"),
            Map.entry(NOTES, "addOrUpdateNoteNode"),
            Map.entry(PROCESS, "shutdown"),
            Map.entry("org.apache.shiro.session.mgt.SimpleSession", "setLastAccessTime"),
            Map.entry("org.eclipse.jetty.servlet.ServletHandler", "getServlet"),
            Map.entry("org.eclipse.jgit.lib.Repository", "newObjectInserter"));
    ClassFileLocator files =
        with(without(removed), "org.apache.zeppelin.notebook.repo.NotebookRepo", "getNoteParser");

    List<ZeppelinUse> missing = missing(Verification.of(files));

    for (String method : removed.values()) {
      assertTrue(method, forms(missing).anyMatch(form -> form.member().startsWith(method + "(")));
    }
    assertNames(missing, GROUP + ".getOrCreateInterpreterProcess(String, Properties)", How.HOOK);
    // These are called by their names. The form that is chosen must be complete.
    assertNames(missing, NOTES + ".addOrUpdateNoteNode(Note)", How.CALL);
    assertNames(missing, PROCESS + ".shutdown()", How.CALL);
    assertNames(
        missing, "org.apache.zeppelin.notebook.NoteParser.fromJson(String, String)", How.CALL);
  }

  @Category(Slow.class)
  @Test
  public void missingFieldThatAdviceReadsIsReported() {
    String field = "remoteInterpreterProcess";
    List<ZeppelinUse> missing = missing(Verification.of(without(Map.of(GROUP, field))));

    assertNames(missing, GROUP + "." + field, How.CALL);
    assertTrue(forms(missing).anyMatch(form -> form.problem().contains(field)));
  }

  /** 0.10.1 has close() instead of shutdown(), and only some releases have isClusterMode(). */
  @Category(Slow.class)
  @Test
  public void onlyAMemberThatTheseClassesNeedIsReported() {
    String configuration = "org.apache.zeppelin.conf.ZeppelinConfiguration";
    ClassFileLocator files =
        without(Map.of(SETTINGS, "getByName", PROCESS, "shutdown", configuration, "isClusterMode"));

    List<ZeppelinUse> uses = Verification.of(with(files, PROCESS, "close"));

    assertEquals(1, missing(uses).size());
    assertNames(missing(uses), SETTINGS + ".getByName(String)", How.CALL);
    assertTrue(forms(uses).anyMatch(f -> f.member().equals("isClusterMode()") && !f.present()));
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

    assertThrows(StartRefusedException.class, () -> StartCheck.during(() -> "", "0.10.9", loader));
    Supplier<String> broken =
        () -> {
          throw new NoSuchMethodError("getByName");
        };
    assertThrows(StartRefusedException.class, () -> StartCheck.during(broken, "0.10.9", loader));
  }

  @Test
  public void anInterfaceHasTheMethodsOfObject() {
    String type = "org.apache.zeppelin.service.ServiceCallback";
    assertTrue(
        new ZeppelinClasses(zeppelin())
            .has(ZeppelinMember.method(type, "getClass", "()Ljava/lang/Class;")));
  }

  @Test
  public void theHookThatListsNotesByTheirPermissionsIsRequired() {
    String notebook = "org.apache.zeppelin.notebook.Notebook";
    List<ZeppelinUse> uses = Verification.ofNames(without(Map.of(notebook, "getNotesInfo")));
    assertNames(missing(uses), notebook + ".getNotesInfo(Predicate)", How.HOOK);
  }
}
