// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;

/**
 * The interpreter {@code %slow}, whose runs and whose {@code close} take as long as a test needs.
 * The result of a paragraph is the pid. Each line is a command:
 *
 * <ul>
 *   <li>{@code close MILLIS FILE}: {@code close} takes this time, and then writes the file
 *   <li>{@code pid FILE}: writes the pid to the file
 *   <li>{@code await FILE}: runs until the file exists, or the run is cancelled
 *   <li>{@code hold FILE}: the same, and {@code close} waits for the end of the run
 *   <li>{@code require FILE}: fails unless the file exists
 *   <li>{@code fail}, as the first line: fails with the other lines as its result
 * </ul>
 */
@ForJava11
public final class SlowInterpreter extends Interpreter {

  private static final long POLL_MILLIS = 50;

  private final CountDownLatch cancelled = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  private volatile boolean held;
  private volatile long closeMillis;
  private volatile Path closed;

  public SlowInterpreter(Properties properties) {
    super(properties);
  }

  /** Creates the folder for {@code cluster.sh up --interpreter}, and returns it. */
  static String install(Path parent) throws IOException {
    Path folder = Files.createDirectories(parent.resolve("slow"));
    String name = SlowInterpreter.class.getName();
    Files.writeString(
        folder.resolve("interpreter-setting.json"),
        "[{\"group\":\"slow\",\"name\":\"slow\",\"defaultInterpreter\":true,\"properties\":{},"
            + ("\"className\":\"" + name + "\"}]"));
    String type = name.replace('.', '/') + ".class";
    try (JarOutputStream jar =
            new JarOutputStream(Files.newOutputStream(folder.resolve("slow.jar")));
        InputStream bytes = SlowInterpreter.class.getResourceAsStream("/" + type)) {
      jar.putNextEntry(new JarEntry(type));
      bytes.transferTo(jar);
    }
    Path sample =
        Path.of(System.getProperty("cluster.script"))
            .resolveSibling("home/target/zeppelin/interpreter/sample");
    try (var logging = Files.newDirectoryStream(sample, "*4j*.jar")) {
      for (Path jar : logging) {
        Files.copy(jar, folder.resolve(jar.getFileName()));
      }
    }
    return folder.toString();
  }

  /** The body of a request that creates another setting, and so another process. */
  static Map<String, Object> setting(String name) {
    return Map.of(
        "name", name,
        "group", "slow",
        "properties", Map.of(),
        "dependencies", List.of(),
        "option", Map.of("remote", true, "perNote", "shared", "perUser", "shared"));
  }

  @Override
  public void open() {}

  @Override
  public void close() throws InterpreterException {
    try {
      if (held) {
        released.await();
      }
      if (closed != null) {
        TimeUnit.MILLISECONDS.sleep(closeMillis);
        Files.writeString(closed, "closed");
      }
    } catch (IOException | InterruptedException e) {
      throw new InterpreterException(e);
    }
  }

  @Override
  public InterpreterResult interpret(String text, InterpreterContext context)
      throws InterpreterException {
    String pid = String.valueOf(ProcessHandle.current().pid());
    if (text.strip().startsWith("fail\n")) {
      return new InterpreterResult(InterpreterResult.Code.ERROR, text.strip().split("\n", 2)[1]);
    }
    held = text.contains("\nhold ");
    try {
      for (String line : text.strip().split("\n", -1)) {
        String[] words = line.split(" ", -1);
        Path file = Path.of(words[words.length - 1]);
        if (words[0].equals("close")) {
          closeMillis = Long.parseLong(words[1]);
          closed = file;
        } else if (words[0].equals("pid")) {
          Files.writeString(file, pid);
        } else {
          while (!Files.exists(file)) {
            if (words[0].equals("require") || cancelled.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
              return new InterpreterResult(InterpreterResult.Code.ERROR, file + " is missing");
            }
          }
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new InterpreterException(e);
    } finally {
      if (held) {
        released.countDown();
      }
    }
    return new InterpreterResult(InterpreterResult.Code.SUCCESS, pid);
  }

  @Override
  public void cancel(InterpreterContext context) {
    cancelled.countDown();
  }

  @Override
  public FormType getFormType() {
    return FormType.NATIVE;
  }

  @Override
  public int getProgress(InterpreterContext context) {
    return 0;
  }
}
