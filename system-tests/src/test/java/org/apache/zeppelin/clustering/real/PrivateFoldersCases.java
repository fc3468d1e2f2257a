// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.List;
import org.junit.ClassRule;
import org.junit.Test;

/** Changes folders of private notes in own storage while the notes in them are edited. */
public class PrivateFoldersCases {

  @ClassRule public static final SharedServers SHARED = MirrorServers.TWO;

  @Test
  public void eachNoteIsStoredOnceAndStaysPrivate() throws Exception {
    RealCluster ann = SHARED.cluster().as(2, "ann", "spring");
    RealCluster bob = SHARED.cluster().as(2, "bob", "autumn");
    new FolderTrial(ann, List.of(bob), 2).run();
  }
}
