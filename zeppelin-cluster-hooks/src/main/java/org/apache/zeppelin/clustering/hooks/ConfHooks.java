// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;

/** Advice for {@code ConfInterpreter} and its subclass, which execute {@code %conf} paragraphs. */
final class ConfHooks {

  private ConfHooks() {}

  static final class Configure {
    @Advice.OnMethodEnter
    static void enter(@Advice.This ConfInterpreter interpreter) throws InterpreterException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.runs().configures(interpreter);
      }
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.This ConfInterpreter interpreter,
        @Advice.Return(readOnly = false) InterpreterResult result)
        throws InterpreterException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && result.code() == InterpreterResult.Code.SUCCESS) {
        InterpreterResult better = cluster.runs().configured(interpreter);
        if (better != null) {
          result = better;
        }
      }
    }
  }
}
