// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;

/** Own storage with its copy in a real HDFS. */
public class CopyInHdfsIT extends CopyScenes {

  @ClassRule public static final CopyServers SERVERS = new CopyServers(true);

  public CopyInHdfsIT() {
    super(SERVERS);
  }
}
