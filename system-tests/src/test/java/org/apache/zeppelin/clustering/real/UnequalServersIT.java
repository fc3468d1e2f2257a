// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about starts of processes that only some servers can make. */
@RunWith(Suite.class)
@SuiteClasses({DistantStartCases.class, RefusedProcessCases.class, DependencyCases.class})
public class UnequalServersIT {
  @ClassRule public static final SharedServers SHARED = UnequalServers.THREE;
}
