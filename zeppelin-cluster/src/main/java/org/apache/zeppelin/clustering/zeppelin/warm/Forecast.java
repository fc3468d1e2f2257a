// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.interpreters.placement.ExpectedMemory;
import org.apache.zeppelin.clustering.warm.WarmRules;
import org.apache.zeppelin.clustering.warm.Wish;
import org.apache.zeppelin.clustering.zeppelin.interpreters.NextProcess;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingScopes;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingVersions;
import org.apache.zeppelin.clustering.zeppelin.interpreters.UnwatchedJobs;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterInfo;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.ParagraphTextParser;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the processes and sessions that Zeppelin would use for a user, without creating any. */
@TouchesZeppelin("know which processes a note will need")
public final class Forecast {

  private static final Logger LOGGER = LoggerFactory.getLogger(Forecast.class);
  private static final String CONF = "conf";

  private final InterpreterSettingManager settings;
  private final ZeppelinConfiguration configuration;
  private final NextProcess next;
  private final SettingVersions versions;

  public Forecast(
      InterpreterSettingManager settings,
      ZeppelinConfiguration configuration,
      NextProcess next,
      SettingVersions versions) {
    this.settings = settings;
    this.configuration = configuration;
    this.next = next;
    this.versions = versions;
  }

  /** An expected use of an interpreter setting. Immutable. */
  static final class Use {
    final String settingId;
    final List<String> classes;
    final AuthenticationInfo user;
    final String noteId;

    /** Of a scheduled run, which has processes of its own; otherwise empty. */
    final String startTime;

    final Map<String, String> neighbours;

    /**
     * @param noteId empty for any note
     */
    Use(
        String settingId,
        List<String> classes,
        AuthenticationInfo user,
        String noteId,
        String startTime,
        Map<String, String> neighbours) {
      this.neighbours = neighbours;
      this.settingId = settingId;
      this.classes = List.copyOf(classes);
      this.user = user;
      this.noteId = noteId;
      this.startTime = startTime;
    }
  }

  /**
   * The interpreter classes that the paragraphs name, by the id of their setting. Leaves out the
   * settings that a {@code %conf} paragraph changes.
   */
  Map<String, List<String>> named(Note note) {
    Set<String> configured = new HashSet<>();
    Map<String, List<String>> named = named(note, configured);
    named.keySet().removeAll(configured);
    return named;
  }

  /**
   * @param configured receives the ids of the settings that a {@code %conf} paragraph changes
   */
  private Map<String, List<String>> named(Note note, Set<String> configured) {
    // Not Note.getDefaultInterpreterGroup, which changes the note.
    String group = note.getExecutionContext().getDefaultInterpreterGroup();
    InterpreterSetting usual =
        settings.getByName(
            group == null || group.isBlank()
                ? configuration.getString(
                    ZeppelinConfiguration.ConfVars.ZEPPELIN_INTERPRETER_GROUP_DEFAULT)
                : group);
    Map<String, List<String>> named = new LinkedHashMap<>();
    for (String name : names(note)) {
      String[] parts = name.split("\\.", 2);
      boolean ofUsual = name.isEmpty() || name.equals(CONF) || classOf(usual, name).isPresent();
      InterpreterSetting setting = ofUsual ? usual : settings.getByName(parts[0]);
      String part = ofUsual ? name : parts.length == 2 ? parts[1] : "";
      if (setting != null && part.equals(CONF)) {
        configured.add(setting.getId());
      } else if (setting != null) {
        List<String> classes = named.computeIfAbsent(setting.getId(), id -> new ArrayList<>());
        classOf(setting, part).ifPresent(classes::add);
      }
    }
    return named;
  }

  /** The groups with which a paragraph in this group may share files, and their scopes. */
  public Map<String, String> neighbours(Note note, String user, ManagedInterpreterGroup group) {
    String isolated = group.getInterpreterSetting().getName() + "-isolated-" + note.getId() + "-";
    String id = group.getId();
    try {
      return groups(note, user, id.startsWith(isolated) ? id.substring(isolated.length()) : "");

    } catch (RuntimeException e) {
      // A paragraph that is removed meanwhile must not fail the run of another one.
      LOGGER.info("Interpreters of a note not read note={}: {}", note.getId(), e.toString());
      return Map.of();
    }
  }

  /** See {@link #neighbours}. */
  Map<String, String> groups(Note note, String user, String startTime) {
    Map<String, String> groups = new LinkedHashMap<>();
    for (String id : named(note, new HashSet<>()).keySet()) {
      InterpreterSetting setting = settings.get(id);
      if (setting != null && SettingScopes.usesFiles(setting)) {
        groups.put(
            groupId(setting, user, note.getId(), startTime),
            SettingScopes.name(setting, user, note.getId()));
      }
    }
    return groups;
  }

  /** The processes of a run that can have files on the machine of a server. Ignores %conf. */
  List<GroupRequest> withLocalFiles(Note note, String user, String startTime) {
    Map<String, String> groups = groups(note, user, startTime);
    List<GroupRequest> requests = new ArrayList<>();
    for (String id : named(note, new HashSet<>()).keySet()) {
      InterpreterSetting setting = settings.get(id);
      if (setting != null) {
        String group = groupId(setting, user, note.getId(), startTime);
        UnwatchedJobs.request(
                setting, setting.getJavaProperties(), group, user, note.getId(), groups)
            .ifPresent(requests::add);
      }
    }
    return requests;
  }

  /** The text after the percent sign of each paragraph that can run; empty for the default. */
  private static Set<String> names(Note note) {
    Set<String> names = new LinkedHashSet<>();
    for (Paragraph paragraph : ZeppelinRuns.paragraphs(note)) {
      String text = paragraph.getText();
      if (text != null
          && !text.isBlank()
          && (paragraph.getConfig() == null || paragraph.isEnabled())) {
        try {
          names.add(ParagraphTextParser.parse(text).getIntpText());
        } catch (RuntimeException | StackOverflowError e) {
          LOGGER.debug("Paragraph names no interpreter paragraph={}", paragraph.getId(), e);
        }
      }
    }
    return names;
  }

  private static Optional<String> classOf(InterpreterSetting setting, String name) {
    return Stream.ofNullable(setting)
        .flatMap(present -> present.getInterpreterInfos().stream())
        .filter(info -> name.equals(info.getName()))
        .map(InterpreterInfo::getClassName)
        .findFirst();
  }

  /**
   * Returns empty if the process is not to be warmed.
   *
   * @throws IOException if this server has not applied the setting
   */
  Optional<Wish> wish(Use use, long keepMillis) throws IOException {
    InterpreterSetting setting = settings.get(use.settingId);
    if (setting == null
        || setting.getInterpreterInfos().isEmpty()
        || !setting.isUserAuthorized(use.user.getUsersAndRoles())) {
      return Optional.empty();
    }
    InterpreterOption option = setting.getOption();
    String user = use.user.getUser();
    boolean ownProcess = option.perUserIsolated() || !use.startTime.isEmpty();
    if (option.isExistingProcess()
        || (option.isUserImpersonate() && !ownProcess)
        || (isPerNote(setting) && use.noteId.isEmpty())) {
      return Optional.empty();
    }
    GroupRequest request =
        next.request(
            setting,
            groupId(setting, user, use.noteId, use.startTime),
            user,
            use.noteId,
            use.neighbours);
    WarmRules rules = new WarmRules(setting.getGroup(), request.properties());
    boolean ownSession = ownProcess || option.perUserScoped() || configuration.isAnonymousAllowed();
    if (!rules.allows(launcher(setting), System.getenv(), ownSession)) {
      return Optional.empty();
    }
    List<String> all = classes(setting);
    Set<String> roles = use.user.getRoles() == null ? Set.of() : use.user.getRoles();
    String session = sessionId(option, user, use.noteId);
    return Optional.of(
        new Wish(request, session, roles, all, rules.steps(all, use.classes), keepMillis));
  }

  private String launcher(InterpreterSetting setting) {
    ZeppelinConfiguration.ConfVars runner =
        ZeppelinConfiguration.ConfVars.ZEPPELIN_INTERPRETER_REMOTE_RUNNER;
    boolean usual =
        setting.getInterpreterRunner() == null
            && configuration.getString(runner).equals(runner.getStringValue());
    return usual ? setting.getLauncherPlugin(setting.getJavaProperties()) : "";
  }

  /** The default interpreter comes first. */
  private static List<String> classes(InterpreterSetting setting) {
    Set<String> classes = new LinkedHashSet<>();
    try {
      classes.add(setting.getDefaultInterpreterInfo().getClassName());
    } catch (Exception e) {
      LOGGER.debug("The first interpreter is the default setting={}", setting.getId(), e);
    }
    setting.getInterpreterInfos().forEach(info -> classes.add(info.getClassName()));
    return List.copyOf(classes);
  }

  static boolean isPerNote(InterpreterSetting setting) {
    return setting.getOption().perNoteIsolated() || setting.getOption().perNoteScoped();
  }

  static boolean isPerUser(InterpreterSetting setting) {
    return setting.getOption().perUserIsolated() || setting.getOption().perUserScoped();
  }

  /** Zeppelin's own methods for these ids are private. */
  static String groupId(InterpreterSetting setting, String user, String noteId, String startTime) {
    if (!startTime.isEmpty()) {
      return setting.getName() + "-isolated-" + noteId + "-" + startTime;
    }
    InterpreterOption option = setting.getOption();
    String scope = joined("-", option.perUserIsolated(), user, option.perNoteIsolated(), noteId);
    return setting.getId() + "-" + (scope.isEmpty() ? "shared_process" : scope);
  }

  private static String sessionId(InterpreterOption option, String user, String noteId) {
    String scope = joined(":", option.perUserScoped(), user, option.perNoteScoped(), noteId);
    return scope.isEmpty() ? "shared_session" : scope;
  }

  private static String joined(
      String between, boolean perUser, String user, boolean perNote, String noteId) {
    return (perUser ? user : "") + (perUser && perNote ? between : "") + (perNote ? noteId : "");
  }

  /** Waits until this server has applied that version of the setting. */
  void await(String settingId, long version) throws IOException {
    versions.of(settingId, version);
  }

  List<InterpreterSetting> settings() {
    return settings.get();
  }

  /** The expected memory of a process; 0 if its setting was removed. */
  long bytes(String settingId) {
    InterpreterSetting setting = settings.get(settingId);
    return setting == null ? 0 : ExpectedMemory.bytes(NextProcess.properties(setting));
  }
}
