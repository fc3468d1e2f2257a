// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.chaos.clock.MachineClock;

/**
 * Makes Java code in this JVM call {@link MachineClock#nanoTime} instead of {@code
 * System.nanoTime}: all classes that are loaded later, and those of {@code java.util.concurrent}.
 * Native code still uses the clock of the host, so {@code Thread.sleep}, {@code Object.wait} and
 * {@code LockSupport.parkNanos} return early after a suspension.
 */
@ForJava11
final class NanoTimeCalls implements ClassFileTransformer {

  /** Classes of the tool are not changed, because their times are compared across servers. */
  private static final String OWN = "org/apache/zeppelin/clustering/chaos/";

  private static final String CONCURRENT = "java.util.concurrent.";
  private static final String CLOCK = MachineClock.class.getName().replace('.', '/');
  private static final int COUNT_AT = 8;
  private static final int POOL_AT = 10;
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;
  private static final int METHOD = 10;
  private static final int METHOD_HANDLE = 15;
  private static final int METHOD_TYPE = 16;
  private static final int MODULE = 19;
  private static final int PACKAGE = 20;

  /** Changes the classes. To be called before the application starts. */
  static void redirect(Instrumentation instrumentation, Path suspended)
      throws IOException, UnmodifiableClassException {
    MachineClock.follow(suspended);
    instrumentation.addTransformer(new NanoTimeCalls(), true);
    List<Class<?>> loaded = new ArrayList<>();
    for (Class<?> each : instrumentation.getAllLoadedClasses()) {
      if (each.getName().startsWith(CONCURRENT) && instrumentation.isModifiableClass(each)) {
        loaded.add(each);
      }
    }
    instrumentation.retransformClasses(loaded.toArray(new Class<?>[0]));
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> again, ProtectionDomain domain, byte[] file) {
    return name != null && name.startsWith(OWN) ? null : redirected(file);
  }

  /** Returns the changed class file; null if the class does not call {@code System.nanoTime}. */
  static byte[] redirected(byte[] file) {
    ByteBuffer in = ByteBuffer.wrap(file);
    int[] at = new int[in.getChar(COUNT_AT)];
    int end = POOL_AT;
    for (int i = 1; i < at.length; i++) {
      at[i] = end;
      int tag = in.get(end);
      end += size(in, end);
      // Constants of these types take two indexes.
      i += tag == LONG || tag == DOUBLE ? 1 : 0;
    }
    for (int place : at) {
      if (place != 0 && in.get(place) == METHOD && callsNanoTime(in, at, place)) {
        return withClock(file, at.length, end, place);
      }
    }
    return null;
  }

  private static int size(ByteBuffer in, int at) {
    switch (in.get(at)) {
      case UTF8:
        return 3 + in.getChar(at + 1);
      case LONG:
      case DOUBLE:
        return 9;
      case CLASS:
      case STRING:
      case METHOD_TYPE:
      case MODULE:
      case PACKAGE:
        return 3;
      case METHOD_HANDLE:
        return 4;
      default:
        return 5;
    }
  }

  private static boolean callsNanoTime(ByteBuffer in, int[] at, int method) {
    int owner = at[in.getChar(method + 1)];
    int nameAndType = at[in.getChar(method + 3)];
    return is("nanoTime", in, at[in.getChar(nameAndType + 1)])
        && is("java/lang/System", in, at[in.getChar(owner + 1)]);
  }

  private static boolean is(String wanted, ByteBuffer in, int at) {
    return new String(in.array(), at + 3, in.getChar(at + 1), StandardCharsets.UTF_8)
        .equals(wanted);
  }

  /**
   * Adds the class of the clock to the constant pool, which ends at {@code end}, and makes calls of
   * {@code System.nanoTime} use it.
   */
  private static byte[] withClock(byte[] file, int count, int end, int method) {
    byte[] name = CLOCK.getBytes(StandardCharsets.UTF_8);
    ByteBuffer out = ByteBuffer.allocate(file.length + name.length + 6);
    out.put(file, 0, end);
    out.put((byte) UTF8).putChar((char) name.length).put(name);
    out.put((byte) CLASS).putChar((char) count);
    out.put(file, end, file.length - end);
    out.putChar(COUNT_AT, (char) (count + 2));
    out.putChar(method + 1, (char) (count + 1));
    return out.array();
  }
}
