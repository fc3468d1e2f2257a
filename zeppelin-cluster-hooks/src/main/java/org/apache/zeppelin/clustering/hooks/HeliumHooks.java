// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.Closeable;
import java.io.IOException;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.helium.Helium;
import org.apache.zeppelin.helium.HeliumConf;

/** Advice for {@code Helium}: enabled packages, their order and their configuration. */
final class HeliumHooks {

  private HeliumHooks() {}

  static final class Made {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This Helium helium, @Advice.FieldValue("heliumConf") HeliumConf configuration) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.heliumMade(helium, configuration.toJson());
      }
    }
  }

  static final class Saved {
    @Advice.OnMethodExit
    static void exit(@Advice.FieldValue("heliumConf") HeliumConf configuration) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.heliumSaved(configuration.toJson());
      }
    }
  }

  static final class Write {
    @Advice.OnMethodEnter
    static Closeable enter() throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.storages().writesHelium();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter Closeable end) throws IOException {
      if (end != null) {
        end.close();
      }
    }
  }
}
