// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Set;
import java.util.zip.Deflater;
import net.bytebuddy.asm.Advice;
import org.eclipse.jetty.util.compression.DeflaterPool;
import org.eclipse.jetty.webapp.WebAppContext;
import org.glassfish.jersey.server.ResourceConfig;

/** Advice for {@code ZeppelinServer}: its main method and its REST application. */
final class ServerHooks {

  private ServerHooks() {}

  static final class Main {
    @Advice.OnMethodEnter
    static void enter() {
      Startup.begin();
    }
  }

  static final class Rest {
    @Advice.OnMethodExit
    static void exit(@Advice.This ResourceConfig server) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        server.register(cluster.restFilter());
      }
    }
  }

  static final class RestClasses {
    @Advice.OnMethodExit
    static void exit(@Advice.Return Set<Class<?>> classes) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        classes.add(cluster.restFilter());
      }
    }
  }

  static final class RestEagerly {
    @Advice.OnMethodExit
    static void exit(@Advice.Argument(0) WebAppContext webApp) {
      if (ClusterHooks.cluster() != null) {
        webApp.getServletHandler().getServlet("rest").setInitOrder(1);
      }
    }
  }

  /** Jetty compresses a message once for each page, so that level is the fastest. */
  static final class Compression {
    @Advice.OnMethodExit
    static void exit(@Advice.Argument(0) WebAppContext webApp) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        webApp.insertHandler(cluster.webHandler());
        // Jetty 9 ignores this. A connection keeps its deflater, so the pool holds none.
        webApp.setAttribute(
            "jetty.websocket.deflater", new DeflaterPool(0, Deflater.BEST_SPEED, true));
      }
    }
  }
}
