// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.bytebuddy.dynamic.ClassFileLocator;
import org.apache.zeppelin.clustering.hooks.Hook;
import org.apache.zeppelin.clustering.hooks.Hooks;
import org.apache.zeppelin.clustering.hooks.Weaving;
import org.apache.zeppelin.clustering.zeppelin.release.NamedMember;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;

/**
 * Compares the members that the module uses with those that a Zeppelin installation has. Both are
 * read from class files. The module's class files make the list complete. Reading Zeppelin's class
 * files avoids loading a class before it is woven.
 */
public final class Verification {

  static final String UNEXPLAINED = "unexplained use in ";
  private static final String ZEPPELIN = "org.apache.zeppelin.";

  private Verification() {}

  /**
   * Compares names and weaves every class once.
   *
   * @param release release line of the installation
   * @param zeppelin class files of Zeppelin and of the JDK
   * @return all members that the module uses, hooks first
   */
  public static List<ZeppelinUse> of(ZeppelinRelease release, ClassFileLocator zeppelin) {
    ZeppelinClasses classes = new ZeppelinClasses(zeppelin);
    return of(release, classes, problems(classes));
  }

  /**
   * Compares only names, for a Zeppelin that is about to be woven.
   *
   * @return all members that the module uses, without the problems that only weaving finds
   */
  static List<ZeppelinUse> ofNames(ZeppelinRelease release, ClassFileLocator zeppelin) {
    return of(release, new ZeppelinClasses(zeppelin), Map.of());
  }

  private static List<ZeppelinUse> of(
      ZeppelinRelease release, ZeppelinClasses classes, Map<String, String> problems) {
    List<ZeppelinUse> uses = new ArrayList<>(hooks(classes, problems));
    uses.addAll(calls(release, classes));
    return uses;
  }

  private static List<ZeppelinUse> hooks(ZeppelinClasses classes, Map<String, String> problems) {
    Map<String, List<Hook>> byPurpose = new LinkedHashMap<>();
    for (Hook hook : Hooks.all()) {
      byPurpose.computeIfAbsent(hook.purpose(), p -> new ArrayList<>()).add(hook);
    }
    List<ZeppelinUse> uses = new ArrayList<>();
    byPurpose.forEach(
        (purpose, forms) ->
            uses.add(
                new ZeppelinUse(
                    ZeppelinUse.How.HOOK,
                    purpose,
                    forms.get(0).required(),
                    forms.stream()
                        .map(hook -> form(hook, classes, problems))
                        .collect(Collectors.toList()))));
    return uses;
  }

  private static ZeppelinUse.Form form(
      Hook hook, ZeppelinClasses classes, Map<String, String> problems) {
    boolean there =
        classes
            .find(hook.type())
            .filter(hook::fits)
            .filter(type -> !type.getDeclaredMethods().filter(hook.methods()).isEmpty())
            .isPresent();
    String problem = there ? problems.getOrDefault(hook.type(), "") : "";
    return new ZeppelinUse.Form(hook.type(), hook.signature(), there && problem.isEmpty(), problem);
  }

  /**
   * Weaves every class once to find parameters and fields that do not match the advice. Returns the
   * problems by class name.
   */
  private static Map<String, String> problems(ZeppelinClasses classes) {
    Weaving weaving = new Weaving(classes.files());
    Map<String, String> problems = new TreeMap<>();
    for (String name : Hooks.types()) {
      Optional<byte[]> file = classes.file(name);
      if (file.isPresent()) {
        try {
          weaving.weave(name, file.get());
        } catch (RuntimeException e) {
          problems.put(name, String.valueOf(e.getMessage()));
        }
      }
    }
    return problems;
  }

  private static List<ZeppelinUse> calls(ZeppelinRelease release, ZeppelinClasses classes) {
    Map<ZeppelinMember, Set<String>> purposes = new TreeMap<>();
    Map<String, References> own = OwnClasses.reachedWith(release);
    own.forEach(
        (name, references) -> {
          String purpose = purpose(name, own);
          for (ZeppelinMember member : references.members()) {
            if (isZeppelins(member.type())) {
              purposes.computeIfAbsent(member, m -> new TreeSet<>()).add(purpose);
            }
          }
        });
    for (Hook hook : Hooks.all()) {
      // Hooks for other releases use fields that this one may not have.
      if (form(hook, classes, Map.of()).present()) {
        for (ZeppelinMember field : fields(hook, own.get(hook.adviceType()))) {
          purposes.computeIfAbsent(field, m -> new TreeSet<>()).add(hook.purpose());
        }
      }
    }
    for (NamedMember named : Releases.namedMembers(release)) {
      ZeppelinMember member =
          named.isField()
              ? ZeppelinMember.field(named.type(), named.name(), "")
              : ZeppelinMember.method(
                  named.type(), named.name(), Descriptors.ofParameters(named.parameters()));
      purposes.computeIfAbsent(member, m -> new TreeSet<>()).add(named.purpose());
    }
    List<ZeppelinUse> uses = new ArrayList<>();
    purposes.forEach(
        (member, reasons) ->
            uses.add(
                new ZeppelinUse(
                    ZeppelinUse.How.CALL,
                    String.join("; ", reasons),
                    true,
                    List.of(
                        new ZeppelinUse.Form(
                            member.type(), member.signature(), classes.has(member), "")))));
    return uses;
  }

  private static boolean isZeppelins(String type) {
    return type.startsWith(ZEPPELIN) && !OwnClasses.isOwn(type);
  }

  private static List<ZeppelinMember> fields(Hook hook, References advice) {
    // Accepts a field of any type here, because weaving checks the type.
    return advice.adviceFields().stream()
        .map(
            field ->
                ZeppelinMember.field(
                    field.type().isEmpty() ? hook.type() : field.type(), field.name(), ""))
        .collect(Collectors.toList());
  }

  /**
   * Returns the purpose of an own class: that of its hook, or that in its annotation. Nested
   * classes use the annotation of their outer class.
   */
  private static String purpose(String name, Map<String, References> own) {
    for (Hook hook : Hooks.all()) {
      if (hook.adviceType().equals(name)) {
        return hook.purpose();
      }
    }
    String outer = name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
    return own.get(name)
        .purpose()
        .or(() -> Optional.ofNullable(own.get(outer)).flatMap(References::purpose))
        .orElse(UNEXPLAINED + name);
  }
}
