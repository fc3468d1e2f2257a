// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about interpreter processes that share three servers. */
@RunWith(Suite.class)
@SuiteClasses({
  AdministrationCases.class,
  ConfCases.class,
  ExistingProcessCases.class,
  JobManagerCases.class,
  PlacementCases.class,
  SettingsCases.class,
  StartingProcessCases.class,
  StoppedProcessCases.class,
})
public class SharedProcessesIT {

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;
}
