// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes that use both web interfaces of a release, while no server fails. */
@RunWith(SuiteOfCases.class)
@SuiteClasses({VersionPageCases.class, SameParagraphCases.class, UnsentTextCases.class})
public class WebInterfacesIT {
  @ClassRule public static final TwoBrowsers SHARED = new TwoBrowsers();
}
