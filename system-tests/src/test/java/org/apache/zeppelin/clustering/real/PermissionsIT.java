// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes about permissions, credentials, secrets and the processes of users, on
 * three shared servers with logins.
 */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  BypassCases.class,
  RevocationCases.class,
  BindingModesCases.class,
  ImpersonationCases.class,
  SecretCases.class,
})
public class PermissionsIT {

  @ClassRule public static final GuardedServers SHARED = GuardedServers.THREE;
}
