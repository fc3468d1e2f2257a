// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists all methods of Zeppelin that call the module, for all supported releases.
 *
 * <p>To add a hook, add advice to the class for the Zeppelin class, such as {@code SocketHooks}.
 * Then add a method to {@code Cluster} or one of its parts, and an entry here. A hook may have
 * several forms, of which each release has exactly one. Advice may change only the bodies of
 * methods, because some classes are changed after they were loaded. If a hook can skip its body,
 * append the new digests for each release to {@code compared-bodies.txt}.
 */
public final class Hooks {

  private static final String STRING = "java.lang.String";
  private static final String PROPERTIES = "java.util.Properties";
  private static final String GROUP = "interpreter.ManagedInterpreterGroup";
  private static final String SETTING = "interpreter.InterpreterSetting";
  private static final String INTERPRETER = "interpreter.remote.RemoteInterpreter";
  private static final String SUBJECT = "org.apache.zeppelin.user.AuthenticationInfo";
  private static final String CONTEXT = "org.apache.zeppelin.service.ServiceContext";
  private static final String CALLBACK = "org.apache.zeppelin.service.ServiceCallback";
  private static final String LAUNCH_CONTEXT =
      "org.apache.zeppelin.interpreter.launcher.InterpreterLaunchContext";

  /** In a plugin, so the check at the start does not see it. */
  private static final String YARN_PROCESS = "interpreter.launcher.YarnRemoteInterpreterProcess";

  private static final List<Hook> ALL = list();

  private Hooks() {}

  /** Returns the hooks in the order of the generated page. */
  public static List<Hook> all() {
    return ALL;
  }

  /** Returns the full names of all classes that have hooks in some release. */
  public static Set<String> types() {
    return ALL.stream().map(Hook::type).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static List<Hook> list() {
    List<Hook> hooks = new ArrayList<>();
    server(hooks);
    oldMode(hooks);
    recovery(hooks);
    interpreters(hooks);
    launches(hooks);
    events(hooks);
    notes(hooks);
    storages(hooks);
    helium(hooks);
    jobs(hooks);
    search(hooks);
    browsers(hooks);
    browserLocks(hooks);
    personalised(hooks);
    rest(hooks);
    permissions(hooks);
    listings(hooks);
    credentials(hooks);
    logins(hooks);
    cron(hooks);
    settings(hooks);
    return List.copyOf(hooks);
  }

  private static void server(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("begin the cluster when the server begins")
            .in("server.ZeppelinServer")
            .method("main", "java.lang.String[]")
            .advice("ServerHooks$Main"));
    hooks.add(
        Hook.forPurpose("become a member when the server is complete")
            .in("notebook.Notebook")
            .method("recoveryIfNecessary", new String[0])
            .advice("NotebookHooks$Ready"));
    hooks.add(
        Hook.forPurpose("serve /api/cluster behind Zeppelin's login")
            .in("server.ZeppelinServer")
            .extending("org.glassfish.jersey.server.ResourceConfig")
            .method(Hook.CONSTRUCTOR)
            .advice("ServerHooks$Rest"));
    hooks.add(
        Hook.forPurpose("serve /api/cluster behind Zeppelin's login")
            .in("server.RestApiApplication")
            .method("getClasses", new String[0])
            .advice("ServerHooks$RestClasses"));
    hooks.add(
        Hook.forPurpose("stop what this server manages when it stops")
            .in("interpreter.InterpreterSettingManager")
            .method("close", new String[0])
            .advice("SettingHooks$CloseAll"));
  }

  private static void oldMode(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("keep the old mode asleep in the server")
            .whereThere()
            .in("conf.ZeppelinConfiguration")
            .method("isClusterMode", new String[0])
            .advice("ConfigurationHooks$ClusterMode"));
    hooks.add(
        Hook.forPurpose("keep the old mode asleep in processes: what they are told")
            .in("conf.ZeppelinConfiguration")
            .method("getCompleteConfiguration", new String[0])
            .advice("ConfigurationHooks$ForProcesses"));
    hooks.add(
        Hook.forPurpose("keep the old mode asleep in processes: their environment")
            .in("interpreter.launcher.StandardInterpreterLauncher")
            .method("buildEnvFromProperties", LAUNCH_CONTEXT)
            .advice("ConfigurationHooks$Environment"));
  }

  private static void recovery(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("go on with what ran in a note whose owner was lost")
            .in("conf.ZeppelinConfiguration")
            .method("isRecoveryEnabled", new String[0])
            .advice("ConfigurationHooks$RecoveryEnabled"));
    hooks.add(
        Hook.forPurpose("know from the metadata alone which processes are alive")
            .in("conf.ZeppelinConfiguration")
            .method("getRecoveryStorageClass", new String[0])
            .advice("ConfigurationHooks$RecoveryStorage"));
  }

  private static void settings(List<Hook> hooks) {
    String manager = "interpreter.InterpreterSettingManager";
    hooks.add(
        Hook.forPurpose("create an interpreter setting on every server")
            .in(manager)
            .method("createNewSetting")
            .advice("SettingHooks$Change"));
    for (String change :
        List.of("setPropertyAndRestart", "remove", "addRepository", "removeRepository")) {
      hooks.add(
          Hook.forPurpose("change interpreter settings on every server (" + change + ")")
              .in(manager)
              .method(change)
              .returning("void")
              .advice("SettingHooks$Change"));
    }
    hooks.add(
        Hook.forPurpose("take over settings of what was just installed")
            .in(manager)
            .method("refreshInterpreterTemplates", new String[0])
            .advice("SettingHooks$Installed"));
  }

  private static void browsers(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("have a browser's message handled by the owner of its note")
            .in("socket.NotebookServer")
            .method("onMessage", "org.apache.zeppelin.socket.NotebookSocket", STRING)
            .advice("SocketHooks$Message"));
    hooks.add(
        Hook.forPurpose("log the answer to a browser's message, and keep secrets out of it")
            .in("socket.NotebookServer")
            .method("serializeMessage", "org.apache.zeppelin.common.Message")
            .advice("SocketHooks$Answer"));
    hooks.add(
        Hook.forPurpose("send a large note to its pages with few copies")
            .in("socket.ConnectionManager")
            .method("serializeMessage", "org.apache.zeppelin.common.Message")
            .advice("SocketHooks$Broadcast"));
    hooks.add(
        Hook.forPurpose("send a message once to the pages that it concerns, on all servers")
            .in("socket.ConnectionManager")
            .method("broadcast", STRING, "org.apache.zeppelin.common.Message")
            .advice("SocketHooks$ToPages"));
    hooks.add(
        Hook.forPurpose("send a page's change once to the other pages that it concerns")
            .in("socket.ConnectionManager")
            .method("broadcastExcept")
            .advice("SocketHooks$ToPages"));
    hooks.add(
        Hook.forPurpose("answer from the records of jobs, and with few copies of a large note")
            .in("server.JsonResponse")
            .method("toString")
            .advice("NotebookHooks$RestAnswer"));
    hooks.add(
        Hook.forPurpose("adapt messages to the script of a page")
            .in("socket.NotebookSocket")
            .method("send", STRING)
            .advice("SocketHooks$Held"));
    hooks.add(
        Hook.forPurpose("show no paragraph of a note that this server has lost")
            .in("socket.NotebookServer")
            .method("broadcastParagraph")
            .advice("SocketHooks$Changed"));
    hooks.add(
        Hook.forPurpose("list the connected browsers while browsers connect and disconnect")
            .in("socket.ConnectionManager")
            .method(Hook.CONSTRUCTOR)
            .advice("SocketHooks$Tables"));
    hooks.add(
        Hook.forPurpose("keep browsers subscribed to notes that were not removed")
            .in("socket.ConnectionManager")
            .method("removeNoteConnection", STRING)
            .advice("SocketHooks$Removed"));
    hooks.add(
        Hook.forPurpose("know that a browser is gone")
            .in("socket.ConnectionManager")
            .method("removeConnection", "org.apache.zeppelin.socket.NotebookSocket")
            .advice("SocketHooks$Disconnected"));
  }

  private static void personalised(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("keep a user's form values out of a shared paragraph")
            .in("notebook.Note")
            .method("getParagraph", STRING)
            .advice("NotebookHooks$Found"));
    hooks.add(
        Hook.forPurpose("bind a page's variable in the process of its user")
            .in("socket.NotebookServer")
            .method("findInterpreterGroupForParagraph")
            .advice("SocketHooks$Bound"));
    hooks.add(
        Hook.forPurpose("send the progress of a personal job only to its user")
            .in("socket.NotebookServer")
            .method("onProgressUpdate")
            .advice("SocketHooks$Progress"));
  }

  private static void browserLocks(List<Hook> hooks) {
    // To send a message to the browsers of a note, Zeppelin 0.10 takes the lock of all notes and
    // then the lock of each connection. If a connection breaks during a send, it takes the locks in
    // the opposite order, which can cause a deadlock.
    hooks.add(
        Hook.forPurpose("forget a broken connection without its lock")
            .whereThere()
            .in("socket.NotebookSocket")
            .method("onWebSocketClose", "int", STRING)
            .advice("SocketHooks$Broken"));
  }

  private static void logins(List<Hook> hooks) {
    String type = "ticket.TicketContainer";
    String roles = "java.util.Set";
    hooks.add(
        Hook.forPurpose("know a ticket of another server")
            .in(type)
            .method("getTicketEntry", STRING)
            .advice("TicketHooks$Find"));
    hooks.add(
        Hook.forPurpose("give a user one ticket for all servers")
            .in(type)
            .method("getTicketEntry", STRING, roles)
            .advice("TicketHooks$Obtain"));
    hooks.add(
        Hook.forPurpose("give a user one ticket for all servers: its text")
            .in(type)
            .method("getTicket", STRING, roles)
            .advice("TicketHooks$ObtainText"));
    hooks.add(
        Hook.forPurpose("take a ticket back on all servers")
            .in(type)
            .method("removeTicket", STRING)
            .advice("TicketHooks$Remove"));
    hooks.add(
        Hook.forPurpose("know the roles of who logged in on another server")
            .in("notebook.AuthorizationService")
            .method("getRoles", STRING)
            .advice("TicketHooks$Roles"));
  }

  private static void rest(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("have REST ready before the first call comes from another server")
            .in("server.ZeppelinServer")
            .methodFrom("setupRestApiContextHandler", "org.eclipse.jetty.webapp.WebAppContext")
            .advice("ServerHooks$RestEagerly"));
    hooks.add(
        Hook.forPurpose("compress the files and the messages of the web interfaces")
            .in("server.ZeppelinServer")
            .methodFrom("setupRestApiContextHandler", "org.eclipse.jetty.webapp.WebAppContext")
            .advice("ServerHooks$Compression"));
    for (String kind : List.of("Shiro", "No")) {
      String service = "service." + kind + "AuthenticationService";
      String purpose = "know who makes a REST call that another server passes on (" + kind + ")";
      hooks.add(
          Hook.forPurpose(purpose + ": name")
              .in(service)
              .method("getPrincipal", new String[0])
              .advice("AuthenticationHooks$Principal"));
      hooks.add(
          Hook.forPurpose(purpose + ": roles")
              .in(service)
              .method("getAssociatedRoles", new String[0])
              .advice("AuthenticationHooks$Roles"));
      hooks.add(
          Hook.forPurpose(purpose + ": logged in")
              .in(service)
              .method("isAuthenticated", new String[0])
              .advice("AuthenticationHooks$Authenticated"));
    }
  }

  private static void cron(List<Hook> hooks) {
    String context = "org.quartz.JobExecutionContext";
    hooks.add(
        Hook.forPurpose("follow schedules that are changed on other servers")
            .in("notebook.scheduler.QuartzSchedulerService")
            .method(Hook.CONSTRUCTOR)
            .advice("CronHooks$Started"));
    hooks.add(
        Hook.forPurpose("tell the other servers of a changed schedule")
            .in("notebook.scheduler.QuartzSchedulerService")
            .method("refreshCron", STRING)
            .advice("CronHooks$Refreshed"));
    hooks.add(
        Hook.forPurpose("run a schedule as the user who has set it")
            .in("notebook.Note")
            .method("setConfig", "java.util.Map")
            .advice("CronHooks$Configured"));
    hooks.add(
        Hook.forPurpose("run a scheduled note once in the cluster")
            .in("notebook.scheduler.CronJob")
            .method("execute", context)
            .advice("CronHooks$Fires"));
    hooks.add(
        Hook.forPurpose("leave it to its owner whether a scheduled note may run")
            .whereThere()
            .in("notebook.scheduler.ZeppelinCronJobTriggerListerner")
            .method("vetoJobExecution", "org.quartz.Trigger", context)
            .advice("CronHooks$Veto"));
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
            .methodFrom("detectSparkScalaVersion", STRING, "java.util.Map")
            .returning(STRING)
            .advice("LaunchHooks$Scala"));
    hooks.add(
        Hook.forPurpose("download no libraries that a process already has")
            .whereThere()
            .in("interpreter.remote.ExecRemoteInterpreterProcess")
            .method("start", STRING)
            .advice("LaunchHooks$Script"));
    hooks.add(
        Hook.forPurpose("confine a process")
            .in("interpreter.remote.ExecRemoteInterpreterProcess$InterpreterProcessLauncher")
            .method(
                Hook.CONSTRUCTOR,
                "org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess",
                "org.apache.commons.exec.CommandLine",
                "java.util.Map")
            .advice("LaunchHooks$Command"));
    hooks.add(
        Hook.forPurpose("give processes that start together different ports")
            .whereThere()
            .in("interpreter.remote.RemoteInterpreterManagedProcess")
            .method("getInterpreterPortRange")
            .advice("LaunchHooks$Ports"));
    hooks.add(
        Hook.forPurpose("let only the process of the present launch register")
            .in("interpreter.remote.RemoteInterpreterManagedProcess")
            .method("getInterpreterGroupId", new String[0])
            .advice("LaunchHooks$Name"));
    hooks.add(
        Hook.forPurpose("refuse a launcher whose plugin lacks a hook")
            .in(SETTING)
            .method("createLauncher", PROPERTIES)
            .advice("LaunchHooks$Chosen"));
    hooks.add(
        Hook.forPurpose("upload no secrets of the server to YARN")
            .neededByLauncher("Yarn")
            .in(YARN_PROCESS)
            .methodFrom("addFileToZipStream", "java.util.zip.ZipOutputStream", "java.io.File")
            .advice("LaunchHooks$Archive"));
    hooks.add(
        Hook.forPurpose("mark an application before it is submitted to YARN")
            .neededByLauncher("Yarn")
            .in(YARN_PROCESS)
            .method(
                "createApplicationSubmissionContext",
                "org.apache.hadoop.yarn.api.records.ApplicationSubmissionContext")
            .advice("LaunchHooks$Tags"));
    hooks.add(
        Hook.forPurpose("mark a pod before it is created")
            .neededByLauncher("K8s")
            .in("interpreter.launcher.K8sSpecTemplate")
            .method("render", "java.io.File")
            .advice("LaunchHooks$Template"));
    hooks.add(
        Hook.forPurpose("let a pod download the small jar")
            .whereThere()
            .in("interpreter.RemoteInterpreterEventServer")
            .method("getAllLibraryMetadatas", STRING)
            .advice("LaunchHooks$Libraries"));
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

  private static void notes(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("save a job before it begins")
            .in("service.NotebookService")
            .method("runParagraph")
            .advice("NotebookHooks$Request"));

    hooks.add(
        Hook.forPurpose("show the status of its own job in the personalised copy of a paragraph")
            .in("notebook.Paragraph")
            .method("setStatusToUserParagraph")
            .advice("NotebookHooks$UserStatus"));
    hooks.add(
        Hook.forPurpose("keep the result of a quick job in personalised mode")
            .in("notebook.Note")
            .method("clearPersonalizedParagraphOutput", STRING, STRING)
            .advice("NotebookHooks$ClearCopy"));
    hooks.add(
        Hook.forPurpose("know what ran and waited in a note whose owner was lost")
            .in("notebook.Note")
            .method("postProcessParagraphs", new String[0])
            .advice("NotebookHooks$Read"));
    hooks.add(
        Hook.forPurpose("execute each change of a page once")
            .in("notebook.Note")
            .method("toJson", new String[0])
            .advice("NotebookHooks$Serialize"));
    hooks.add(
        Hook.forPurpose("give a clone no receipts of pages")
            .in("notebook.Note")
            .method("setInfo", "java.util.Map")
            .advice("NotebookHooks$CloneInfo"));
    hooks.add(
        Hook.forPurpose("keep the output of a running paragraph within the limit of its note")
            .in("notebook.Paragraph")
            .method("checkpointOutput")
            .advice("NotebookHooks$Checkpoint"));
    hooks.add(
        Hook.forPurpose("keep the text of a paragraph when a REST call sets only its title")
            .in("notebook.Paragraph")
            .method("setText", STRING)
            .advice("NotebookHooks$Text"));
    hooks.add(
        Hook.forPurpose("load a note whatever its paragraphs contain")
            .in("notebook.Paragraph")
            .method("parseText", new String[0])
            .advice("NotebookHooks$Header"));
    for (String parser : List.of("notebook.Note", "notebook.GsonNoteParser")) {
      hooks.add(
          Hook.forPurpose("keep the personalised paragraphs of a note for its next owner")
              .in(parser)
              .method("fromJson", STRING, STRING)
              .advice("NotebookHooks$Parse"));
    }
    hooks.add(
        Hook.forPurpose("complete code without changing its paragraph")
            .in("notebook.Note")
            .method("completion", STRING, STRING, "int", SUBJECT)
            .advice("NotebookHooks$Complete"));
    hooks.add(
        Hook.forPurpose("start the process of a completion with the files of its note")
            .in("notebook.Paragraph")
            .method("completion", STRING, "int")
            .advice("NotebookHooks$CompleteInProcess"));
    hooks.add(
        Hook.forPurpose("queue the jobs of a note in their order")
            .in("notebook.Paragraph")
            .method("execute", STRING, "boolean")
            .advice("NotebookHooks$Submit"));
    hooks.add(
        Hook.forPurpose("run a job with the angular variables of its start")
            .in("notebook.Paragraph")
            .method("extractVariablesFromAngularRegistry")
            .advice("NotebookHooks$Variables"));
    hooks.add(
        Hook.forPurpose("cancel the jobs of a paragraph, and the run that waits for them")
            .in("notebook.Paragraph")
            .method("jobAbort", new String[0])
            .advice("NotebookHooks$Abort"));
    hooks.add(
        Hook.forPurpose("run a whole note as state of the cluster (REST)")
            .in("notebook.Note")
            .method("runAll", SUBJECT, "boolean", "boolean", "java.util.Map")
            .advice("NotebookHooks$RunAll"));

    hooks.add(
        Hook.forPurpose("answer from the records of jobs (status)")
            .in("rest.message.ParagraphJobStatus")
            .method(Hook.CONSTRUCTOR)
            .advice("NotebookHooks$JobStatus"));
    hooks.add(
        Hook.forPurpose(
                "show the run, the forms and the default interpreter of a personalised note")
            .in("notebook.Note")
            .method("getUserNote", STRING)
            .advice("NotebookHooks$UserNote"));
    hooks.add(
        Hook.forPurpose("run a whole note as state of the cluster (browser)")
            .in("service.NotebookService")
            .method("runAllParagraphs", STRING, "java.util.List", CONTEXT, CALLBACK)
            .advice("NotebookHooks$RunPage"));
    hooks.add(
        Hook.forPurpose("start the run of a page before its receipt")
            .in("socket.NotebookServer")
            .method("runAllParagraphs")
            .advice("NotebookHooks$StartPage"));
    hooks.add(
        Hook.forPurpose("save what z.run and z.runNote start before they return")
            .in("socket.NotebookServer")
            .method("runParagraphs", STRING, "java.util.List", "java.util.List", STRING)
            .advice("NotebookHooks$RunCalled"));
    hooks.add(
        Hook.forPurpose("find a note that another server has just added")
            .in("notebook.NoteManager")
            .methodFrom("getNote", STRING)
            .advice("TreeHooks$Find"));
    hooks.add(
        Hook.forPurpose("find a note that another server has just added")
            .in("notebook.NoteManager")
            .methodFrom("processNote", STRING, "boolean")
            .advice("TreeHooks$Find"));
    for (String read : List.of("getNote", "processNote")) {
      hooks.add(
          Hook.forPurpose("do not replace a note in memory while something uses it")
              .in("notebook.NoteManager")
              .methodFrom(read, STRING, "boolean")
              .advice("NotebookHooks$ReadAgain"));
    }
    hooks.add(
        Hook.forPurpose("know a note that another server has just added")
            .whereThere()
            .in("notebook.Notebook")
            .method("containsNoteById", STRING)
            .advice("TreeHooks$Find"));
    for (String change : List.of("AddNote", "MoveNote", "RemoveNote", "RemoveFolder")) {
      String method = Character.toLowerCase(change.charAt(0)) + change.substring(1);
      hooks.add(
          Hook.forPurpose("commit a change of the tree of notes (" + method + ")")
              .in("notebook.NoteManager")
              .method(method)
              .advice("TreeHooks$" + change));
    }
    hooks.add(
        Hook.forPurpose("commit the new name of a note")
            .in("notebook.Note")
            .method("setName", STRING)
            .advice("TreeHooks$Rename"));
    hooks.add(
        Hook.forPurpose("restore all notes in one change")
            .in("notebook.Notebook")
            .method("restoreAll", SUBJECT)
            .advice("TreeHooks$RestoreAll"));
    for (String filter : List.of("Function", "Predicate")) {
      hooks.add(
          Hook.forPurpose("list paths and permissions of one moment")
              .in("notebook.Notebook")
              .method("getNotesInfo", "java.util.function." + filter)
              .advice("TreeHooks$ListNotes"));
    }
    hooks.add(
        Hook.forPurpose("keep the notes of a folder when another one gets its path")
            .in("notebook.Notebook")
            .method("moveFolder", STRING, STRING, SUBJECT)
            .advice("TreeHooks$MoveFolder"));
    hooks.add(
        Hook.forPurpose("remove a folder before its notes are marked as removed")
            .whereThere()
            .in("notebook.NoteManager")
            .method("getNoteInfoRecursively", STRING)
            .advice("TreeHooks$Doomed"));
    hooks.add(
        Hook.forPurpose("save a note at its present path")
            .in("notebook.NoteManager")
            .method("saveNote", "org.apache.zeppelin.notebook.Note", SUBJECT)
            .advice("TreeHooks$SaveNote"));
    hooks.add(
        Hook.forPurpose("restart no interpreter for all users when a note is removed")
            .in("interpreter.InterpreterSettingManager")
            .method("onNoteRemove", "org.apache.zeppelin.notebook.Note", SUBJECT)
            .advice("SettingHooks$NoteRemoved"));
    hooks.add(
        Hook.forPurpose("list notes while another thread adds some")
            .whereThere()
            .in("notebook.NoteManager")
            .method("init", new String[0])
            .advice("NotebookHooks$Listed"));
    hooks.add(
        Hook.forPurpose("list a folder while another thread adds to it")
            .in("notebook.NoteManager$Folder")
            .method(Hook.CONSTRUCTOR)
            .advice("NotebookHooks$InFolder"));

    hooks.add(
        Hook.forPurpose("let nobody but its owner write a note")
            .in("notebook.repo.NotebookRepoSync")
            .methodFrom("save", "org.apache.zeppelin.notebook.Note")
            .returning("void")
            .advice("NotebookHooks$Save"));
    hooks.add(
        Hook.forPurpose("keep a note in memory that this server owns")
            .in("notebook.Note")
            .method("unLoad", new String[0])
            .advice("NotebookHooks$Unload"));
    hooks.add(
        Hook.forPurpose("keep a note in memory that this server owns")
            .in("notebook.NoteManager$NoteCache$LRUCache")
            .method("removeEldestEntry", "java.util.Map$Entry")
            .advice("StorageHooks$Evict"));
    hooks.add(
        Hook.forPurpose("leave the file of a removed note to its owner")
            .in("notebook.repo.NotebookRepoSync")
            .method("remove", STRING, STRING, SUBJECT)
            .advice("TreeHooks$RemoveFile"));
  }

  private static void jobs(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("cancel a run between two paragraphs (browser)")
            .whereThere()
            .in("service.NotebookService")
            .methodFrom("cancelAllParagraphs", STRING)
            .advice("NotebookHooks$CancelAll"));
    hooks.add(
        Hook.forPurpose("show the jobs of all servers")
            .in("service.JobManagerService")
            .method("getNoteJobInfoByUnixTime", "long", CONTEXT, CALLBACK)
            .advice("JobHooks$Jobs"));
  }

  private static void search(List<Hook> hooks) {
    for (String index : List.of("search.LuceneSearch", "search.EmbeddingSearch")) {
      boolean semantic = index.endsWith("EmbeddingSearch");
      String which = semantic ? " (semantic search)" : "";
      Hook.Builder made = Hook.forPurpose("know the search index of this server" + which);
      Hook.Builder query = Hook.forPurpose("search the notes of all servers" + which);
      if (semantic) {
        made.whereThere();
        query.whereThere();
      }
      hooks.add(
          made.in(index)
              .methodFrom(Hook.CONSTRUCTOR, "org.apache.zeppelin.conf.ZeppelinConfiguration")
              .advice("SearchHooks$Made"));
      hooks.add(query.in(index).methodFrom("query", STRING).advice("SearchHooks$Query"));
    }
    hooks.add(
        Hook.forPurpose("commit several changes of the search index together")
            .in("search.LuceneSearch")
            .method("updateDoc", STRING, STRING, "org.apache.zeppelin.notebook.Paragraph")
            .advice("SearchHooks$Update"));
    for (String event : List.of("Create", "Remove")) {
      hooks.add(
          Hook.forPurpose("commit the search index not for each note (" + event + ")")
              .in("search.SearchService")
              .method("handleNote" + event + "Event")
              .advice("SearchHooks$NoteEvent"));
    }
  }

  private static void storages(List<Hook> hooks) {
    String both = "notebook.repo.NotebookRepoSync";
    hooks.add(
        Hook.forPurpose("make the Git repository of notes once")
            .in("notebook.repo.VFSNotebookRepo")
            .method("setNotebookDirectory", STRING)
            .advice("StorageHooks$Folder"));
    hooks.add(
        Hook.forPurpose("keep a copy of the configuration, and share its directory")
            .in("storage.ConfigStorage")
            .method("createConfigStorage")
            .advice("StorageHooks$Configuration"));
    hooks.add(
        Hook.forPurpose("keep notes on the disks of the servers")
            .in(both)
            .methodFrom("init", "org.apache.zeppelin.conf.ZeppelinConfiguration")
            .advice("StorageHooks$Opened"));
    hooks.add(
        Hook.forPurpose("find all files with the id of a note")
            .in("notebook.NoteInfo")
            .method(Hook.CONSTRUCTOR, STRING, STRING)
            .advice("StorageHooks$Listed"));
    hooks.add(
        Hook.forPurpose("close the file of a note after reading")
            .in("notebook.repo.VFSNotebookRepo")
            .method("get", STRING, STRING, SUBJECT)
            .advice("StorageHooks$Read"));
    for (String method : List.of("get", "revisionHistory", "setNoteRevision", "checkpoint")) {
      hooks.add(
          Hook.forPurpose("read no note again that cannot be loaded (" + method + ")")
              .in(both)
              .methodFrom(method, STRING, STRING)
              .advice("StorageHooks$Loadable"));
    }
    hooks.add(
        Hook.forPurpose("give a note the id under which it is stored")
            .in(both)
            .method("get", STRING, STRING, SUBJECT)
            .advice("StorageHooks$Identity"));

    hooks.add(
        Hook.forPurpose("copy no notes between two storages")
            .in(both)
            .method("sync", "int", "int", SUBJECT)
            .advice("StorageHooks$Sync"));
  }

  private static void helium(List<Hook> hooks) {
    hooks.add(
        Hook.forPurpose("know the Helium packages of this server")
            .whereThere()
            .in("helium.Helium")
            .method(Hook.CONSTRUCTOR)
            .advice("HeliumHooks$Made"));
    hooks.add(
        Hook.forPurpose("keep an outside edit of helium.json")
            .whereThere()
            .in("helium.Helium")
            .method("saveConfig", new String[0])
            .advice("HeliumHooks$Write"));
    hooks.add(
        Hook.forPurpose("change Helium packages on every server")
            .whereThere()
            .in("helium.Helium")
            .method("saveConfig", new String[0])
            .advice("HeliumHooks$Saved"));
  }

  private static void permissions(List<Hook> hooks) {
    String service = "notebook.AuthorizationService";
    String names = "java.util.Set";
    hooks.add(
        Hook.forPurpose("take over the permissions that a Zeppelin without cluster has left")
            .in(service)
            .method(Hook.CONSTRUCTOR)
            .advice("PermissionHooks$Loaded"));
    hooks.add(
        Hook.forPurpose("let nobody own all notes while the servers name different owners")
            .in("conf.ZeppelinConfiguration")
            .method("getString", "org.apache.zeppelin.conf.ZeppelinConfiguration$ConfVars")
            .advice("ConfigurationHooks$OwnerRole"));
    for (String kind : List.of("Owners", "Readers", "Writers", "Runners")) {
      hooks.add(
          Hook.forPurpose("decide by what is committed (" + kind + ")")
              .in(service)
              .method("get" + kind, STRING)
              .advice("PermissionHooks$Get"));
      hooks.add(
          Hook.forPurpose("commit a change of permissions (" + kind + ")")
              .in(service)
              .method("set" + kind, STRING, names, "boolean")
              .advice("PermissionHooks$Change"));
    }
    for (String question :
        List.of("isOwner", "hasReadPermission", "hasWritePermission", "hasRunPermission")) {
      hooks.add(
          Hook.forPurpose("deny what cannot be known where nobody logs in (" + question + ")")
              .in(service)
              .method(question, names, STRING)
              .advice("PermissionHooks$Allow"));
    }
    for (String method : List.of("createNoteAuth", "cloneNoteMeta")) {
      Hook.Builder hook =
          Hook.forPurpose("commit a note's first permissions before others see it: " + method);
      hooks.add(
          (method.equals("cloneNoteMeta") ? hook.whereThere() : hook)
              .in(service)
              .method(method)
              .advice("PermissionHooks$Create"));
    }
    hooks.add(
        Hook.forPurpose("commit that nobody is named any more")
            .in(service)
            .method("clearPermission", STRING, "boolean")
            .advice("PermissionHooks$Clear"));
    hooks.add(
        Hook.forPurpose("forget the permissions of a note that is gone")
            .in(service)
            .method("removeNoteAuth", STRING)
            .advice("PermissionHooks$Remove"));

    hooks.add(
        Hook.forPurpose("commit what a user changes at once, before he is told")
            .in(service)
            .method("saveNoteAuth")
            .advice("PermissionHooks$Save"));
    hooks.add(
        Hook.forPurpose("let what a user changes at once be one change")
            .in("rest.NotebookRestApi")
            .method("putNotePermissions", STRING, STRING)
            .advice("PermissionHooks$Together"));
  }

  private static void listings(List<Hook> hooks) {
    String notebook = "service.NotebookService";
    for (String method : List.of("listNotesInfo", "removeFolder", "renameFolder")) {
      hooks.add(
          Hook.forPurpose("list notes by what is committed by then (" + method + ")")
              .in(notebook)
              .method(method)
              .advice("PermissionHooks$Listing"));
    }
    hooks.add(
        Hook.forPurpose("list notes by what is committed by then (search)")
            .in("rest.NotebookRestApi")
            .method("search", STRING)
            .advice("PermissionHooks$Listing"));
    hooks.add(
        Hook.forPurpose("list notes by what is committed by then (jobs)")
            .in("service.JobManagerService")
            .method("getNoteJobInfoByUnixTime")
            .advice("PermissionHooks$Jobs"));
    hooks.add(
        Hook.forPurpose("show notes by what is committed by then")
            .in("socket.NotebookServer")
            .method("broadcastNoteListUpdate", new String[0])
            .advice("PermissionHooks$Show"));
    hooks.add(
        Hook.forPurpose("take over notes that somebody put into the storage")
            .in("notebook.Notebook")
            .method("reloadAllNotes")
            .advice("PermissionHooks$Reloaded"));
    hooks.add(
        Hook.forPurpose("keep the notes that are open when a user reloads the list")
            .in("notebook.NoteManager")
            .method("reloadNotes", new String[0])
            .advice("PermissionHooks$Reload"));
  }

  private static void credentials(List<Hook> hooks) {
    String credentials = "user.Credentials";
    hooks.add(
        Hook.forPurpose("take over the credentials that a Zeppelin without cluster has left")
            .in(credentials)
            .methodFrom(Hook.CONSTRUCTOR, "org.apache.zeppelin.conf.ZeppelinConfiguration")
            .advice("CredentialHooks$Loaded"));
    hooks.add(
        Hook.forPurpose("use the credentials that are committed")
            .in(credentials)
            .method("getUserCredentials", STRING)
            .advice("CredentialHooks$Get"));
    hooks.add(
        Hook.forPurpose("commit a change of credentials")
            .in(credentials)
            .method("putUserCredentials", STRING, "org.apache.zeppelin.user.UserCredentials")
            .advice("CredentialHooks$Put"));
    hooks.add(
        Hook.forPurpose("commit that a user has no credentials any more")
            .in(credentials)
            .method("removeUserCredentials", STRING)
            .advice("CredentialHooks$RemoveAll"));
    hooks.add(
        Hook.forPurpose("commit that a user has no credentials for a data source any more")
            .in(credentials)
            .method("removeCredentialEntity", STRING, STRING)
            .advice("CredentialHooks$Remove"));
  }
}
