// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.chaos.Shell;

/** Reads the threads and the memory of another JVM on this machine with the JDK's {@code jcmd}. */
final class Jvm {

  /** Matches Java threads only. Internal threads of the JVM have no number. */
  private static final Pattern THREAD = Pattern.compile("^\"(.*)\" #\\d+", Pattern.MULTILINE);

  private static final Pattern NATIVE_ID =
      Pattern.compile("^\"(.*)\" .* nid=(\\w+)", Pattern.MULTILINE);

  private static final Pattern TOTAL =
      Pattern.compile("^Total\\s+\\d+\\s+(\\d+)\\s*$", Pattern.MULTILINE);

  private final long pid;

  Jvm(long pid) {
    this.pid = pid;
  }

  /** Returns the name of each thread. Names can occur several times. */
  List<String> threads() throws IOException, InterruptedException {
    List<String> names = new ArrayList<>();
    Matcher thread = THREAD.matcher(ask("Thread.print"));
    while (thread.find()) {
      names.add(thread.group(1));
    }
    return names;
  }

  /** Returns the whole names of the threads by their ids in Linux, which keeps 15 characters. */
  Map<Long, String> threadsById() throws IOException, InterruptedException {
    Map<Long, String> names = new HashMap<>();
    Matcher thread = NATIVE_ID.matcher(ask("Thread.print"));
    while (thread.find()) {
      names.put(Long.decode(thread.group(2)), thread.group(1));
    }
    return names;
  }

  /**
   * Returns the total size of the reachable objects in bytes. Triggers a full garbage collection.
   */
  long liveBytes() throws IOException, InterruptedException {
    String histogram = ask("GC.class_histogram");
    Matcher total = TOTAL.matcher(histogram);
    if (!total.find()) {
      throw new IOException("No total in the output of jcmd for pid " + pid + ": " + histogram);
    }
    return Long.parseLong(total.group(1));
  }

  private String ask(String command) throws IOException, InterruptedException {
    Path jcmd = Path.of(Launcher.JAVA, "bin", "jcmd");
    return Shell.run(jcmd.toString(), String.valueOf(pid), command);
  }
}
