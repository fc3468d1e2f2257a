// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import net.bytebuddy.asm.Advice;
import org.apache.commons.exec.CommandLine;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterManagedProcess;
import org.apache.zeppelin.interpreter.thrift.LibraryMetadata;

/** Advice for Zeppelin's launchers of interpreter processes. */
final class LaunchHooks {

  private LaunchHooks() {}

  static final class Scala {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static String enter(
        @Advice.Argument(0) String sparkHome, @Advice.Argument(1) Map<String, String> environment)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.processes().scalaVersion(sparkHome, environment);
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter String known, @Advice.Return(readOnly = false) String version) {
      if (known != null) {
        version = known;
      }
    }
  }

  static final class Script {
    @Advice.OnMethodEnter
    static void enter(@Advice.This ExecRemoteInterpreterProcess process) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.processes().launching(process);
      }
    }
  }

  static final class Command {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.Argument(0) ExecRemoteInterpreterProcess process,
        @Advice.Argument(value = 1, readOnly = false) CommandLine command,
        @Advice.Argument(value = 2, readOnly = false) Map<String, String> environment)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        // A copy, because Zeppelin later reads variables from the map of the process.
        environment = new HashMap<>(environment);
        List<String> words =
            cluster.processes().confine(process, Arrays.asList(command.toStrings()), environment);
        if (words != null) {
          command = new CommandLine(words.get(0));
          command.addArguments(words.subList(1, words.size()).toArray(new String[0]), false);
        }
      }
    }
  }

  static final class Ports {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This RemoteInterpreterManagedProcess process,
        @Advice.Return(readOnly = false) String range) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && process instanceof ExecRemoteInterpreterProcess) {
        range = cluster.processes().portRange((ExecRemoteInterpreterProcess) process, range);
      }
    }
  }

  static final class Name {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This RemoteInterpreterManagedProcess process,
        @Advice.Return(readOnly = false) String name) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && process instanceof ExecRemoteInterpreterProcess) {
        name = cluster.processes().processName((ExecRemoteInterpreterProcess) process, name);
      }
    }
  }

  static final class Chosen {
    @Advice.OnMethodExit
    static void exit(@Advice.Return Object launcher) throws IOException {
      if (ClusterHooks.cluster() != null) {
        LauncherCheck.require(launcher.getClass());
      }
    }
  }

  static final class Archive {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(1) File file) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && file != null && cluster.processes().withholds(file);
    }
  }

  static final class Template {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This Map<?, ?> bindings, @Advice.Return(readOnly = false) String yaml) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        yaml = cluster.processes().podObjects(yaml, bindings);
      }
    }
  }

  static final class Libraries {
    @Advice.OnMethodExit
    static void exit(@Advice.Return(readOnly = false) List<LibraryMetadata> libraries) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && libraries != null) {
        libraries = cluster.processes().libraries(libraries);
      }
    }
  }

  static final class Tags {
    @Advice.OnMethodExit
    static void exit(
        @Advice.Argument(0) Object submission,
        @Advice.FieldValue("properties") Properties properties) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.processes().submitting(submission, properties);
      }
    }
  }
}
