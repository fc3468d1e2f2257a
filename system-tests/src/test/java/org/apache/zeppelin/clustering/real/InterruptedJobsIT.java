// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that kill and pause servers while paragraphs run. */
@RunWith(Suite.class)
@SuiteClasses({
  JobCases.class,
  RecoveryCases.class,
  CancelledJobsCases.class,
  ReturningNoteCases.class,
  // Last, because it can leave a killed server.
  LiveOutputCases.class,
})
public class InterruptedJobsIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers("zeppelin.interpreter.output.limit=" + LiveOutputCases.LIMIT_BYTES);
}
