// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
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
    if (member.kind() == ZeppelinMember.Kind.CLASS || declares(type, member)) {
      return true;
    }
    // From JDK 18 on, a compiled call of a method of Object can name an interface.
    TypeDefinition parent =
        type.isInterface() ? TypeDescription.ForLoadedType.of(Object.class) : type.getSuperClass();
    return (parent != null && has(parent.asErasure(), member))
        || type.getInterfaces().asErasures().stream().anyMatch(each -> has(each, member));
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
