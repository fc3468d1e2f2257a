// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes for three servers with a copy in a shared directory. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  ReplacedNotesCases.class,
  SharedStateCases.class,
  SharedValuesCases.class,
  VisitsCases.class,
  VisitorsCases.class,
  UnsharedDirectoryCases.class,
})
public class SharedStateIT {

  @ClassRule public static final StateServers SHARED = StateServers.THREE;
}
