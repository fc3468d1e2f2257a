// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;

/**
 * Agent for a running server that plants failures in each task of its reconciler. It is loaded
 * twice with the path of a file, which gets the tasks that do not behave: to break, and to mend.
 */
@ForJava11
public final class TaskFaults {

  private static final List<String> BAD_KEYS = List.of("planted-exception", "planted-error");
  private static final String GOOD_KEY = "planted-success";
  private static final Map<Task, Reconciler.Step> STEPS = new HashMap<>();

  // Both have the name of a task with a key, as health shows them.
  private static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();
  private static final Set<String> UNDONE = ConcurrentHashMap.newKeySet();

  private TaskFaults() {}

  public static void agentmain(String file) throws Exception {
    Servers servers = ((ClusterServices) read(ClusterHooks.cluster(), "services")).servers();
    Files.write(Path.of(file), STEPS.isEmpty() ? breakAll(servers) : mendAll(servers));
  }

  /** Returns the keys that are not done although they have no failure. */
  private static Set<String> breakAll(Servers servers) throws Exception {
    for (Object task : (List<?>) read(servers.reconciler(), "tasks")) {
      plant((Task) task);
    }
    await(() -> UNDONE.equals(BROKEN));
    return UNDONE.stream().filter(key -> !BROKEN.contains(key)).collect(Collectors.toSet());
  }

  private static void plant(Task task) throws ReflectiveOperationException {
    String prefix = read(task, "name") + " ";
    Reconciler.Step real = (Reconciler.Step) read(task, "step");
    AtomicInteger realSteps = new AtomicInteger();
    Reconciler.Step faulty =
        key -> {
          boolean planted = key.startsWith("planted-");
          // The task's own work also fails once in each way.
          int fault =
              planted
                  ? (BROKEN.contains(prefix + key) ? BAD_KEYS.indexOf(key) : -1)
                  : realSteps.getAndIncrement();
          if (fault == 0) {
            throw new IOException("planted exception");
          }
          if (fault == 1) {
            throw new StackOverflowError("planted error");
          }
          UNDONE.remove(prefix + key);
          return planted || real.run(key);
        };
    STEPS.put(task, real);
    field(task, "step").set(task, faulty);
    BAD_KEYS.forEach(key -> BROKEN.add(prefix + key));
    for (String key : List.of(BAD_KEYS.get(0), BAD_KEYS.get(1), GOOD_KEY)) {
      UNDONE.add(prefix + key);
      task.wake(key);
    }
  }

  /** Mends only what health has named, which is a few keys at a time. Returns those not done. */
  private static Set<String> mendAll(Servers servers) throws Exception {
    await(
        () -> {
          servers.operations().failing().forEach(each -> BROKEN.remove(each.getSubject()));
          servers.reconciler().retryNow();
          return UNDONE.isEmpty();
        });
    for (Map.Entry<Task, Reconciler.Step> each : STEPS.entrySet()) {
      field(each.getKey(), "step").set(each.getKey(), each.getValue());
    }
    return UNDONE;
  }

  private static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private static Object read(Object owner, String name) throws ReflectiveOperationException {
    return field(owner, name).get(owner);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
