// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.audit.AuditLine.Outcome;
import org.apache.zeppelin.clustering.web.JsonDepth;

/**
 * Decides whether a websocket operation or REST call is logged, as which action, and with which
 * fields of its JSON. Only the fields in the table below reach the log, so name none that can
 * contain a secret or the text of a paragraph. Refusals are always logged. Immutable.
 */
public final class AuditRule {

  /** The action of a request that has no name of its own. */
  private static final String REQUEST = "request";

  private static final Pattern VARIABLE = Pattern.compile("\\{([a-z]+)}");

  /** The first rule that matches applies. */
  private static final List<AuditRule> TABLE =
      List.of(
          logged("paragraph.run", "RUN_PARAGRAPH|PARAGRAPH_EXECUTED_BY_SPELL", "paragraph=id"),
          logged("paragraph.run", "POST notebook/(job|run)/*/{paragraph}"),
          logged("note.run", "RUN_ALL_PARAGRAPHS|POST (notebook/job|cluster/runs)/*"),
          logged("paragraph.cancel", "CANCEL_PARAGRAPH", "paragraph=id"),
          logged("paragraph.cancel", "DELETE notebook/job/*/{paragraph}"),
          logged("note.cancel", "CANCEL_ALL_PARAGRAPHS|DELETE (notebook/job/*|cluster/runs/*/*)"),
          logged("session.create", "POST session"),
          logged("session.stop", "DELETE session/{session}"),
          logged("schedule.set", "POST notebook/cron/*", "cron"),
          logged("schedule.remove", "DELETE notebook/cron/*"),
          // Zeppelin's pages set and remove schedules with this operation.
          logged(
              "note.settings", "NOTE_UPDATE", "cron=config.cron", "runAs=config.cronExecutingUser"),
          logged("note.personalize", "UPDATE_PERSONALIZED_MODE", "personalized"),
          logged("note.bind", "SAVE_INTERPRETER_BINDINGS"),
          logged(
              "note.permissions",
              "PUT notebook/*/permissions",
              "owners",
              "writers",
              "runners",
              "readers"),
          logged("paragraph.remove", "PARAGRAPH_REMOVE", "paragraph=id"),
          logged("paragraph.remove", "DELETE notebook/*/paragraph/{paragraph}"),
          logged("note.remove", "DEL_NOTE|DELETE notebook/*"),
          logged("note.trash", "MOVE_NOTE_TO_TRASH"),
          logged("note.restore", "RESTORE_NOTE|POST cluster/removed/{note}/restore"),
          logged("note.purge", "DELETE cluster/removed/{note}"),
          logged("history.purge", "DELETE cluster/history/*/{version}"),
          logged("note.rename", "NOTE_RENAME|PUT notebook/*/rename", "to=name"),
          logged("note.revert", "SET_NOTE_REVISION|PUT notebook/*/revision/*"),
          logged("note.export", "CONVERT_NOTE_NBFORMAT|GET notebook/export/*"),
          logged("note.import", "IMPORT_NOTE|POST notebook/import"),
          silent("POST notebook/getByPath"),
          logged("note.clone", "CLONE_NOTE|POST notebook/*", "to=name"),
          logged("notes.reload", "RELOAD_NOTES_FROM_REPO|GET notebook-repositories/reload"),
          logged("folder.remove", "REMOVE_FOLDER", "folder=id"),
          logged("folder.trash", "MOVE_FOLDER_TO_TRASH", "folder=id"),
          logged("folder.restore", "RESTORE_FOLDER", "folder=id"),
          logged("folder.restore", "POST cluster/removed/restore", "folder"),
          logged("folder.rename", "FOLDER_RENAME", "folder=id", "to=name"),
          logged("trash.empty", "EMPTY_TRASH"),
          logged("trash.restore", "RESTORE_ALL"),
          logged("interpreter.create", "POST interpreter/setting", "target=name"),
          logged("interpreter.change", "PUT interpreter/setting/{target}"),
          logged("interpreter.remove", "DELETE interpreter/setting/{target}"),
          logged("interpreter.restart", "PUT interpreter/setting/restart/{target}", "note=noteId"),
          logged("interpreter.install", "POST interpreter/install", "target=name"),
          logged("repository.add", "POST interpreter/repository", "target=id"),
          logged("repository.remove", "DELETE interpreter/repository/{target}"),
          logged("credential.set", "PUT credential", "target=entity"),
          logged("credential.remove", "DELETE credential(/{target})?"),
          logged("helium.load", "POST helium/load/*/{paragraph}"),
          logged("helium.change", "POST helium/**"),
          logged("storage.change", "PUT notebook-repositories"),
          logged("log.level", "POST admin|PUT log/level/*", "target=name", "level"),
          logged("token.create", "POST cluster/tokens", "name", "days"),
          logged("token.revoke", "DELETE cluster/tokens/{token}"),
          logged("user.lock", "POST cluster/lockouts", "target=user", "deleteCredentials"),
          logged("user.unlock", "DELETE cluster/lockouts/({target}|**)"),
          logged(
              "user.rename",
              "POST cluster/users/rename",
              "from",
              "to",
              "handOver",
              "force",
              "dryRun"),
          logged("log.read", "GET cluster/(servers|processes)/**/log"),
          logged("cluster.change", "POST cluster/import", "note=id", "path", "dryRun"),
          logged(
              "cluster.change", "POST cluster/restore", "directory", "only", "replace", "dryRun"),
          logged(
              "cluster.change",
              "(POST|PUT|PATCH|DELETE) cluster/**",
              "target=address",
              "to=server",
              "processes",
              "directory",
              "path",
              "dryRun"),
          // Shiro reports logins and logouts.
          silent("POST login(/logout)?"),
          // Edits.
          silent("POST notebook|NEW_NOTE|CHECKPOINT_NOTE|POST notebook/*/revision"),
          silent("(COMMIT|PATCH|INSERT|MOVE|COPY)_PARAGRAPH|PARAGRAPH_CLEAR(_ALL)?_OUTPUT"),
          silent("(SAVE|REMOVE)_NOTE_FORMS|ANGULAR_OBJECT_(UPDATED|CLIENT_BIND|CLIENT_UNBIND)"),
          silent("POST notebook/*/paragraph(/next|/*/move/*)?"),
          silent("PUT notebook/*/(clear|paragraph/*|paragraph/*/config)"),
          // Reads.
          silent("(GET|HEAD|OPTIONS) (**)?"),
          silent("GET_(NOTE|HOME_NOTE|PARAGRAPH)|RELOAD_NOTE|LIST_NOTES|COMPLETION|EDITOR_SETTING"),
          silent("LIST_REVISION_HISTORY|NOTE_REVISION(_FOR_COMPARE)?|WATCHER|PING"),
          silent("GET_INTERPRETER_(BINDINGS|SETTINGS)|LIST_CONFIGURATIONS"),
          silent("LIST_NOTE_JOBS|(LIST|UNSUBSCRIBE)_UPDATE_NOTE_JOBS"));

  /** For requests of later releases, which can change anything. */
  private static final AuditRule UNDECIDED = logged(REQUEST, "**");

  /** Saves the search for each keystroke. Has only operations of the table. */
  private static final Map<String, AuditRule> OPERATIONS = new ConcurrentHashMap<>();

  private final String action;
  private final boolean logged;
  private final Pattern requests;
  private final List<String> variables;
  private final List<String> fields;

  private AuditRule(String action, boolean logged, String requests, String... fields) {
    this.action = action;
    this.logged = logged;
    this.variables =
        VARIABLE
            .matcher(requests)
            .results()
            .map(variable -> variable.group(1))
            .collect(Collectors.toList());
    String wildcards = requests.replace("**", ".+").replace("*", "[^/]+");
    this.requests =
        Pattern.compile(VARIABLE.matcher(wildcards).replaceAll("(?<$1>[^/]+)"), Pattern.DOTALL);
    this.fields = List.of(fields);
  }

  /**
   * @param requests a regular expression for operations, and for a method with a path below {@code
   *     /api/}. A star is a segment, two stars are several, and a name in braces is a segment that
   *     becomes a field.
   * @param fields each is {@code NAME=PLACE}, or a name that is also the place in the JSON
   */
  private static AuditRule logged(String action, String requests, String... fields) {
    return new AuditRule(action, true, requests, fields);
  }

  private static AuditRule silent(String requests) {
    return new AuditRule(REQUEST, false, requests);
  }

  /**
   * Returns whether the table has a rule for the request.
   *
   * @param request an operation, or a method, a space and the decoded path below {@code /api/}
   */
  public static boolean isDecided(String request) {
    return find(request).isPresent();
  }

  static AuditRule ofCall(String request) {
    return find(request).orElse(UNDECIDED);
  }

  static AuditRule ofMessage(String operation) {
    AuditRule rule =
        operation.indexOf(' ') >= 0
            ? null
            : OPERATIONS.computeIfAbsent(operation, name -> find(name).orElse(null));
    return rule == null ? UNDECIDED : rule;
  }

  private static Optional<AuditRule> find(String request) {
    return TABLE.stream().filter(rule -> rule.requests.matcher(request).matches()).findFirst();
  }

  /** Returns the logged actions, each with the names of the fields that its rules add. */
  static Map<String, Set<String>> actions() {
    Map<String, Set<String>> actions = new TreeMap<>();
    for (AuditRule rule : TABLE) {
      if (rule.logged) {
        Set<String> names = actions.computeIfAbsent(rule.action, any -> new TreeSet<>());
        names.addAll(rule.variables);
        rule.fields.forEach(field -> names.add(field.split("=", -1)[0]));
      }
    }
    return actions;
  }

  String action() {
    return action;
  }

  boolean logs(Outcome outcome) {
    return logged || outcome == Outcome.REFUSED;
  }

  boolean runs() {
    return action.endsWith(".run");
  }

  /** The outcome if no error is reported. */
  Outcome success() {
    return runs() || action.equals("interpreter.install") ? Outcome.ACCEPTED : Outcome.OK;
  }

  boolean hasFields() {
    return !fields.isEmpty();
  }

  /** Adds the request, and the segments of its path that the rule names. */
  AuditLine addRequest(AuditLine line, String request) {
    line.with(REQUEST, request);
    if (!variables.isEmpty()) {
      Matcher parts = requests.matcher(request);
      if (parts.matches()) {
        variables.forEach(name -> line.with(name, parts.group(name)));
      }
    }
    return line;
  }

  /**
   * Adds the fields that the rule names. Adds none if the text is not JSON.
   *
   * @param prefix of each place, such as {@code data.}
   */
  void addFields(AuditLine line, String json, String prefix) {
    if (fields.isEmpty() || !JsonDepth.sane(json)) {
      return;
    }
    JsonElement root;
    try {
      root = JsonParser.parseString(json);
    } catch (JsonParseException | NumberFormatException e) {
      // The user gets Zeppelin's error.
      return;
    }
    for (String field : fields) {
      String[] names = field.split("=", -1);
      JsonElement value = root;
      for (String name : (prefix + names[names.length - 1]).split("\\.", -1)) {
        value = value != null && value.isJsonObject() ? value.getAsJsonObject().get(name) : null;
      }
      line.with(names[0], value == null ? null : texts(value));
    }
  }

  /** Returns a text or a list of texts. Objects are left out, because they can have any fields. */
  private static Object texts(JsonElement value) {
    if (!value.isJsonArray()) {
      return value.isJsonPrimitive() ? value.getAsString() : null;
    }
    List<String> texts = new ArrayList<>();
    for (JsonElement element : value.getAsJsonArray()) {
      if (element.isJsonPrimitive()) {
        texts.add(element.getAsString());
      }
    }
    return texts;
  }
}
