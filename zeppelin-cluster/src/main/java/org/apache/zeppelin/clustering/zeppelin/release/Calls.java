// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Reads from a class file what a method calls, to recognise a change that no signature shows. */
final class Calls {

  private Calls() {}

  /** Returns the names of the methods that all overloads of the method call directly. */
  static Set<String> of(Class<?> type, String method) {
    Set<String> called = new HashSet<>();
    MethodVisitor body =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String descriptor, boolean isInterface) {
            called.add(name);
          }
        };
    ClassVisitor methods =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String generic, String[] exceptions) {
            return name.equals(method) ? body : null;
          }
        };
    new ClassReader(ClassFileLocator.ForClassLoader.read(type))
        .accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return called;
  }
}
