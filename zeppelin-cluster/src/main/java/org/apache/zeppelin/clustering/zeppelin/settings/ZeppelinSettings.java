// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.settings.LocalSettings;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinGroups;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.eclipse.aether.repository.RemoteRepository;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the cluster's interpreter settings and repositories to this server's Zeppelin. It changes
 * Zeppelin's existing objects, because interpreter groups and processes refer to them.
 */
@TouchesZeppelin("do to interpreter settings and repositories what the cluster decided")
final class ZeppelinSettings implements LocalSettings {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinSettings.class);

  /**
   * Repositories that Zeppelin creates on each server itself, with that server's paths and proxy.
   */
  private static final Set<String> OWN_REPOSITORIES = Set.of("central", "local");

  private final InterpreterSettingManager settings;
  private final ZeppelinGroups groups;
  private final ZeppelinRelease zeppelin;
  private final ObjLongConsumer<String> changed;
  private final ThreadFlag following = new ThreadFlag();

  /**
   * @param changed called with a setting's id and the version of its change, when processes of
   *     older versions must stop
   */
  ZeppelinSettings(
      InterpreterSettingManager settings,
      ZeppelinGroups groups,
      ZeppelinRelease zeppelin,
      ObjLongConsumer<String> changed) {
    this.settings = settings;
    this.groups = groups;
    this.zeppelin = zeppelin;
    this.changed = changed;
  }

  /** True while the calling thread applies a committed change. */
  boolean following() {
    return following.isSet();
  }

  List<String> faults() {
    return settings.get().stream()
        .flatMap(each -> PropertyCheck.faults(SettingJson.of(each)).stream())
        .sorted()
        .collect(Collectors.toList());
  }

  @Override
  public Map<SettingKey, String> all() {
    Map<SettingKey, String> all = new HashMap<>();
    for (InterpreterSetting setting : settings.get()) {
      SettingJson json = SettingJson.of(setting);
      // Zeppelin creates a setting from each template, with the name of the template.
      InterpreterSetting template = settings.getInterpreterSettingTemplates().get(setting.getId());
      boolean untouched =
          template != null && json.sameAs(SettingJson.of(new InterpreterSetting(template)));
      all.put(
          SettingKey.interpreter(setting.getId()),
          untouched ? SettingJson.untouched(json.toString()) : json.toString());
    }
    for (RemoteRepository repository : settings.getRepositories()) {
      if (!OWN_REPOSITORIES.contains(repository.getId())) {
        all.put(
            SettingKey.repository(repository.getId()), RepositoryJson.of(repository).toString());
      }
    }
    return all;
  }

  @Override
  public boolean isUntouched(String json) {
    return SettingJson.isUntouched(json);
  }

  @Override
  public boolean has(SettingKey key, Optional<String> json) {
    String id = key.id();
    if (!key.isInterpreter()) {
      Optional<RemoteRepository> mine = repository(id);
      return json.isPresent()
          ? mine.isPresent()
              && RepositoryJson.same(
                  RepositoryJson.of(mine.get()), RepositoryJson.parse(json.get()))
          : mine.isEmpty();
    }
    InterpreterSetting mine = settings.get(id);
    return json.isPresent()
        ? mine != null && SettingJson.of(mine).sameAs(SettingJson.parse(json.get()))
        : mine == null;
  }

  private Optional<RemoteRepository> repository(String id) {
    return settings.getRepositories().stream().filter(r -> r.getId().equals(id)).findFirst();
  }

  @Override
  public void apply(SettingKey key, Optional<String> json, long version) throws IOException {
    try {
      following.run(() -> change(key, json, version));
      LOGGER.info(
          "Setting applied key={} change={} version={}",
          key,
          json.isPresent() ? "set" : "removed",
          version);
    } finally {
      if (key.isInterpreter()) {
        changed.accept(key.id(), version);
      }
    }
  }

  private void change(SettingKey key, Optional<String> json, long version) throws IOException {
    if (!key.isInterpreter()) {
      repository(key.id(), json);
    } else if (json.isPresent()) {
      set(SettingJson.parse(json.get()), version);
    } else {
      remove(key.id(), version);
    }
  }

  private void repository(String id, Optional<String> json) throws IOException {
    if (json.isPresent()) {
      zeppelin.addRepository(settings, json.get());
    } else {
      settings.removeRepository(id);
    }
  }

  private void remove(String id, long version) throws IOException {
    InterpreterSetting setting = settings.get(id);
    if (setting != null) {
      groups.outdate(setting, version);
      settings.remove(id);
    }
  }

  private void set(SettingJson wanted, long version) throws IOException {
    InterpreterSetting present = settings.get(wanted.name());
    if (present != null && !present.getGroup().equals(wanted.group())) {
      remove(wanted.name(), version);
      present = null;
    }
    if (present == null) {
      create(wanted);
      return;
    }
    present.setOption(wanted.option());
    // Sets the fields of the new option that Zeppelin takes from its configuration.
    present.setConf(present.getConf());
    present.setProperties((Object) wanted.properties());
    // Groups that are created from here on use the new setting.
    groups.outdate(present, version);
    present.setDependencies(wanted.dependencies());
    settings.saveToFile();
  }

  private void create(SettingJson wanted) throws IOException {
    if (!settings.getInterpreterSettingTemplates().containsKey(wanted.group())) {
      throw new IOException(
          "interpreter " + wanted.group() + " is not installed on this server: install it");
    }
    InterpreterSetting created =
        settings.createNewSetting(
            wanted.name(), wanted.group(), List.of(), wanted.option(), wanted.properties());
    // Dependencies come last, because they start a download in the background that reads the
    // setting's id.
    if (!wanted.dependencies().isEmpty()) {
      created.setDependencies(wanted.dependencies());
      settings.saveToFile();
    }
  }
}
