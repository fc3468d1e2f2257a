// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes to a new cluster what Zeppelin's own files would lose after a restore. Zeppelin creates
 * removed interpreters again at its start, and in a container, helium.json is on no volume.
 */
public final class RestoredSettings {

  /** Beside interpreter.json. Has JSON texts by name, and an empty text for a removal. */
  static final String FILE = "cluster-restored.json";

  // The names in the file. A server reads it at each start, also after an upgrade.
  private static final String INTERPRETER = "setting/";
  private static final String HELIUM = "helium/packages";

  private static final Logger LOGGER = LoggerFactory.getLogger(RestoredSettings.class);

  private RestoredSettings() {}

  /** Returns the content of the file for these files of a backup; empty if it is not needed. */
  static Optional<byte[]> of(Map<String, byte[]> conf) {
    Map<String, String> settings = new TreeMap<>();
    parse(conf.get(BackupConf.INTERPRETERS))
        .map(json -> json.getAsJsonArray(BackupConf.REMOVED))
        .ifPresent(ids -> ids.forEach(id -> settings.put(INTERPRETER + id.getAsString(), "")));
    parse(conf.get(BackupConf.HELIUM)).ifPresent(json -> settings.put(HELIUM, json.toString()));
    return settings.isEmpty() ? Optional.empty() : Optional.of(NoteFiles.json(settings));
  }

  private static Optional<JsonObject> parse(byte[] content) {
    try {
      return Optional.ofNullable(content)
          .map(
              bytes ->
                  new Gson().fromJson(new String(bytes, StandardCharsets.UTF_8), JsonObject.class));
    } catch (RuntimeException e) {
      // A forced restore continues, and has listed the damaged file.
      return Optional.empty();
    }
  }

  private static SettingKey key(String name) {
    return name.equals(HELIUM)
        ? SettingKey.HELIUM
        : SettingKey.interpreter(name.substring(INTERPRETER.length()));
  }

  /** Returns the settings. The value of a removed setting is empty. */
  public static Map<SettingKey, Optional<String>> read(Path conf) {
    Map<SettingKey, Optional<String>> settings = new HashMap<>();
    Path file = conf.resolve(FILE);
    try {
      if (Files.exists(file)) {
        new Gson()
            .fromJson(Files.readString(file), JsonObject.class)
            .entrySet()
            .forEach(
                each ->
                    settings.put(
                        key(each.getKey()),
                        Optional.of(each.getValue().getAsString())
                            .filter(json -> !json.isEmpty())));
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Restored settings not read, check interpreters and Helium file={}", file, e);
    }
    return settings;
  }
}
