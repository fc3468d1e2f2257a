// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.logs;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.zeppelin.clustering.words.Repeats;

/**
 * Passes a line of the module or of Ratis that repeats to Zeppelin's log once a minute. Ratis
 * writes four lines a second while a machine is off, and has no setting for that. SLF4J has no
 * filters, so this uses Zeppelin's Log4j.
 */
public final class LogLimit extends AppenderSkeleton {

  /** In the lines of Ratis, all numbers change. */
  static final Pattern NUMBERS = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");

  /** The module's lines about different notes or servers all pass. */
  static final Pattern CLIENTS_AND_TIMES = Pattern.compile("(?<= browser=)\\S+|\\d+ ?ms\\b");

  private static final int KEY_LENGTH = 500;

  private final Logger parent;
  private final Pattern changing;
  private final Repeats problems;

  /** Ordinary work can repeat an event a few times. */
  private final Repeats events;

  private LogLimit(Logger parent, Pattern changing, LongSupplier nanoTicker) {
    this.parent = parent;
    this.changing = changing;
    this.problems = new Repeats(nanoTicker, 3);
    this.events = new Repeats(nanoTicker, 10);
  }

  /** Call this once. Throws a {@link LinkageError} if Zeppelin does not use Log4j 1. */
  public static void install() {
    limit("org.apache.ratis", NUMBERS, System::nanoTime);
    limit("org.apache.zeppelin.clustering", CLIENTS_AND_TIMES, System::nanoTime);
  }

  /**
   * Does nothing if the site has given this logger a destination or a level for debugging.
   *
   * @param changing the parts in which the repetitions of a line differ
   */
  static void limit(String name, Pattern changing, LongSupplier nanoTicker) {
    Logger logger = Logger.getLogger(name);
    if (logger.getAdditivity()
        && !logger.getAllAppenders().hasMoreElements()
        && !logger.isDebugEnabled()
        && Logger.getRootLogger().getAllAppenders().hasMoreElements()) {
      logger.addAppender(new LogLimit((Logger) logger.getParent(), changing, nanoTicker));
      logger.setAdditivity(false);
    }
  }

  @Override
  protected void append(LoggingEvent event) {
    if (!event.getLevel().isGreaterOrEqual(Level.INFO)) {
      parent.callAppenders(event);
      return;
    }
    String text = String.valueOf(event.getRenderedMessage());
    Throwable cause =
        event.getThrowableInformation() == null
            ? null
            : event.getThrowableInformation().getThrowable();
    String key =
        Ascii.truncate(changing.matcher(text + " " + cause).replaceAll(""), KEY_LENGTH, "")
            + origin(cause);
    (event.getLevel().isGreaterOrEqual(Level.WARN) ? problems : events)
        .admit(key)
        .map(
            more ->
                more.isEmpty()
                    ? event
                    : new LoggingEvent(
                        event.getFQNOfLoggerClass(),
                        event.getLogger(),
                        event.getLevel(),
                        text + more,
                        cause))
        .ifPresent(parent::callAppenders);
  }

  /** Different errors can have the same text, or none. */
  private static String origin(Throwable cause) {
    return cause == null
        ? ""
        : Arrays.stream(Throwables.getRootCause(cause).getStackTrace()).findFirst().toString();
  }

  @Override
  public boolean requiresLayout() {
    return false;
  }

  @Override
  public void close() {}
}
