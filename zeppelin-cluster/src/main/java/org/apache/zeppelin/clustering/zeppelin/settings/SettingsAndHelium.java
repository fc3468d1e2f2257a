// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.install.InstallReport;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.settings.LocalSettings;

/**
 * Combines this server's interpreter settings and repositories with its Helium packages. Keys
 * decide which of the two handles a call.
 */
final class SettingsAndHelium implements LocalSettings {

  private final LocalSettings settings;
  private final LocalSettings helium;
  private final InstallReport report;

  SettingsAndHelium(LocalSettings settings, LocalSettings helium, InstallReport report) {
    this.report = report;
    this.settings = settings;
    this.helium = helium;
  }

  private LocalSettings of(String key) {
    return key.startsWith(Keys.HELIUM_PREFIX) ? helium : settings;
  }

  @Override
  public Map<String, String> all() {
    Map<String, String> all = new HashMap<>(settings.all());
    all.putAll(helium.all());
    return all;
  }

  @Override
  public boolean isUntouched(String json) {
    return SettingJson.isUntouched(json);
  }

  @Override
  public void conflicts(Map<String, String> subjects) throws IOException {
    Map<String, String> rest = new HashMap<>(subjects);
    String packages = rest.remove(Keys.HELIUM_PACKAGES);
    report.conflicts("helium.json", packages == null ? List.of() : List.of(packages));
    report.conflicts("interpreter.json", rest.values());
  }

  @Override
  public boolean has(String key, Optional<String> json) {
    return of(key).has(key, json);
  }

  @Override
  public void apply(String key, Optional<String> json, long version) throws IOException {
    of(key).apply(key, json, version);
  }
}
