// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.apache.zeppelin.clustering.fixtures.TestFiles;

/** A source file of the module, with the methods that its compiled classes call. */
final class MainFile {

  private static final String TOP = "org/apache/zeppelin/clustering/";

  /** Such as {@code notes/tree/TreeFollower}. */
  final String name;

  /** The source, without the lines of comments. */
  final String code;

  /**
   * One element for each call and each method reference, such as {@code
   * metadata/Table.remove(J)Lmetadata/wire/Command;}.
   */
  final List<String> calls = new ArrayList<>();

  private MainFile(String name, String source) {
    this.name = name;
    this.code = source.replaceAll("(?m)^ *(//|/?\\*).*", "");
  }

  static List<MainFile> all() throws IOException {
    Map<String, MainFile> files = new TreeMap<>();
    Path sources = Path.of("src/main/java", TOP);
    for (Path source : TestFiles.below(sources)) {
      String name = outermostClass(sources.relativize(source));
      files.put(name, new MainFile(name, Files.readString(source)));
    }
    Path classes = Path.of("target/classes", TOP);
    for (Path compiled : TestFiles.below(classes)) {
      MainFile file = files.get(outermostClass(classes.relativize(compiled)));
      if (file != null && compiled.toString().endsWith(".class")) {
        file.addCalls(Files.readAllBytes(compiled));
      }
    }
    return List.copyOf(files.values());
  }

  private static String outermostClass(Path file) {
    return file.toString().replaceFirst("[$.].*", "");
  }

  /** Such as {@code notes.tree}. */
  String packageName() {
    return name.substring(0, name.lastIndexOf('/')).replace('/', '.');
  }

  private void addCalls(byte[] compiled) {
    ClassVisitor methods =
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] thrown) {
            return new CallCollector();
          }
        };
    new ClassReader(compiled).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
  }

  private final class CallCollector extends MethodVisitor {
    CallCollector() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String method, String descriptor, boolean isInterface) {
      add(owner, method, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(
        String method, String descriptor, Handle bootstrap, Object... arguments) {
      for (Object argument : arguments) {
        if (argument instanceof Handle) {
          Handle target = (Handle) argument;
          add(target.getOwner(), target.getName(), target.getDesc());
        }
      }
    }

    private void add(String owner, String method, String descriptor) {
      if (owner.startsWith(TOP)) {
        calls.add((owner + "." + method + descriptor).replace(TOP, ""));
      }
    }
  }
}
