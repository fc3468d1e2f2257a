// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.List;
import org.junit.ClassRule;
import org.junit.Test;

/** Changes folders in a shared directory while the notes in them are edited. */
public class SharedFoldersCases {

  @ClassRule public static final SharedServers SHARED = StateServers.THREE;

  @Test
  public void eachNoteIsStoredOnce() throws Exception {
    new FolderTrial(SHARED.cluster(), List.of(), SHARED.servers(), true).run();
  }
}
