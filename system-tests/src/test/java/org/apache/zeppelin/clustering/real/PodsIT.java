// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Runs the {@link PodsScenario}, which needs a whole release of Zeppelin. */
public class PodsIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void podsOutliveTheirServersAndNothingStaysBehind() throws Exception {
    LocalProgram.requireSpark();
    assumeTrue(
        "needs -Dcluster.zeppelin=DIR with the launcher for Kubernetes",
        Files.isDirectory(
            Path.of(
                CommandLine.zeppelinHome(), "plugins/Launcher/K8sStandardInterpreterLauncher")));
    KubernetesIT.assumeInstalled("kube-scheduler", "nft");
    KubernetesIT.play(PodsScenario.class, folder);
  }
}
