// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.List;

/** Lists the hooks for interpreter processes. They are part of {@link Hooks}. */
final class InterpreterHooks {

  private static final String STRING = "java.lang.String";
  private static final String PROPERTIES = "java.util.Properties";
  private static final String GROUP = "interpreter.ManagedInterpreterGroup";
  private static final String SETTING = "interpreter.InterpreterSetting";
  private static final String INTERPRETER = "interpreter.remote.RemoteInterpreter";

  private InterpreterHooks() {}

  static void addTo(List<Hook> hooks) {
    interpreters(hooks);
    launches(hooks);
    events(hooks);
  }

  private static void interpreters(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("give a group the one process that it has in the cluster")
            .in(GROUP)
            .method("getOrCreateInterpreterProcess", STRING, PROPERTIES)
            .advice("GroupHooks$GetOrCreate"));
    hooks.add(
        Hook.forPurpose("close a session on every server")
            .in(GROUP)
            .method("close", STRING)
            .advice("GroupHooks$CloseSession"));
    hooks.add(
        Hook.forPurpose("stop a process wherever it is")
            .in(GROUP)
            .method("close", new String[0])
            .advice("GroupHooks$Close"));
    hooks.add(
        Hook.forPurpose("stop no idle process that other servers use")
            .whereThere()
            .in("interpreter.lifecycle.IdleInterpreterReclaimer")
            .method("start", new String[0])
            .advice("GroupHooks$Reclaim"));
    hooks.add(
        Hook.forPurpose("stop the processes of a setting wherever they are")
            .in(SETTING)
            .method("close", new String[0])
            .advice("SettingHooks$Close"));
    hooks.add(
        Hook.forPurpose("stop what this server does not use itself")
            .in(SETTING)
            .method("closeInterpreters", "org.apache.zeppelin.interpreter.ExecutionContext")
            .advice("SettingHooks$CloseInterpreters"));
    hooks.add(
        Hook.forPurpose("create an interpreter once for all servers")
            .in(INTERPRETER)
            .method("internal_create", new String[0])
            .advice("RemoteInterpreterHooks$Create"));
    hooks.add(
        Hook.forPurpose("send a paragraph's output to the server that runs it")
            .in(INTERPRETER)
            .method("interpret", STRING, "org.apache.zeppelin.interpreter.InterpreterContext")
            .advice("RemoteInterpreterHooks$Interpret"));
    hooks.add(
        Hook.forPurpose("show the progress of its own job in a clone")
            .in(INTERPRETER)
            .method("getProgress", "org.apache.zeppelin.interpreter.InterpreterContext")
            .advice("RemoteInterpreterHooks$Progress"));
    hooks.add(
        Hook.forPurpose("keep the angular variables of a process that other servers use")
            .in(INTERPRETER)
            .method("pushAngularObjectRegistryToRemote")
            .advice("RemoteInterpreterHooks$Push"));
    hooks.add(
        Hook.forPurpose("tell all servers of a variable of all notes that a browser has changed")
            .in("interpreter.remote.RemoteAngularObject")
            .method("set", "java.lang.Object", "boolean", "boolean")
            .advice("RemoteInterpreterHooks$Change"));
    hooks.add(
        Hook.forPurpose("send a paragraph with its mark and without the ticket of its user")
            .in(INTERPRETER)
            .method("convert", "org.apache.zeppelin.interpreter.InterpreterContext")
            .advice("RemoteInterpreterHooks$Send"));
    hooks.add(
        Hook.forPurpose("count no job as ended while it starts")
            .in("scheduler.Job")
            .method("isTerminated", new String[0])
            .advice("SchedulerHooks$Terminated"));
    hooks.add(
        Hook.forPurpose("not run a paragraph twice when a connection to its process breaks")
            .in("interpreter.thrift.RemoteInterpreterService$Client")
            .method("interpret")
            .advice("RemoteInterpreterHooks$Answer"));
    for (String conf : List.of("ConfInterpreter", "SessionConfInterpreter")) {
      hooks.add(
          Hook.forPurpose("have what a %conf paragraph sets count on every server (" + conf + ")")
              .in("interpreter." + conf)
              .method("interpret", STRING, "org.apache.zeppelin.interpreter.InterpreterContext")
              .advice("ConfHooks$Configure"));
    }
  }

  private static void launches(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("know Spark's Scala version without a JVM")
            .whereThere()
            .in("interpreter.launcher.SparkInterpreterLauncher")
            .methodFrom("detectSparkScalaVersion", STRING)
            .returning(STRING)
            .advice("LaunchHooks$Scala"));
    hooks.add(
        Hook.forPurpose("download no libraries that a process already has")
            .whereThere()
            .in("interpreter.remote.ExecRemoteInterpreterProcess")
            .method("start", STRING)
            .advice("LaunchHooks$Script"));
    hooks.add(
        Hook.forPurpose("give processes that start together different ports")
            .whereThere()
            .in("interpreter.remote.RemoteInterpreterManagedProcess")
            .method("getInterpreterPortRange")
            .advice("LaunchHooks$Ports"));
  }

  private static void events(List<Hook> hooks) {
    String server = "interpreter.RemoteInterpreterEventServer";
    hooks.add(
        Hook.forPurpose("know which process calls the event server")
            .in(server)
            .method("start", new String[0])
            .advice("EventHooks$Started"));
    // This includes new methods of later releases. They are refused until a rule allows them.
    hooks.add(
        Hook.forPurpose("refuse what a process may not tell or ask, and pass on the rest")
            .in(server)
            .methodsThrowing("org.apache.thrift.TException")
            .advice("EventHooks$Call"));
  }
}
