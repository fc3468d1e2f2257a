// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterGroup;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.LazyOpenInterpreter;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
import org.apache.zeppelin.interpreter.util.ProcessLauncher;
import org.apache.zeppelin.scheduler.Scheduler;

/**
 * Replaces the interpreters of one session whose Python process has ended. Zeppelin would fail all
 * their runs. Other sessions and languages keep their variables.
 *
 * <p>This class runs in the interpreter process. It creates new objects, because a closed IPython
 * interpreter does not open again, and a plain one can run the code of a failed paragraph later.
 */
@TouchesZeppelin("start Python again after it has ended")
public final class DeadPython {

  private static final String ENDED = "The Python process of this interpreter ";
  private static final String LOST = " Its variables are lost. The next run starts a new one.";
  private static final Pattern PYTHON =
      Pattern.compile(".*\\.(python\\.\\w+|I?PySparkInterpreter)");
  private static final Pattern STATUS = Pattern.compile("Exit value: ([0-9]+)");
  private static final String STATUS_OF_SIGKILL = "137";

  /** The script between the JVM and an IPython kernel ends up to 5 s after the kernel. */
  private static final int KERNEL_WAIT_SECONDS = 8;

  private DeadPython() {}

  /**
   * Called on a server with the answer to a run. Blocks.
   *
   * @param look returns the answer of {@link #find} in the process
   * @return a sentence on how Python has ended; empty if it lives
   */
  public static Optional<String> endOf(
      String className, RemoteInterpreterResult answer, Supplier<String> look) {
    // A second start of PyFlink in one process is not known to work.
    if (!InterpreterResult.Code.ERROR.name().equals(answer.getCode())
        || className.contains("Flink")) {
      return Optional.empty();
    }
    boolean kernelEnded = says(answer, "Ipython kernel has been stopped");
    // Zeppelin's sentence is missing if the run before has failed too, and in IPySpark.
    if (kernelEnded
        || says(answer, "is abnormally exited")
        || (PYTHON.matcher(className).matches() && !says(answer, "Traceback"))) {
      String reason = look.get();
      for (int i = 0; kernelEnded && reason.isEmpty() && i < KERNEL_WAIT_SECONDS; i++) {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
        reason = look.get();
      }
      if (!reason.isEmpty()) {
        return Optional.of(reason);
      }
    }
    return Optional.empty();
  }

  /** Adds the sentence of {@link #endOf} to the answer, after the replacement. */
  public static void explain(RemoteInterpreterResult answer, String sentence) {
    answer.addToMsg(
        new RemoteInterpreterResultMessage(InterpreterResult.Type.TEXT.name(), sentence + LOST));
  }

  /**
   * Returns one name for all classes that can share a Python process, and any other class as it is.
   */
  public static String languageOf(String className) {
    return PYTHON.matcher(className).matches() ? "python" : className;
  }

  private static boolean says(RemoteInterpreterResult answer, String text) {
    return answer.getMsgSize() > 0
        && answer.getMsg().stream().anyMatch(it -> String.valueOf(it.getData()).contains(text));
  }

  /**
   * Returns a sentence for the user; empty if the Python of this class lives or has not started.
   */
  static String find(InterpreterGroup group, String sessionId, String className)
      throws IllegalAccessException {
    synchronized (group) {
      for (Interpreter each : session(group, sessionId)) {
        LazyOpenInterpreter lazy = (LazyOpenInterpreter) each;
        if (lazy.isOpen() && lazy.getClassName().equals(className)) {
          return endedChild(lazy.getInnerInterpreter(), new HashSet<>())
              .map(DeadPython::reason)
              .orElse("");
        }
      }
      return "";
    }
  }

  /** Does nothing unless {@link #find} has a sentence. */
  static void replace(InterpreterGroup group, String sessionId, String className)
      throws ReflectiveOperationException, InterpreterException {
    Map<Integer, LazyOpenInterpreter> dead = new TreeMap<>();
    synchronized (group) {
      if (find(group, sessionId, className).isEmpty()) {
        return;
      }
      List<Interpreter> session = session(group, sessionId);
      for (int i = 0; i < session.size(); i++) {
        LazyOpenInterpreter lazy = (LazyOpenInterpreter) session.get(i);
        // The server has recorded the end of this language only.
        if (languageOf(lazy.getClassName()).equals(languageOf(className))
            && endedChild(lazy.getInnerInterpreter(), new HashSet<>()).isPresent()) {
          dead.put(i, lazy);
        }
      }
      for (Map.Entry<Integer, LazyOpenInterpreter> old : dead.entrySet()) {
        session.set(old.getKey(), successor(old.getValue()));
      }
    }
    // Without the lock of the group, which an interpreter that is opening takes after its own.
    for (LazyOpenInterpreter old : dead.values()) {
      // It stays marked as open. A queued job would open it again, and leave its variables there.
      if (old.isOpen()) {
        old.getInnerInterpreter().close();
      }
    }
  }

  private static List<Interpreter> session(InterpreterGroup group, String sessionId) {
    return Optional.ofNullable(group.get(sessionId)).orElseGet(ArrayList::new);
  }

  /**
   * Also searches the interpreters that this one uses, as {@code %python.sql} uses {@code %python}.
   */
  private static Optional<ProcessLauncher> endedChild(Object holder, Set<Object> visited)
      throws IllegalAccessException {
    if (holder instanceof ProcessLauncher) {
      return Optional.of((ProcessLauncher) holder).filter(child -> !child.isRunning());
    }
    if (!(holder instanceof Interpreter) || !visited.add(holder)) {
      return Optional.empty();
    }
    for (Class<?> type = holder.getClass();
        type != Interpreter.class;
        type = type.getSuperclass()) {
      for (Field field : fields(type)) {
        field.setAccessible(true);
        Optional<ProcessLauncher> ended = endedChild(field.get(holder), visited);
        if (ended.isPresent()) {
          return ended;
        }
      }
    }
    return Optional.empty();
  }

  private static Field[] fields(Class<?> type) {
    try {
      return type.getDeclaredFields();
    } catch (NoClassDefFoundError unusable) {
      // A session also has the interpreters whose libraries are not installed.
      return new Field[0];
    }
  }

  private static Interpreter successor(LazyOpenInterpreter old)
      throws ReflectiveOperationException {
    Interpreter fresh =
        old.getInnerInterpreter()
            .getClass()
            .getConstructor(Properties.class)
            .newInstance(old.getProperties());
    fresh.setClassloaderUrls(old.getClassloaderUrls());
    fresh.setInterpreterGroup(old.getInterpreterGroup());
    fresh.setUserName(old.getUserName());
    // A scheduler has the queued runs, and occupies a thread of a limited pool.
    Scheduler scheduler = old.getScheduler();
    return new LazyOpenInterpreter(fresh) {
      @Override
      public Scheduler getScheduler() {
        return scheduler;
      }
    };
  }

  private static String reason(ProcessLauncher child) {
    Matcher status = STATUS.matcher(String.valueOf(child.getErrorMessage()));
    String how = "has exited, crashed or was killed";
    if (status.find()) {
      how =
          status.group(1).equals(STATUS_OF_SIGKILL)
              ? "was killed (SIGKILL), possibly for lack of memory"
              : "has ended with exit status " + status.group(1);
    }
    return ENDED + how + ".";
  }
}
