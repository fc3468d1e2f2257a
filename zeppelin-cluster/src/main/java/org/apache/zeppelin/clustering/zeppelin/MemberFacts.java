// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.OwnFacts;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCipher;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/** Reads from memory what must be the same on all servers. See {@link OwnFacts}. */
@TouchesZeppelin("compare the servers")
final class MemberFacts implements Supplier<Map<String, String>> {

  private final Map<String, String> fixed = new TreeMap<>();
  private final InterpreterSettingManager interpreters;

  MemberFacts(ClusterServices services, InterpreterSettingManager interpreters) {
    this.interpreters = interpreters;
    ZeppelinConfiguration zeppelin = services.settings().zeppelin();
    ZoneId zone = ZoneId.systemDefault().normalized();
    fixed.put(OwnFacts.ZEPPELIN, Releases.presentVersion());
    fixed.put(OwnFacts.TIME_ZONE, zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
    fixed.put(ZeppelinCipher.KEY, OwnFacts.ofSecret(zeppelin.getCredentialsEncryptKey()));
    fixed.putAll(services.config().sameOnAllServers());
    if (services.settings().storage().allowsCopy()) {
      fixed.putAll(ComparedSettings.location(zeppelin));
    }
    ConfVars limit = ConfVars.ZEPPELIN_INTERPRETER_OUTPUT_LIMIT;
    fixed.put(limit.getVarName(), String.valueOf(zeppelin.getInt(limit)));
    for (ConfVars flag :
        List.of(ConfVars.ZEPPELIN_NOTEBOOK_CRON_ENABLE, ConfVars.ZEPPELIN_NOTEBOOK_PUBLIC)) {
      fixed.put(flag.getVarName(), String.valueOf(zeppelin.getBoolean(flag)));
    }
    for (ConfVars text :
        List.of(
            ConfVars.ZEPPELIN_NOTEBOOK_CRON_FOLDERS,
            ConfVars.ZEPPELIN_WEBSOCKET_MAX_TEXT_MESSAGE_SIZE)) {
      fixed.put(text.getVarName(), Objects.toString(zeppelin.getString(text), ""));
    }
  }

  @Override
  public Map<String, String> get() {
    Set<String> installed = new TreeSet<>(interpreters.getInterpreterSettingTemplates().keySet());
    for (InterpreterSetting setting : interpreters.get()) {
      // Only the servers with these labels need the interpreter.
      if (!setting.getJavaProperties().getProperty(Settings.PLACEMENT_LABELS.key(), "").isBlank()) {
        installed.remove(setting.getGroup());
      }
    }
    Map<String, String> facts = new TreeMap<>(fixed);
    facts.put(OwnFacts.INTERPRETERS, String.join(",", installed));
    return facts;
  }
}
