// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.description.field.FieldDescription;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDefinition;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;

/** Finds members in Zeppelin's class files without loading classes. */
final class ZeppelinClasses {

  private final ClassFileLocator files;
  private final TypePool pool;

  ZeppelinClasses(ClassFileLocator files) {
    this.files = files;
    this.pool = TypePool.Default.WithLazyResolution.of(files);
  }

  ClassFileLocator files() {
    return files;
  }

  /** Returns the class file; empty if it does not exist. */
  Optional<byte[]> file(String type) {
    try {
      ClassFileLocator.Resolution resolution = files.locate(type);
      return resolution.isResolved() ? Optional.of(resolution.resolve()) : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("The class file of " + type + " cannot be read", e);
    }
  }

  Optional<TypeDescription> find(String type) {
    TypePool.Resolution resolution = pool.describe(type);
    return resolution.isResolved() ? Optional.of(resolution.resolve()) : Optional.empty();
  }

  boolean has(ZeppelinMember member) {
    return find(member.type()).filter(type -> has(type, member)).isPresent();
  }

  /** Searches like reflection: only in the class itself. */
  boolean declares(ZeppelinMember member) {
    return find(member.type()).filter(type -> declares(type, member)).isPresent();
  }

  /** Searches like the JVM: in the class, then in its superclasses and interfaces. */
  private static boolean has(TypeDescription type, ZeppelinMember member) {
    if (member.kind() == ZeppelinMember.Kind.CLASS) {
      return true;
    }
    Set<String> seen = new HashSet<>();
    Deque<TypeDescription> open = new ArrayDeque<>();
    open.add(type);
    while (!open.isEmpty()) {
      TypeDescription next = open.remove();
      if (declares(next, member)) {
        return true;
      }
      // From JDK 18 on, a compiled call of a method of Object can name an interface.
      TypeDefinition parent =
          next.isInterface()
              ? TypeDescription.ForLoadedType.of(Object.class)
              : next.getSuperClass();
      if (parent != null && seen.add(parent.getTypeName())) {
        open.add(parent.asErasure());
      }
      for (TypeDefinition each : next.getInterfaces()) {
        if (seen.add(each.getTypeName())) {
          open.add(each.asErasure());
        }
      }
    }
    return false;
  }

  private static boolean declares(TypeDescription type, ZeppelinMember member) {
    if (member.kind() == ZeppelinMember.Kind.FIELD) {
      for (FieldDescription field : type.getDeclaredFields()) {
        if (field.getName().equals(member.name())
            && (member.descriptor().isEmpty()
                || field.getDescriptor().equals(member.descriptor()))) {
          return true;
        }
      }
      return false;
    }
    for (MethodDescription method : type.getDeclaredMethods()) {
      // A descriptor without a return type matches every return type.
      if (method.getInternalName().equals(member.name())
          && method.getDescriptor().startsWith(member.descriptor())) {
        return true;
      }
    }
    return false;
  }
}
