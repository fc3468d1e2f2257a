// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation.schedule;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/** Prints log lines and events of the simulation with the simulated time. */
public final class Trace {

  private static final boolean ON = Boolean.getBoolean("simulation.log");

  private Trace() {}

  static Logger logger(Class<?> type) {
    return (Logger)
        Proxy.newProxyInstance(
            Trace.class.getClassLoader(),
            new Class<?>[] {Logger.class},
            (proxy, method, arguments) -> {
              if (method.getName().startsWith("is")) {
                return true;
              }
              if (method.getReturnType() == void.class && arguments[0] instanceof String) {
                log(method.getName() + " " + type.getSimpleName(), arguments);
              }
              return method.getReturnType() == String.class ? type.getName() : null;
            });
  }

  private static void log(String head, Object[] arguments) {
    Object[] rest =
        arguments.length == 2 && arguments[1] instanceof Object[]
            ? (Object[]) arguments[1]
            : Arrays.copyOfRange(arguments, 1, arguments.length);
    say(head + " " + MessageFormatter.arrayFormat((String) arguments[0], rest).getMessage());
    if (rest.length > 0 && rest[rest.length - 1] instanceof Throwable) {
      say("caused by " + rest[rest.length - 1]);
    }
  }

  /** Prints a line if the system property {@code simulation.log} is true. */
  public static void say(String text) {
    if (ON) {
      Scheduler scheduler = Scheduler.current();
      System.out.printf(
          "%12.3f ms %8d %-4s %s%n",
          scheduler.nowNanos() / 1e6 - 1e6,
          scheduler.steps(),
          Worker.current().task == null ? "time" : Scheduler.here(),
          text);
    }
  }
}
