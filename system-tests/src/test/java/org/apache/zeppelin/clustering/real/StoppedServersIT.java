// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that kill, stop and start three shared servers. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  RollingRestartCases.class,
  StatusCases.class,
  BadLuckCases.class,
  JobCases.class,
  PipelineCases.class,
  MistakesCases.class,
  CancelledJobsCases.class,
  ReturningNoteCases.class,
  LiveOutputCases.class,
  MembersCases.class,
  DeadServerCases.class,
})
public class StoppedServersIT {

  /** The limit is not Zeppelin's default, so that a case can tell them apart. */
  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          "zeppelin.interpreter.output.limit=" + LiveOutputCases.LIMIT_BYTES,
          "zeppelin.jobmanager.enable=true");
}
