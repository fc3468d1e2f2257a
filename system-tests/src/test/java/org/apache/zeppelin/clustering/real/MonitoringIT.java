// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about the page "Cluster" and the metrics. The first one expects servers
 * that have had no fault.
 */
@RunWith(Suite.class)
@SuiteClasses({ConsoleCases.class, MetricsCases.class})
public class MonitoringIT {

  @ClassRule
  public static final UserServers SHARED =
      new UserServers(
          // A case counts processes until a start must wait for the limit.
          Launcher.with(Unusual.NO_WARMING, Unusual.LONG_ELECTIONS),
          "zeppelin.cluster.placement.max=1",
          // The dashboard has metrics of this storage.
          "zeppelin.cluster.notes.storage=own",
          "zeppelin.metric.enable.prometheus=true");
}
