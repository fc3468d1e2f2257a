// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.OlderProcesses;
import org.apache.zeppelin.clustering.settings.SettingChange;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.apache.zeppelin.clustering.settings.SharedSettings;
import org.apache.zeppelin.dep.Dependency;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterOption;
import org.apache.zeppelin.interpreter.InterpreterProperty;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.eclipse.jetty.http.BadMessageException;
import org.eclipse.jetty.http.HttpStatus;

/**
 * Commits a user's changes of interpreter settings and repositories to the cluster. A change that
 * Zeppelin would refuse is refused before, with the same message.
 */
@TouchesZeppelin("take changes of interpreter settings to the cluster")
final class SettingGateway {

  private static final Pattern NAME = Pattern.compile("^[-_a-zA-Z0-9]+$");

  private final SharedSettings shared;
  private final InterpreterSettingManager settings;
  private final OlderProcesses older;

  SettingGateway(SharedSettings shared, InterpreterSettingManager settings, OlderProcesses older) {
    this.shared = shared;
    this.settings = settings;
    this.older = older;
  }

  /**
   * Does for the whole cluster what a method of Zeppelin's setting manager does on one server.
   *
   * @return the result of that method
   * @throws BadMessageException when the setting is incomplete, or has a refused property
   * @throws InterpreterException when the setting does not exist
   * @throws IOException when the change was not made, or not on all servers, with the reason for
   *     the user
   */
  Object change(String method, Object[] arguments) throws IOException, InterpreterException {
    switch (method) {
      case "createNewSetting":
        return create(arguments);
      case "setPropertyAndRestart":
        edit(arguments);
        return null;
      case "remove":
        remove((String) arguments[0]);
        return null;
      case "addRepository":
        String json = RepositoryJson.of(arguments).toString();
        String repository = RepositoryJson.parse(json).get("id").getAsString();
        shared.change(SettingChange.STORE, SettingKey.repository(repository), json);
        return null;
      case "removeRepository":
        removeRepository((String) arguments[0]);
        return null;
      default:
        throw new IllegalArgumentException(method);
    }
  }

  @SuppressWarnings("unchecked")
  private Object create(Object[] arguments) throws IOException {
    String name = (String) arguments[0];
    String group = (String) arguments[1];
    if (name == null || !NAME.matcher(name).find()) {
      throw new IOException(
          "Interpreter name shouldn't be empty, and can consist only of: -_a-zA-Z0-9");
    }
    if (group == null || !settings.getInterpreterSettingTemplates().containsKey(group)) {
      throw new IOException("There is no interpreter group " + group + " on this server");
    }
    SettingJson json =
        json(
            name,
            group,
            (InterpreterOption) arguments[3],
            (Map<String, InterpreterProperty>) arguments[4],
            (List<Dependency>) arguments[2]);
    stopOlder(
        name, shared.change(SettingChange.CREATE, SettingKey.interpreter(name), json.toString()));
    return settings.get(name);
  }

  @SuppressWarnings("unchecked")
  private void edit(Object[] arguments) throws IOException, InterpreterException {
    String id = (String) arguments[0];
    if (settings.get(id) == null) {
      throw new InterpreterException("Interpreter setting id " + id + " not found");
    }
    SettingJson json =
        json(
            id,
            settings.get(id).getGroup(),
            (InterpreterOption) arguments[1],
            (Map<String, InterpreterProperty>) arguments[2],
            (List<Dependency>) arguments[3]);
    stopOlder(id, shared.change(SettingChange.EDIT, SettingKey.interpreter(id), json.toString()));
  }

  private SettingJson json(
      String name,
      String group,
      InterpreterOption option,
      Map<String, InterpreterProperty> properties,
      List<Dependency> dependencies) {
    if (option == null || properties == null || dependencies == null) {
      throw invalid(
          "Interpreter " + name + " needs an option, properties and dependencies (empty or not)");
    }
    SettingJson json = SettingJson.of(name, group, option, properties, dependencies);
    List<String> faults = PropertyCheck.faults(json);
    if (settings.get(name) != null) {
      // Health reports what a former release has saved. That must not block other changes.
      faults.removeAll(PropertyCheck.faults(SettingJson.of(settings.get(name))));
    }
    if (!faults.isEmpty()) {
      throw invalid(String.join(" ", faults) + " Nothing was saved.");
    }
    return json;
  }

  /** Zeppelin would answer an {@link IOException} with status 404 or 500. */
  private static BadMessageException invalid(String sentence) {
    return new BadMessageException(HttpStatus.BAD_REQUEST_400, sentence);
  }

  private void remove(String id) throws IOException {
    if (settings.get(id) != null || shared.version(SettingKey.interpreter(id), 0) > 0) {
      stopOlder(id, shared.change(SettingChange.REMOVE, SettingKey.interpreter(id), null));
    }
  }

  private void removeRepository(String id) throws IOException {
    boolean here = settings.getRepositories().stream().anyMatch(r -> r.getId().equals(id));
    if (here || shared.version(SettingKey.repository(id), 0) > 0) {
      shared.change(SettingChange.REMOVE, SettingKey.repository(id), null);
    }
  }

  private void stopOlder(String id, OptionalLong version) throws IOException {
    if (version.isPresent()) {
      older.awaitEnd(id, version.getAsLong());
    }
  }
}
