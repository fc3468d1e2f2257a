// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterStarter;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.check.StartCheck;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.IdleWebThreads;
import org.apache.zeppelin.clustering.zeppelin.config.MenuEntry;
import org.apache.zeppelin.clustering.zeppelin.folders.SearchIndex;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/** Creates and starts the module if Zeppelin's settings enable the cluster. */
@TouchesZeppelin("begin the cluster with Zeppelin's settings")
public final class ZeppelinStarter implements ClusterStarter {

  private static volatile boolean begun;

  private ClusterModule module;

  /** True if this JVM runs the module, or is about to. */
  static boolean hasBegun() {
    return begun;
  }

  @Override
  public boolean isWanted() {
    return ClusterSettings.wanted(Releases.present().configuration());
  }

  @Override
  public Optional<Cluster> create() {
    ZeppelinRelease zeppelin = Releases.present();
    ZeppelinConfiguration configuration = zeppelin.configuration();
    if (!ClusterSettings.wanted(configuration)) {
      return Optional.empty();
    }
    begun = true;
    CompilerDirectives.add(ManagementFactory.getRuntimeMXBean().getInputArguments());
    // Until its start, the module writes no data and opens no port.
    module =
        StartCheck.during(
            () -> createModule(configuration, zeppelin),
            Releases.presentVersion(),
            getClass().getClassLoader());
    return Optional.of(module);
  }

  private static ClusterModule createModule(
      ZeppelinConfiguration configuration, ZeppelinRelease zeppelin) {
    IdleWebThreads.setDefaultTimeout(configuration);
    ClusterSettings settings = ClusterSettings.read(configuration);
    settings.ports().apply();
    MenuEntry.add(configuration, settings.config().get(Settings.PAGE_FAILOVER));
    if (!configuration.getShiroPath().isBlank()) {
      SearchIndex.leaveTmp(configuration, settings.config().get(Settings.DIR));
    }
    return ClusterModule.create(settings, zeppelin);
  }

  @Override
  public void start() {
    module.start();
    CompletableFuture<Void> end = new CompletableFuture<>();
    Runnable shutdown =
        () -> {
          try {
            module.shutdown();
          } finally {
            end.complete(null);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown, "zeppelin-cluster-shutdown"));
    HadoopShutdown.awaits(end);
  }
}
