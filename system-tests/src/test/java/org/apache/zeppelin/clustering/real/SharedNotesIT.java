// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;
import org.junit.runner.RunWith;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Runs the test classes about notes that share three servers. Their names end in {@code Cases}. */
@RunWith(Suite.class)
@SuiteClasses({
  NoteListCases.class,
  OpenNoteCases.class,
  StreamingCases.class,
})
public class SharedNotesIT {

  @ClassRule public static final SharedServers SHARED = SharedServers.THREE;
}
