// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * Saves the processor time of Jetty's idle threads. Each one wakes up after every timeout of the
 * pool, and Zeppelin's default is 30 ms.
 */
@TouchesZeppelin("read the settings")
public final class IdleWebThreads {

  private static final String TIMEOUT = "zeppelin.server.jetty.thread.pool.timeout";

  /** Not longer, because the pool ends only one spare thread in this time. */
  private static final String TIMEOUT_MILLIS = "1000";

  private IdleWebThreads() {}

  /** Must be called before Zeppelin reads the setting. Keeps the value of the administrator. */
  public static void setDefaultTimeout(ZeppelinConfiguration configuration) {
    System.setProperty(TIMEOUT, new SettingReader(configuration).text(TIMEOUT, TIMEOUT_MILLIS));
  }
}
