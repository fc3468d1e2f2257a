// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;

import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.junit.After;
import org.junit.Test;

/** Checks the timeout that Zeppelin passes to Jetty. */
public class IdleWebThreadsTest {

  private static final ConfVars TIMEOUT = ConfVars.ZEPPELIN_SERVER_JETTY_THREAD_POOL_TIMEOUT;

  private final ZeppelinConfiguration configuration = ZeppelinConfiguration.create();

  @After
  public void clear() {
    System.clearProperty(TIMEOUT.getVarName());
  }

  @Test
  public void theDefaultIsOneSecond() {
    IdleWebThreads.setDefaultTimeout(configuration);
    assertEquals(1000, configuration.getInt(TIMEOUT));
  }

  @Test
  public void theValueOfTheAdministratorStays() {
    System.setProperty(TIMEOUT.getVarName(), "30");
    IdleWebThreads.setDefaultTimeout(configuration);
    assertEquals(30, configuration.getInt(TIMEOUT));
  }
}
