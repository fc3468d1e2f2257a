// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import net.bytebuddy.jar.asm.commons.ClassRemapper;
import net.bytebuddy.jar.asm.commons.SimpleRemapper;

/** Replaces calls of the JDK in a class file with calls of {@link Woven} and {@link WovenFiles}. */
final class Weaver {

  private static final String WOVEN = Type.getInternalName(Woven.class);
  private static final String FILES = Type.getInternalName(WovenFiles.class);
  private static final String CONCURRENT = "java/util/concurrent/";

  private static final String THREADS = "org/apache/zeppelin/clustering/threads/";
  private static final String CALLS = "org/apache/zeppelin/clustering/rpc/";

  /** Replaced methods with all their overloads, and the classes with the replacements. */
  private static final Map<String, String> METHODS =
      Map.ofEntries(
          Map.entry("java/lang/Object.wait", WOVEN),
          Map.entry("java/lang/Object.notifyAll", WOVEN),
          Map.entry("java/lang/System.nanoTime", WOVEN),
          Map.entry("java/lang/System.currentTimeMillis", WOVEN),
          Map.entry("java/util/UUID.randomUUID", WOVEN),
          Map.entry("java/util/Set.copyOf", WOVEN),
          Map.entry("java/util/stream/Collectors.toUnmodifiableSet", WOVEN),
          Map.entry("java/security/SecureRandom.nextLong", WOVEN),
          Map.entry(CONCURRENT + "CountDownLatch.await", WOVEN),
          Map.entry(CONCURRENT + "Semaphore.tryAcquire", WOVEN),
          Map.entry(CONCURRENT + "locks/Lock.lock", WOVEN),
          Map.entry(CONCURRENT + "locks/Lock.tryLock", WOVEN),
          Map.entry(CONCURRENT + "locks/Lock.unlock", WOVEN),
          Map.entry(CONCURRENT + "BlockingQueue.poll", WOVEN),
          Map.entry("org/slf4j/LoggerFactory.getLogger", WOVEN),
          Map.entry(CONCURRENT + "CompletableFuture.join", WOVEN),
          Map.entry(CONCURRENT + "CompletableFuture.get", WOVEN),
          Map.entry(CONCURRENT + "Future.get", WOVEN),
          Map.entry(CONCURRENT + "TimeUnit.sleep", WOVEN),
          Map.entry(
              "com/google/common/util/concurrent/Uninterruptibles.sleepUninterruptibly", WOVEN),
          Map.entry(CONCURRENT + "ThreadLocalRandom.current", WOVEN),
          Map.entry(CONCURRENT + "ThreadLocalRandom.nextLong", WOVEN),
          Map.entry(CONCURRENT + "Executors.newSingleThreadScheduledExecutor", WOVEN),
          Map.entry(CONCURRENT + "Executors.newCachedThreadPool", WOVEN),
          Map.entry(CALLS + "RpcClients.call", CALLS + "SimulatedCalls"),
          Map.entry(CALLS + "RpcClients.callIdempotent", CALLS + "SimulatedCalls"));

  /**
   * Methods that wait or return random values. If one of them is called and not replaced, the same
   * seed could give another run.
   */
  private static final Pattern UNCONTROLLED =
      Pattern.compile(
          "java/lang/Thread\\.sleep|java/lang/Object\\.notify|java/lang/Math\\.random"
              + "|java/util/Random\\..*|java/util/SplittableRandom\\..*"
              + "|java/security/SecureRandom\\..*"
              + "|java/util/concurrent/ThreadLocalRandom\\..*"
              + "|java/util/concurrent/.*\\.(acquire|await|lock|park)");

  /** Classes that are replaced where an object is created. */
  private static final Map<String, String> CLASSES =
      Map.of(
          THREADS + "Scheduler",
          Type.getInternalName(Timer.class),
          THREADS + "PatientPool",
          Type.getInternalName(Pool.class),
          CONCURRENT + "ThreadPoolExecutor",
          Type.getInternalName(Pool.class),
          CONCURRENT + "ScheduledThreadPoolExecutor",
          Type.getInternalName(Timer.class));

  /** Classes that are replaced everywhere, because the JDK opens a real file for each object. */
  private static final Map<String, String> OPEN_FILES =
      Map.of(
          "java/nio/channels/FileChannel", Type.getInternalName(OpenFile.class),
          "java/io/RandomAccessFile", Type.getInternalName(OpenFile.class),
          "java/io/FileInputStream", Type.getInternalName(OpenFile.class));

  /** Its random numbers have a fixed seed. */
  private static final String SEEDED = "org/apache/zeppelin/clustering/segments/Chunker";

  private Weaver() {}

  /**
   * @param without methods to disable, as {@code Type.method}
   */
  static byte[] weave(byte[] original, Set<String> without) {
    ClassReader reader = new ClassReader(original);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new Classes(
            new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, OPEN_FILES)), without),
        0);
    return writer.toByteArray();
  }

  private static final class Classes extends ClassVisitor {
    private String name;
    private boolean isInterface;
    private final Set<String> without;

    Classes(ClassVisitor next, Set<String> without) {
      super(Opcodes.ASM9, next);
      this.without = without;
    }

    @Override
    public void visit(
        int version,
        int access,
        String type,
        String signature,
        String parent,
        String[] interfaces) {
      name = type;
      isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
      super.visit(version, access, type, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String method, String descriptor, String signature, String[] exceptions) {
      if (without.contains(name.substring(name.lastIndexOf('/') + 1) + "." + method)) {
        nothing(super.visitMethod(access, method, descriptor, signature, exceptions), descriptor);
        return null;
      }
      if ((access & Opcodes.ACC_SYNCHRONIZED) == 0) {
        return new Methods(
            super.visitMethod(access, method, descriptor, signature, exceptions), name);
      }
      if ((access & Opcodes.ACC_STATIC) != 0 || isInterface) {
        throw new IllegalStateException(
            "Cannot simulate a synchronized static or interface method: " + name + "." + method);
      }
      int open = access & ~Opcodes.ACC_SYNCHRONIZED;
      String body = method + "$unlocked";
      locked(super.visitMethod(open, method, descriptor, signature, exceptions), body, descriptor);
      int hidden =
          open & ~(Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED | Opcodes.ACC_FINAL)
              | Opcodes.ACC_PRIVATE;
      return new Methods(super.visitMethod(hidden, body, descriptor, null, exceptions), name);
    }

    private static void nothing(MethodVisitor out, String descriptor) {
      Type result = Type.getReturnType(descriptor);
      out.visitCode();
      if (result.equals(Type.getType(Optional.class))) {
        out.visitMethodInsn(
            Opcodes.INVOKESTATIC, result.getInternalName(), "empty", "()" + result, false);
      } else if (result.equals(Type.getType(Set.class))) {
        out.visitMethodInsn(
            Opcodes.INVOKESTATIC, result.getInternalName(), "of", "()" + result, true);
      } else if (result.getSort() == Type.OBJECT) {
        out.visitInsn(Opcodes.ACONST_NULL);
      } else if (result != Type.VOID_TYPE) {
        out.visitInsn(Opcodes.ICONST_1);
      }
      out.visitInsn(result.getOpcode(Opcodes.IRETURN));
      out.visitMaxs(0, 0);
      out.visitEnd();
    }

    /** Generates a method that calls the original body while it holds the lock of {@code this}. */
    private void locked(MethodVisitor out, String body, String descriptor) {
      Label start = new Label();
      Label end = new Label();
      Label handler = new Label();
      out.visitCode();
      monitor(out, "enter");
      out.visitTryCatchBlock(start, end, handler, null);
      out.visitLabel(start);
      out.visitVarInsn(Opcodes.ALOAD, 0);
      int slot = 1;
      for (Type argument : Type.getArgumentTypes(descriptor)) {
        out.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
        slot += argument.getSize();
      }
      out.visitMethodInsn(Opcodes.INVOKESPECIAL, name, body, descriptor, false);
      out.visitLabel(end);
      monitor(out, "exit");
      out.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
      out.visitLabel(handler);
      out.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
      monitor(out, "exit");
      out.visitInsn(Opcodes.ATHROW);
      out.visitMaxs(0, 0);
      out.visitEnd();
    }

    private static void monitor(MethodVisitor out, String method) {
      out.visitVarInsn(Opcodes.ALOAD, 0);
      out.visitMethodInsn(Opcodes.INVOKESTATIC, WOVEN, method, "(Ljava/lang/Object;)V", false);
    }
  }

  private static final class Methods extends MethodVisitor {
    private final String type;

    Methods(MethodVisitor next, String type) {
      super(Opcodes.ASM9, next);
      this.type = type;
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
        String method = opcode == Opcodes.MONITORENTER ? "enter" : "exit";
        super.visitMethodInsn(Opcodes.INVOKESTATIC, WOVEN, method, "(Ljava/lang/Object;)V", false);
      } else {
        super.visitInsn(opcode);
      }
    }

    @Override
    public void visitTypeInsn(int opcode, String made) {
      super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? CLASSES.getOrDefault(made, made) : made);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String method, String descriptor, boolean isInterface) {
      if (opcode == Opcodes.INVOKESPECIAL || type.equals(owner) || type.equals(SEEDED)) {
        // A replaced class can still be loaded, and then calls the constructor of its parent.
        boolean made = method.equals("<init>") && !CLASSES.containsKey(type);
        String target = made ? CLASSES.getOrDefault(owner, owner) : owner;
        super.visitMethodInsn(opcode, target, method, descriptor, isInterface);
        return;
      }
      Handle handle = new Handle(tag(opcode), owner, method, descriptor, isInterface);
      Handle replaced = replaced(handle);
      if (replaced == handle) {
        super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
        return;
      }
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC, replaced.getOwner(), method, replaced.getDesc(), false);
      Type declared = Type.getReturnType(descriptor);
      if (!declared.equals(Type.getReturnType(replaced.getDesc()))) {
        super.visitTypeInsn(Opcodes.CHECKCAST, declared.getInternalName());
      }
    }

    private static int tag(int opcode) {
      switch (opcode) {
        case Opcodes.INVOKESTATIC:
          return Opcodes.H_INVOKESTATIC;
        case Opcodes.INVOKEINTERFACE:
          return Opcodes.H_INVOKEINTERFACE;
        default:
          return Opcodes.H_INVOKEVIRTUAL;
      }
    }

    @Override
    public void visitInvokeDynamicInsn(
        String method, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] woven = new Object[arguments.length];
      for (int i = 0; i < arguments.length; i++) {
        woven[i] = arguments[i] instanceof Handle ? replaced((Handle) arguments[i]) : arguments[i];
      }
      super.visitInvokeDynamicInsn(method, descriptor, bootstrap, woven);
    }

    private static Handle replaced(Handle called) {
      boolean isStatic = called.getTag() == Opcodes.H_INVOKESTATIC;
      String target =
          called.getOwner().equals("java/nio/file/Files")
                  || called.getOwner().equals("java/io/File")
              ? FILES
              : METHODS.get(called.getOwner() + "." + called.getName());
      if (target == null) {
        requireControlled(called);
        return called;
      }
      String descriptor = called.getDesc();
      if (!isStatic) {
        String receiver = called.getOwner();
        if (called.getName().equals("get")) {
          receiver = CONCURRENT + "Future";
        }
        descriptor = "(L" + receiver + ";" + descriptor.substring(1);
      }
      return new Handle(Opcodes.H_INVOKESTATIC, target, called.getName(), descriptor, false);
    }

    private static void requireControlled(Handle called) {
      String name = called.getOwner() + "." + called.getName();
      if (UNCONTROLLED.matcher(name).matches()) {
        throw new IllegalStateException(
            "The simulation does not control " + name + ": replace it in Weaver and Woven");
      }
    }
  }
}
