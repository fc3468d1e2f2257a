// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that configure, place, stop and list processes on three shared servers. */
@RunWith(Suite.class)
@SuiteClasses({
  ExistingProcessCases.class,
  JobManagerCases.class,
  PlacementCases.class,
  SettingsCases.class,
  StoppedProcessCases.class,
})
public class ManagedProcessesIT {

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;
}
