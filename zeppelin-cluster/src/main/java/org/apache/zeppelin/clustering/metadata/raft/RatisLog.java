// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import com.google.common.base.Ascii;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.log4j.AppenderSkeleton;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.zeppelin.clustering.words.Repeats;

/**
 * Passes a line of Ratis that repeats to Zeppelin's log once a minute. Ratis writes four lines a
 * second while a machine is off, and has no setting for that. SLF4J has no filters, so this uses
 * Zeppelin's Log4j.
 */
final class RatisLog extends AppenderSkeleton {

  /** The lines of one election differ only in their numbers. */
  private static final int BURST = 3;

  private static final Pattern NUMBERS = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");
  private static final int KEY_LENGTH = 120;

  private final Logger parent;
  private final Repeats repeats;

  private RatisLog(Logger parent, LongSupplier nanoTicker) {
    this.parent = parent;
    this.repeats = new Repeats(nanoTicker, BURST);
  }

  /** Does nothing if the site has given this logger a destination or a level for debugging. */
  static synchronized void limit(String logger, LongSupplier nanoTicker) {
    Logger ratis = Logger.getLogger(logger);
    if (ratis.getAdditivity()
        && !ratis.getAllAppenders().hasMoreElements()
        && !ratis.isDebugEnabled()
        && Logger.getRootLogger().getAllAppenders().hasMoreElements()) {
      ratis.addAppender(new RatisLog((Logger) ratis.getParent(), nanoTicker));
      ratis.setAdditivity(false);
    }
  }

  @Override
  protected void append(LoggingEvent event) {
    String text = String.valueOf(event.getRenderedMessage());
    String kind = Ascii.truncate(NUMBERS.matcher(text).replaceAll(""), KEY_LENGTH, "");
    repeats
        .admit(kind)
        .map(
            more ->
                more.isEmpty()
                    ? event
                    : new LoggingEvent(
                        event.getFQNOfLoggerClass(),
                        event.getLogger(),
                        event.getLevel(),
                        text + more,
                        null))
        .ifPresent(parent::callAppenders);
  }

  @Override
  public boolean requiresLayout() {
    return false;
  }

  @Override
  public void close() {}
}
