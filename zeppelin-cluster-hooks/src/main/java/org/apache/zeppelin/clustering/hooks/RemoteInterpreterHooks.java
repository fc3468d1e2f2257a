// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.Properties;
import net.bytebuddy.asm.Advice;
import org.apache.thrift.TException;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;

/** Advice for {@code RemoteInterpreter}: calls from a server to an interpreter process. */
final class RemoteInterpreterHooks {

  private RemoteInterpreterHooks() {}

  static final class Create {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This RemoteInterpreter interpreter,
        @Advice.FieldValue("sessionId") String sessionId,
        @Advice.FieldValue(value = "properties", declaringType = Interpreter.class)
            Properties properties,
        @Advice.FieldValue(value = "isCreated", readOnly = false) boolean created)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null || created) {
        return false;
      }
      boolean done = cluster.processes().createInterpreter(interpreter, sessionId, properties);
      if (done) {
        created = true;
      }
      return done;
    }
  }

  static final class Interpret {
    @Advice.OnMethodEnter
    static boolean enter(
        @Advice.This RemoteInterpreter interpreter, @Advice.Argument(1) InterpreterContext context)
        throws InterpreterException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.runs().reaches(interpreter, context);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(
        @Advice.Enter boolean reached,
        @Advice.This RemoteInterpreter interpreter,
        @Advice.Return(readOnly = false) InterpreterResult result,
        @Advice.Thrown(readOnly = false) Throwable failure) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        InterpreterResult better = cluster.runs().answered(interpreter, reached, result, failure);
        if (better != null) {
          result = better;
          failure = null;
        }
      }
    }
  }

  /** {@code RemoteInterpreterService.Client}: a run's request to a process, and its answer. */
  static final class Answer {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static RemoteInterpreterResult enter(
        @Advice.This RemoteInterpreterService.Client client,
        @Advice.Argument(0) String sessionId,
        @Advice.Argument(1) String className,
        @Advice.Argument(2) String code,
        @Advice.Argument(3) RemoteInterpreterContext context)
        throws TException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null
          ? null
          : cluster.runs().interpret(client, sessionId, className, code, context);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter RemoteInterpreterResult answer,
        @Advice.Return(readOnly = false) RemoteInterpreterResult result) {
      if (answer != null) {
        result = answer;
      }
    }
  }

  static final class Progress {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(0) InterpreterContext context) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.runs().asksProgress(context);
      }
    }
  }

  static final class Push {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This RemoteInterpreter interpreter,
        @Advice.Argument(0) RemoteInterpreterService.Client client) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.runs().keepsVariables(interpreter, client);
    }
  }

  /** {@code RemoteAngularObject}: an angular variable on the server. */
  static final class Change {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This AngularObject<?> variable,
        @Advice.FieldValue("interpreterGroup") ManagedInterpreterGroup group,
        @Advice.Argument(2) boolean byBrowser) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && byBrowser) {
        cluster.runs().variableChanged(group, variable);
      }
    }
  }

  /** Zeppelin builds the context again for each attempt of a request. */
  static final class Send {
    @Advice.OnMethodExit
    static void exit(@Advice.Return RemoteInterpreterContext context) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.runs().sends(context);
      }
    }
  }
}
