// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import org.junit.ClassRule;

/** Own storage with its copy in a real S3 server. */
public class CopyInS3IT extends CopyScenes {

  @ClassRule public static final CopyServers SERVERS = new CopyServers(false);

  public CopyInS3IT() {
    super(SERVERS);
  }
}
