// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;

/**
 * Counts what TCP connections receive, with {@code ss}. Linux only. A connection that was closed
 * meanwhile counts up to the last {@link #sample} before that.
 */
final class TcpTraffic {

  private static final Pattern SOCKET =
      Pattern.compile(
          "^\\S+ +\\d+ +\\d+ +(\\S+) +(\\S+)\\s.*\\bbytes_received:(\\d+).* data_segs_in:(\\d+)");

  private final List<String> command;
  private final String part;
  private final Count bytes = new Count();
  private final Count segments = new Count();

  /** Starts to count what the process receives. */
  TcpTraffic(long pid) throws IOException, InterruptedException {
    this(List.of("ss", "-tinpHO"), "pid=" + pid + ",");
  }

  private TcpTraffic(List<String> command, String part) throws IOException, InterruptedException {
    this.command = command;
    this.part = part;
    sample();
    bytes.sum = 0;
    segments.sum = 0;
  }

  /** Starts to count both directions of the local connections to these ports. */
  static TcpTraffic atPorts(List<Integer> ports) throws IOException, InterruptedException {
    String filter =
        ports.stream()
            .map(port -> "sport = :" + port + " or dport = :" + port)
            .collect(Collectors.joining(" or "));
    return new TcpTraffic(List.of("ss", "-tinHO", filter), "");
  }

  /** The bytes since the start of the count. */
  long received() throws IOException, InterruptedException {
    sample();
    return bytes.sum;
  }

  /** The TCP segments with data since the start of the count. */
  long segments() throws IOException, InterruptedException {
    sample();
    return segments.sum;
  }

  /** Reads the counters of the open connections. */
  void sample() throws IOException, InterruptedException {
    String output = Shell.run(command.toArray(new String[0]));
    for (String line : output.split("\n")) {
      Matcher socket = SOCKET.matcher(line);
      if (line.contains(part) && socket.find()) {
        String addresses = socket.group(1) + " " + socket.group(2);
        bytes.update(addresses, Long.parseLong(socket.group(3)));
        segments.update(addresses, Long.parseLong(socket.group(4)));
      }
    }
  }

  private static final class Count {
    final Map<String, Long> last = new HashMap<>();
    long sum;

    void update(String addresses, long value) {
      long before = last.getOrDefault(addresses, 0L);
      // A smaller value is from a new connection with the same addresses.
      sum += value < before ? value : value - before;
      last.put(addresses, value);
    }
  }
}
