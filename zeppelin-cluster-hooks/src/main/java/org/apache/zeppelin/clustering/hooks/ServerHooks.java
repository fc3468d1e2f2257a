// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Set;
import net.bytebuddy.asm.Advice;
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
}
