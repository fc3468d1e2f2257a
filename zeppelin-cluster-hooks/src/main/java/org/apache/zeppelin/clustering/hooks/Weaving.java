// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.scaffold.MethodGraph;
import net.bytebuddy.dynamic.scaffold.TypeValidation;
import net.bytebuddy.pool.TypePool;

/**
 * Inserts the hooks into the classes of one Zeppelin. The agent, the build and the {@code verify}
 * command all use it. Reads each advice class once. Thread-safe.
 */
public final class Weaving {

  // Advice changes only the bodies of methods, so inherited methods need not be resolved.
  private static final ByteBuddy METHODS_ONLY =
      new ByteBuddy()
          .with(MethodGraph.Compiler.ForDeclaredMethods.INSTANCE)
          .with(TypeValidation.DISABLED);

  private final ClassFileLocator files;
  private final TypePool pool;

  /**
   * @param zeppelin finds the class files of Zeppelin and of the classes that it uses
   */
  public Weaving(ClassFileLocator zeppelin) {
    // Advice is read as a file. Loading an advice class would load the class that is being changed.
    files =
        new ClassFileLocator.Compound(
            ClassFileLocator.ForClassLoader.of(Weaving.class.getClassLoader()), zeppelin);
    // Soft references, because all classes are changed within a few seconds after the start.
    pool =
        new TypePool.Default.WithLazyResolution(
            new TypePool.CacheProvider.Simple.UsingSoftReference(),
            files,
            TypePool.Default.ReaderMode.FAST);
  }

  /** Returns the hooks for the given class. */
  public static List<Hook> hooksOf(TypeDescription type) {
    return Hooks.all().stream().filter(hook -> hook.fits(type)).collect(Collectors.toList());
  }

  /**
   * Inserts the hooks into a class.
   *
   * @param name full name of the class
   * @param file its class file
   * @return the changed class file; empty when the class has no hooks
   * @throws RuntimeException as {@link #apply}
   */
  public Optional<byte[]> weave(String name, byte[] file) {
    // Does not use the pool, which may have cached the original file. Another agent may have
    // changed this one.
    ClassFileLocator present =
        new ClassFileLocator.Compound(ClassFileLocator.Simple.of(name, file), files);
    TypeDescription type = TypePool.Default.WithLazyResolution.of(present).describe(name).resolve();
    return hooksOf(type).isEmpty()
        ? Optional.empty()
        : Optional.of(apply(METHODS_ONLY.decorate(type, present), type).make().getBytes());
  }

  /**
   * @throws RuntimeException if a method exists but the advice does not fit it
   */
  public DynamicType.Builder<?> apply(DynamicType.Builder<?> builder, TypeDescription type) {
    DynamicType.Builder<?> woven = builder;
    for (Hook hook : hooksOf(type)) {
      TypeDescription advice = pool.describe(hook.adviceType()).resolve();
      woven = woven.visit(Advice.to(advice, files).on(hook.methods()));
    }
    return woven;
  }
}
