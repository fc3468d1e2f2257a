// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that kill, stop and start three shared servers. */
@RunWith(Suite.class)
@SuiteClasses({
  RollingRestartCases.class,
  StatusCases.class,
  TakeoverCases.class,
  BadLuckCases.class,
  CommandLineCases.class,
  // Last, because it removes server 1.
  MembersCases.class,
})
public class StoppedServersIT {

  @ClassRule public static final SharedServers SHARED = SharedServers.USUAL;
}
