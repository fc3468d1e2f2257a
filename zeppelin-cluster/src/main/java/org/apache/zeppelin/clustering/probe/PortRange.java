// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.probe;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of Zeppelin's settings that end with {@code rpc.portRange}. Immutable. */
public final class PortRange {

  public static final String EVENTS = "zeppelin.server.rpc.portRange";
  public static final String PROCESSES = "zeppelin.interpreter.rpc.portRange";

  /** The remedy for a blocked port of these ranges, without a full stop. */
  public static final String OPEN =
      "Open the ranges of "
          + EVENTS
          + " and "
          + PROCESSES
          + " between the machines of the servers, by default the ports 7001 to 7199";

  private static final Pattern FORM = Pattern.compile("([0-9]{1,5}):([0-9]{1,5})");
  private static final int HIGHEST = 65_535;

  private final int first;
  private final int last;

  private PortRange(int first, int last) {
    this.first = first;
    this.last = last;
  }

  /** Empty unless the text has two valid bounds, as in {@code 7002:7199}. It may be null. */
  public static Optional<PortRange> of(String text) {
    return Optional.ofNullable(text)
        .map(FORM::matcher)
        .filter(Matcher::matches)
        .map(it -> new PortRange(Integer.parseInt(it.group(1)), Integer.parseInt(it.group(2))))
        .filter(it -> 0 < it.first && it.first <= it.last && it.last <= HIGHEST);
  }

  public int first() {
    return first;
  }

  public int last() {
    return last;
  }
}
