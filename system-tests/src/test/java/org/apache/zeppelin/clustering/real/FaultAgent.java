// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.ForJava11;

/** A Java agent that damages the JVM of a test's server from inside. */
@ForJava11
public final class FaultAgent {

  static final String HEAP = "heap";
  static final String SHORTAGE = "shortage";
  static final String SELECTOR = "selector";

  private static final long SECOND = 1_000_000_000;

  private static Object[] leak;

  private FaultAgent() {}

  /** Called by the JVM. */
  public static void agentmain(String fault, Instrumentation jvm) throws Exception {
    if (fault.equals(HEAP)) {
      new Thread(() -> keepTheHeapFull(Integer.MAX_VALUE, 3), "leak").start();
      return;
    }
    if (fault.equals(SHORTAGE)) {
      keepTheHeapFull(15, 0);
      leak = null;
      return;
    }
    Set<Module> own = Set.of(FaultAgent.class.getModule());
    Map<String, Set<Module>> opens = Map.of("java.lang", own, "java.nio.channels.spi", own);
    jvm.redefineModule(Thread.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    while (!endSelector()) {
      Thread.onSpinWait();
    }
  }

  private static void keepTheHeapFull(int seconds, int pauseSeconds) {
    long end = System.nanoTime() + seconds * SECOND;
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(pauseSeconds * SECOND);
      for (int bytes = 1 << 20; bytes >= 1 << 8 && end - System.nanoTime() > 0; ) {
        try {
          leak = new Object[] {leak, new byte[bytes]};
        } catch (OutOfMemoryError e) {
          bytes >>= 6;
        }
      }
    }
  }

  /** Jetty gives a selector up after any error in its loop, such as an OutOfMemoryError. */
  private static boolean endSelector() throws Exception {
    for (Map.Entry<Thread, StackTraceElement[]> each : Thread.getAllStackTraces().entrySet()) {
      Stream<String> classes = Stream.of(each.getValue()).map(StackTraceElement::getClassName);
      if (classes.anyMatch(name -> name.endsWith("ManagedSelector"))) {
        Object blocker = fieldOfType(each.getKey(), Thread.class, "Interruptible");
        Object selector =
            blocker == null ? null : fieldOfType(blocker, blocker.getClass(), "AbstractSelector");
        if (selector != null) {
          ((Selector) selector).close();
          return true;
        }
      }
    }
    return false;
  }

  private static Object fieldOfType(Object of, Class<?> declaring, String type) throws Exception {
    for (Field field : declaring.getDeclaredFields()) {
      if (field.getType().getSimpleName().equals(type)) {
        field.setAccessible(true);
        return field.get(of);
      }
    }
    return null;
  }
}
