// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.asm.Advice;

/**
 * Advice for Zeppelin's {@code AuthenticationService} classes. During a REST call that another
 * server has forwarded, these classes return the user of that call. Roles of a directory server
 * come from the cache of the module.
 */
final class AuthenticationHooks {

  private AuthenticationHooks() {}

  static final class Principal {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Caller enter() {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.caller();
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Caller caller, @Advice.Return(readOnly = false) String principal) {
      if (caller != null) {
        principal = caller.name();
      }
    }
  }

  static final class Roles {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Caller enter() {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return null;
      }
      return cluster.caller() == null ? cluster.logins().userOfDirectory() : cluster.caller();
    }

    /** Returns a new set, because Zeppelin adds roles to it. */
    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Caller caller, @Advice.Return(readOnly = false) Set<String> roles) {
      if (caller != null) {
        roles = new HashSet<>(caller.roles());
      }
    }
  }

  static final class Authenticated {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Caller enter() {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.caller();
    }

    /** The server that forwarded the call has already checked the login. */
    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Caller caller, @Advice.Return(readOnly = false) boolean authenticated) {
      if (caller != null) {
        authenticated = !caller.name().equals("anonymous");
      }
    }
  }
}
