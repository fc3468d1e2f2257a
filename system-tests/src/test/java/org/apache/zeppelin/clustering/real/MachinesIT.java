// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that share three machines. */
@RunWith(Suite.class)
@SuiteClasses({
  // First, because the shared processes must have no home yet.
  LocalFilesCases.class,
  HangingDiskCases.class,
  FullDiskCases.class,
  // Last, because it shuts a machine down.
  FirewallAndSystemdCases.class,
})
public class MachinesIT {

  @ClassRule public static final SharedServers SHARED = MachineServers.THREE;
}
