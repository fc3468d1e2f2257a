// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.check;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Collects the classes, methods and fields that one class file refers to. Not thread safe. */
final class References {

  private static final int API = Opcodes.ASM9;
  private static final String JAVA = "java/";
  private static final String PURPOSE = "/hooks/TouchesZeppelin;";
  private static final String FIELD_VALUE = "/asm/Advice$FieldValue;";

  private final Set<ZeppelinMember> members = new LinkedHashSet<>();
  private final Set<AdviceField> adviceFields = new LinkedHashSet<>();
  private String purpose;

  private References() {}

  static References of(byte[] classFile) {
    References references = new References();
    new ClassReader(classFile)
        .accept(references.new Classes(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return references;
  }

  /** The references to all classes outside of the packages {@code java}. */
  Set<ZeppelinMember> members() {
    return members;
  }

  /** Fields of the woven class that the advice reads or writes. */
  Set<AdviceField> adviceFields() {
    return adviceFields;
  }

  /** The purpose in the class's {@code TouchesZeppelin} annotation. */
  Optional<String> purpose() {
    return Optional.ofNullable(purpose);
  }

  /** A field that an advice reads or writes. */
  static final class AdviceField {
    private String name = "";
    private String type = "";

    private AdviceField() {}

    String name() {
      return name;
    }

    /** Full name of the class that declares the field; empty for the woven class. */
    String type() {
      return type;
    }
  }

  private void type(String internalName) {
    if (internalName.startsWith("[")) {
      types(internalName);
    } else if (!internalName.startsWith(JAVA)) {
      members.add(ZeppelinMember.type(internalName.replace('/', '.')));
    }
  }

  private void types(String descriptor) {
    int at = descriptor.indexOf('L');
    while (at >= 0) {
      int end = descriptor.indexOf(';', at);
      type(descriptor.substring(at + 1, end));
      at = descriptor.indexOf('L', end);
    }
  }

  private void field(String owner, String name, String descriptor) {
    if (!owner.startsWith(JAVA)) {
      members.add(ZeppelinMember.field(owner.replace('/', '.'), name, descriptor));
    }
    types(descriptor);
  }

  private void method(String owner, String name, String descriptor) {
    if (!owner.startsWith(JAVA) && !owner.startsWith("[")) {
      members.add(ZeppelinMember.method(owner.replace('/', '.'), name, descriptor));
    }
    types(descriptor);
  }

  private final class Classes extends ClassVisitor {
    Classes() {
      super(API);
    }

    @Override
    public void visit(
        int version, int access, String name, String generic, String parent, String[] interfaces) {
      if (parent != null) {
        type(parent);
      }
      for (String each : interfaces) {
        type(each);
      }
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
      return descriptor.endsWith(PURPOSE)
          ? new AnnotationVisitor(API) {
            @Override
            public void visit(String name, Object value) {
              purpose = (String) value;
            }
          }
          : null;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String generic, Object value) {
      types(descriptor);
      return null;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String generic, String[] exceptions) {
      types(descriptor);
      if (exceptions != null) {
        for (String exception : exceptions) {
          type(exception);
        }
      }
      return new Methods();
    }
  }

  private final class Methods extends MethodVisitor {
    Methods() {
      super(API);
    }

    @Override
    public AnnotationVisitor visitParameterAnnotation(
        int parameter, String descriptor, boolean visible) {
      if (!descriptor.endsWith(FIELD_VALUE)) {
        return null;
      }
      AdviceField field = new AdviceField();
      adviceFields.add(field);
      return new AnnotationVisitor(API) {
        @Override
        public void visit(String name, Object value) {
          if (name.equals("value")) {
            field.name = (String) value;
          } else if (name.equals("declaringType")) {
            field.type = ((Type) value).getClassName();
          }
        }
      };
    }

    @Override
    public void visitTypeInsn(int opcode, String name) {
      type(name);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      field(owner, name, descriptor);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      method(owner, name, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      types(descriptor);
      for (Object argument : arguments) {
        constant(argument);
      }
    }

    @Override
    public void visitLdcInsn(Object value) {
      constant(value);
    }

    private void constant(Object value) {
      if (value instanceof Handle) {
        Handle handle = (Handle) value;
        if (handle.getTag() <= Opcodes.H_PUTSTATIC) {
          field(handle.getOwner(), handle.getName(), handle.getDesc());
        } else {
          method(handle.getOwner(), handle.getName(), handle.getDesc());
        }
      } else if (value instanceof Type) {
        types(((Type) value).getDescriptor());
      }
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
      types(descriptor);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String exception) {
      if (exception != null) {
        type(exception);
      }
    }
  }
}
