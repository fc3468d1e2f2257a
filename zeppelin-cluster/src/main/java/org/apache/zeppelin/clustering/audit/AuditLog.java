// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.slf4j.Logger;

/**
 * Writes this server's lines. Their level is DEBUG, so that they stay out of Zeppelin's log unless
 * the operator has configured the logger. Thread safe.
 */
public final class AuditLog {

  /** Not below {@code org.apache.zeppelin}, whose level operators raise to find errors. */
  public static final String LOGGER_NAME = "zeppelin.audit";

  private final Logger logger;
  private final Clock clock;
  private final String server;
  private final Function<String, Optional<String>> paths;

  /**
   * @param paths finds the path of a note by its id; must not block
   */
  public AuditLog(
      Logger logger, Clock clock, String server, Function<String, Optional<String>> paths) {
    this.logger = logger;
    this.clock = clock;
    this.server = server;
    this.paths = paths;
  }

  /** Can change at any time. */
  public boolean isOn() {
    return logger.isDebugEnabled();
  }

  /**
   * Begins the line of an action that is requested now.
   *
   * @param user null if unknown
   */
  public AuditLine begin(String action, String user) {
    return new AuditLine(clock.instant(), action, user);
  }

  /**
   * Adds the path of the line's note, unless it has one. Call this before the note is moved or
   * removed.
   *
   * @return false if the line has no path
   */
  boolean locate(AuditLine line) {
    if (line.get("path") == null && line.get("note") != null) {
      line.with("path", paths.apply(line.get("note").toString()).orElse(null));
    }
    return line.get("path") != null;
  }

  boolean isNote(String id) {
    return paths.apply(id).isPresent();
  }

  public void write(AuditLine line, Outcome outcome) {
    locate(line);
    logger.debug(line.json(server, outcome));
  }
}
