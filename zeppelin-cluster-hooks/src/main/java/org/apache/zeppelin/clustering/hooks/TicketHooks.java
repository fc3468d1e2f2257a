// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Set;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.ticket.TicketContainer;

/**
 * Advice for {@code TicketContainer} and {@code AuthorizationService}: logins that all servers
 * share. Zeppelin itself handles the user "anonymous".
 */
final class TicketHooks {

  private TicketHooks() {}

  static final class Find {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static TicketContainer.Entry enter(@Advice.Argument(0) String principal) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null || principal == null || principal.equals("anonymous")
          ? null
          : cluster.logins().ticket(principal);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter TicketContainer.Entry found,
        @Advice.Return(readOnly = false) TicketContainer.Entry entry) {
      if (found != null) {
        entry = found;
      }
    }
  }

  static final class Obtain {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static TicketContainer.Entry enter(
        @Advice.Argument(0) String principal, @Advice.Argument(1) Set<String> roles) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null || principal == null || principal.equals("anonymous")
          ? null
          : cluster.logins().ticket(principal, roles);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter TicketContainer.Entry obtained,
        @Advice.Return(readOnly = false) TicketContainer.Entry entry) {
      if (obtained != null) {
        entry = obtained;
      }
    }
  }

  static final class ObtainText {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static String enter(
        @Advice.Argument(0) String principal, @Advice.Argument(1) Set<String> roles) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null || principal == null || principal.equals("anonymous")
          ? null
          : cluster.logins().ticket(principal, roles).getTicket();
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter String obtained, @Advice.Return(readOnly = false) String ticket) {
      if (obtained != null) {
        ticket = obtained;
      }
    }
  }

  static final class Remove {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(0) String principal) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && principal != null && !principal.equals("anonymous")) {
        cluster.logins().removeTicket(principal);
      }
    }
  }

  static final class Roles {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Set<String> enter(@Advice.Argument(0) String user) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null || user == null || user.equals("anonymous")
          ? null
          : cluster.logins().roles(user);
    }

    /** The set must be modifiable, because Zeppelin adds roles to it. */
    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Set<String> found, @Advice.Return(readOnly = false) Set<String> roles) {
      if (found != null) {
        roles = found;
      }
    }
  }
}
