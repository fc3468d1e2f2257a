// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.AwayFromHomeException;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.LateApplications;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterInfo;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Finds or starts the process of an interpreter group, on any server of the cluster. Zeppelin calls
 * this class whenever it needs a process.
 */
@TouchesZeppelin("find the process of a group and use it")
public final class InterpreterProcessProvider {

  private final InterpreterCluster cluster;
  private final ZeppelinGroups groups;
  private final AttachedProcesses inPlace;
  private final CurrentParagraph paragraph;
  private final ConfParagraphs conf;
  private final AngularVariables variables;
  private final LiveOutput output;
  private final ProcessLinks links;
  private final SilentProcesses silence;
  private final Neighbours neighbours;
  private final ThreadLocal<LateApplications.Wait> waits = new ThreadLocal<>();

  /** Finds the groups that the paragraphs of a note use, with their scopes. */
  @FunctionalInterface
  public interface Neighbours {
    Map<String, String> of(Note note, String user, ManagedInterpreterGroup group);
  }

  public InterpreterProcessProvider(
      InterpreterCluster cluster,
      ZeppelinGroups groups,
      AttachedProcesses inPlace,
      CurrentParagraph paragraph,
      ConfParagraphs conf,
      AngularVariables variables,
      LiveOutput output,
      ProcessLinks links,
      SilentProcesses silence,
      Neighbours neighbours) {
    this.cluster = cluster;
    this.groups = groups;
    this.inPlace = inPlace;
    this.paragraph = paragraph;
    this.conf = conf;
    this.variables = variables;
    this.output = output;
    this.links = links;
    this.silence = silence;
    this.neighbours = neighbours;
  }

  /**
   * Returns the group's process and starts it if there is none.
   *
   * @return null when the calling thread already starts the process on this server for the cluster;
   *     Zeppelin then creates the process itself
   */
  public RemoteInterpreterProcess getOrCreateInterpreterProcess(
      ManagedInterpreterGroup group, String userName, Properties properties) throws IOException {
    return getOrCreateClusterIntpProcess(group, userName, properties, !groups.creatingHere());
  }

  /**
   * @param createClusterIntpProcess false while the calling thread starts a process on this server
   *     for the cluster
   */
  RemoteInterpreterProcess getOrCreateClusterIntpProcess(
      ManagedInterpreterGroup group,
      String userName,
      Properties properties,
      boolean createClusterIntpProcess)
      throws IOException {
    if (!createClusterIntpProcess) {
      return null;
    }
    Optional<AttachedProcesses.Place> place = inPlace.get(group.getId());
    boolean inUse =
        place.isPresent()
            && place.get().zeppelins() == group.getRemoteInterpreterProcess()
            && !place.get().hasEnded();
    if (inUse && cluster.processes().isManaged(place.get().process())) {
      PropertyDiffs.apply(place.get().process().properties(), properties);
      return place.get().zeppelins();
    }
    CurrentParagraph.Notice notice = paragraph.notice();
    boolean ran = cluster.processes().running(group.getId()).isPresent();
    AtomicLong firstInWarm = new AtomicLong(-1);
    try {
      if (!inUse) {
        PropertyDiffs.apply(conf.stored(group), properties);
      }
      RunningProcess process =
          paragraph.recovering() || variables.attaching()
              ? existing(group.getId())
              : cluster.findToUse(
                  request(group, userName, properties),
                  notice::show,
                  paragraph::hasStopped,
                  first -> firstInWarm.set(first.getEpoch()));
      notice.remove();
      // Zeppelin's launchers also add properties to the object of their caller.
      PropertyDiffs.apply(process.properties(), properties);
      if (firstInWarm.get() == process.epoch()) {
        variables.firstInWarm(group, process.epoch());
      } else if (!ran && startedFor(paragraph.noteId(), process)) {
        variables.started(group.getId(), process.epoch());
      }
      if (inUse && place.get().process().epoch() == process.epoch()) {
        inPlace.move(process);
        return place.get().zeppelins();
      }
      AttachedProcesses.Place present =
          inPlace.put(
              new AttachedProcesses.Place(process, links.to(group, process, properties, silence)));
      // Read the URL after put(): the watch of the process reports only later changes to the group.
      cluster.processes().webUrlOf(present.process()).ifPresent(group::setWebUrl);
      return present.zeppelins();
    } catch (AwayFromHomeException e) {
      notice.remove();
      paragraph.home().ifPresent(wait -> wait.miss(e));
      throw e;
    } catch (MetadataException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * True when the process was started for this note. Only this server runs the note, so no other
   * server has used the process.
   */
  private boolean startedFor(String noteId, RunningProcess process) {
    return !noteId.isEmpty()
        && cluster
            .processes()
            .running(process.interpreterGroupId())
            .filter(entry -> entry.getNoteId().equals(noteId))
            .isPresent();
  }

  /**
   * Returns the running process. A run that is being continued exists only in a running process, so
   * none is started.
   */
  private RunningProcess existing(String interpreterGroupId) throws IOException {
    Optional<RunningProcess> process = cluster.findExisting(interpreterGroupId);
    if (process.isEmpty()) {
      throw new IOException(
          "The run was lost with its interpreter process: "
              + cluster.losses().last(interpreterGroupId).orElse("the process has ended")
              + ". Run the paragraph again.");
    }
    return process.get();
  }

  private GroupRequest request(
      ManagedInterpreterGroup group, String userName, Properties properties) throws IOException {
    InterpreterSetting setting = group.getInterpreterSetting();
    String user = userName == null ? "" : userName;
    String runner =
        paragraph
            .needingProcess()
            .map(Paragraph::getAuthenticationInfo)
            .map(AuthenticationInfo::getUser)
            // A process of one user is never started for another one.
            .filter(any -> !setting.getOption().perUserIsolated())
            .orElse(user);
    Optional<Note> note = paragraph.needingProcess().map(Paragraph::getNote);
    String noteId = note.map(Note::getId).orElse("");
    Map<String, String> others =
        note.map(present -> neighbours.of(present, runner, group)).orElse(Map.of());
    GroupRequest request =
        new GroupRequest(
                group.getId(),
                setting.getId(),
                setting.getName(),
                user,
                noteId,
                strings(properties),
                labels(properties),
                groups.settingVersion(group))
            .runBy(runner)
            .within(SettingScopes.of(setting, group.getId(), runner, noteId, others));
    return paragraph.home().isPresent() ? request.atHome() : request;
  }

  static Set<String> labels(Properties properties) {
    return Settings.PLACEMENT_LABELS.in(strings(properties)).orElse(Set.of());
  }

  static Map<String, String> strings(Properties properties) {
    Map<String, String> strings = new HashMap<>();
    for (String name : properties.stringPropertyNames()) {
      strings.put(name, properties.getProperty(name));
    }
    return strings;
  }

  /**
   * Creates the interpreter in the process of its group, once for all servers.
   *
   * @return false when the process does not belong to the cluster and Zeppelin must create the
   *     interpreter itself
   */
  public boolean createInterpreter(
      RemoteInterpreter interpreter, String sessionId, Properties properties) throws IOException {
    // Before a start of the process, and again after the process has added its own properties.
    conf.restoreSession(interpreter.getInterpreterGroup(), sessionId, properties);
    RemoteInterpreterProcess process = interpreter.getOrCreateInterpreterProcess();
    Optional<AttachedProcesses.Place> place =
        inPlace.get(interpreter.getInterpreterGroup().getId());
    processOf(process, place).ifPresent(paragraph::needs);
    if (place.isEmpty() || place.get().zeppelins() != process) {
      return false;
    }
    conf.restoreSession(interpreter.getInterpreterGroup(), sessionId, properties);
    InterpreterParam param =
        new InterpreterParam(
            place.get().process().ref(),
            sessionId,
            interpreter.getClassName(),
            interpreter.getUserName() == null ? "" : interpreter.getUserName(),
            strings(properties));
    // Zeppelin creates all interpreters of a session, one after another.
    param.setSessionClasses(
        interpreter.getInterpreterGroup().getInterpreterSetting().getInterpreterInfos().stream()
            .map(InterpreterInfo::getClassName)
            .collect(Collectors.toSet()));
    cluster.use().createInterpreter(place.get().process(), param);
    return true;
  }

  /** The process behind Zeppelin's object. This server may have removed its group since. */
  private static Optional<RunningProcess> processOf(
      RemoteInterpreterProcess zeppelins, Optional<AttachedProcesses.Place> place) {
    return zeppelins instanceof AttachedProcess
        ? Optional.of(((AttachedProcess) zeppelins).process())
        : place.map(AttachedProcesses.Place::process);
  }

  /**
   * Updates the angular variables of a process that this server uses for the first time.
   *
   * @return true when Zeppelin must not replace the variables of the process
   */
  public boolean keepsVariables(RemoteInterpreter interpreter, Client client) {
    ManagedInterpreterGroup group = interpreter.getInterpreterGroup();
    return inPlace
        .get(group.getId())
        .filter(place -> variables.push(group, place.process().epoch(), client))
        .isPresent();
  }

  /**
   * Registers the run of a paragraph with the process's manager, so that this server receives its
   * output.
   *
   * @return true when {@link #ran} must be called after the run
   */
  public boolean running(RemoteInterpreter interpreter, InterpreterContext context)
      throws InterpreterException {
    Optional<AttachedProcesses.Place> place =
        inPlace.get(interpreter.getInterpreterGroup().getId());
    if (context.getNoteId() == null || context.getParagraphId() == null) {
      return false;
    }
    if (paragraph.hasStopped()) {
      // Zeppelin cannot cancel a run that waits for the start of its process.
      throw new InterpreterException("The run was cancelled before it began");
    }
    boolean started = false;
    try {
      processOf(interpreter.getOrCreateInterpreterProcess(), place).ifPresent(paragraph::needs);
      requireHome();
      if (place.isEmpty()) {
        return false;
      }
      RunningProcess process = place.get().process();
      if (paragraph.running() != null) {
        output.begin(paragraph.running(), process, user(context), paragraph.recovering());
      }
      cluster.runs().started(process, context.getNoteId(), context.getParagraphId(), user(context));
      waits.set(cluster.late().begin(process.ref(), paragraph.waitListener()));
      started = true;
      return true;
    } catch (IOException e) {
      throw new InterpreterException(e.getMessage(), e);
    } finally {
      if (!started) {
        output.end();
      }
    }
  }

  /** A continued job may have been sent, and must get its result. */
  private void requireHome() throws AwayFromHomeException {
    if (paragraph.home().isPresent()
        && paragraph.process().isPresent()
        && !paragraph.recovering()) {
      paragraph.home().get().require(paragraph.process().get());
    }
  }

  /**
   * Called when the calling thread has failed before it sent its job. Waits while its process is
   * being stopped. In plain Zeppelin, such a job waits for the lock of the interpreter group.
   *
   * @return true if another attempt would get another process or session
   */
  public boolean hasLostProcess(Interpreter used) throws IOException {
    RunningProcess process = paragraph.process().orElse(null);
    if (process == null) {
      return false;
    }
    String group = process.interpreterGroupId();
    Optional<RunningProcess> found = cluster.findExisting(group, paragraph::hasStopped);
    if (paragraph.hasStopped() || found.filter(p -> p.epoch() == process.epoch()).isPresent()) {
      // If the session was removed as the job began, Zeppelin has opened those of a new session.
      return ZeppelinGroups.hasDropped(used);
    }
    // Otherwise, the job could get the interpreter of the same group again.
    groups.forget(group, process.epoch(), "its process has ended");
    return true;
  }

  private static String user(InterpreterContext context) {
    AuthenticationInfo user = context.getAuthenticationInfo();
    return user == null || user.getUser() == null ? "" : user.getUser();
  }

  /** Removes the registration of the run. Call it on the same thread as {@link #running}. */
  public void ran() {
    Optional.ofNullable(waits.get()).ifPresent(LateApplications.Wait::close);
    waits.remove();
    cluster.runs().ended();
    output.end();
  }
}
