// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.Map;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;

/** Tells whether Zeppelin launches an interpreter process on this machine. */
@TouchesZeppelin("know whether a launcher starts a process on this machine")
final class LauncherPlace {

  private static final String SPARK_ON_YARN = "ZEPPELIN_SPARK_YARN_CLUSTER";
  private static final String SPARK_OPTIONS = "ZEPPELIN_SPARK_CONF";
  private static final String SPARK_ELSEWHERE = "spark.submit.deployMode=cluster";
  private static final String FLINK_APPLICATION = "ZEPPELIN_FLINK_APPLICATION_MODE";

  private LauncherPlace() {}

  /** False for containers, and for Spark and Flink drivers that a cluster manager starts. */
  static boolean isThisHost(ManagedInterpreterGroup group) {
    RemoteInterpreterProcess process = group.getRemoteInterpreterProcess();
    return process == null
        || (process instanceof ExecRemoteInterpreterProcess
            && isThisHost(((ExecRemoteInterpreterProcess) process).getEnv()));
  }

  static boolean isThisHost(Map<String, String> environment) {
    return !Boolean.parseBoolean(environment.get(SPARK_ON_YARN))
        && !environment.getOrDefault(SPARK_OPTIONS, "").contains(SPARK_ELSEWHERE)
        && !environment.containsKey(FLINK_APPLICATION);
  }
}
