// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.runner.RunWith;
import org.junit.runners.Suite;

/**
 * Runs {@link CompanyLogin} with each realm. CI runs them apart, because two need Hadoop's jars.
 */
@RunWith(Suite.class)
@Suite.SuiteClasses({
  OidcIT.class,
  LdapIT.class,
  KerberosIT.class,
  KnoxIT.class,
  ActiveDirectoryIT.class,
  PamIT.class,
  AccountsInFileIT.class
})
public class AllRealms {}
