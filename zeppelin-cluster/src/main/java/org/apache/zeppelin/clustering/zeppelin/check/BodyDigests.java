// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import net.bytebuddy.jar.asm.commons.MethodRemapper;
import net.bytebuddy.jar.asm.commons.Remapper;

/**
 * Computes a digest for each given method, and for each method of the same source file that it
 * calls, directly or not. Lambdas and anonymous classes count as parts of their method.
 *
 * <p>A digest covers the instructions. It does not depend on the constant pool, on lines and names
 * of variables, or on the numbers that the compiler gives to lambdas and anonymous classes. Not
 * thread safe.
 */
final class BodyDigests {

  private static final Pattern ANONYMOUS = Pattern.compile("\\$\\d+");
  private static final Pattern GENERATED = Pattern.compile("(lambda|access)\\$.*");

  private final ZeppelinClasses classes;
  private final Map<String, String> digests = new TreeMap<>();

  BodyDigests(ZeppelinClasses classes) {
    this.classes = classes;
  }

  /** Returns the digests by name, such as {@code notebook.Note.setName(String)}. */
  Map<String, String> byName() {
    return digests;
  }

  void add(MethodDescription method) {
    String name = nameOf(method);
    // Bridges have the name of the method that they call, and the first value ends a recursion.
    if (!method.isBridge() && digests.putIfAbsent(name, "") == null) {
      digests.put(name, of(new Body(method).bytes()));
    }
  }

  /** Returns 16 hexadecimal digits. */
  static String of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String of(byte[] bytes) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
      return String.format("%016x", ByteBuffer.wrap(digest).getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This Java has no SHA-256", e);
    }
  }

  private static String nameOf(MethodDescription method) {
    return method.getDeclaringType().getTypeName().replace("org.apache.zeppelin.", "")
        + "."
        + method.getInternalName()
        + Stream.of(Type.getArgumentTypes(method.getDescriptor()))
            .map(type -> type.getClassName().replaceFirst(".*[.$]", ""))
            .collect(Collectors.joining(", ", "(", ")"));
  }

  private static String sourceFileOf(String type) {
    return type.replaceFirst("\\$.*", "");
  }

  /** Copies one method and its parts into a class of their own, which has a new constant pool. */
  private final class Body extends Remapper {
    private final String sourceFile;
    private final List<MethodDescription> parts = new ArrayList<>();

    Body(MethodDescription method) {
      super(Opcodes.ASM9);
      sourceFile = sourceFileOf(method.getDeclaringType().asErasure().getInternalName());
      parts.add(method);
    }

    byte[] bytes() {
      ClassWriter writer = new ClassWriter(0);
      writer.visit(Opcodes.V11, 0, "Body", null, null, null);
      // A copy can add parts.
      for (int i = 0; i < parts.size(); i++) {
        MethodDescription part = parts.get(i);
        int access = part.getModifiers() & Opcodes.ACC_SYNCHRONIZED;
        String descriptor = mapMethodDesc(part.getDescriptor());
        copy(part, writer.visitMethod(access, "part" + i, descriptor, null, null));
      }
      return writer.toByteArray();
    }

    private void copy(MethodDescription part, MethodVisitor target) {
      ClassVisitor methods =
          new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                int access, String name, String descriptor, String generic, String[] exceptions) {
              return is(part, name, descriptor) ? new MethodRemapper(target, Body.this) : null;
            }
          };
      new ClassReader(classes.file(part.getDeclaringType().getTypeName()).orElseThrow())
          .accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    private boolean is(MethodDescription method, String name, String descriptor) {
      return method.getInternalName().equals(name) && method.getDescriptor().equals(descriptor);
    }

    @Override
    public String map(String type) {
      return ANONYMOUS.matcher(type).replaceAll("\\$");
    }

    @Override
    public String mapMethodName(String owner, String name, String descriptor) {
      if (sourceFileOf(owner).equals(sourceFile)) {
        classes.find(owner.replace('/', '.')).ifPresent(type -> follow(type, name, descriptor));
      }
      return GENERATED.matcher(name).replaceFirst("$1");
    }

    private void follow(TypeDescription type, String name, String descriptor) {
      boolean anonymous = ANONYMOUS.matcher(type.getName()).find();
      for (MethodDescription method : type.getDeclaredMethods()) {
        boolean called = is(method, name, descriptor);
        boolean part = method.isSynthetic() ? called : anonymous;
        if (part && !parts.contains(method)) {
          parts.add(method);
        } else if (called && !part) {
          add(method);
        }
      }
    }
  }
}
