// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;
import org.apache.zeppelin.clustering.settings.LocalSettings;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.helium.Helium;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the cluster's Helium configuration to this server's Zeppelin: which packages are enabled,
 * their order and their configuration. Any thread may call.
 */
@TouchesZeppelin("do to Helium packages what the cluster decided")
public final class ZeppelinHelium implements LocalSettings {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinHelium.class);

  private final ThreadFlag following = new ThreadFlag();
  private volatile Helium helium;
  private volatile String mine = "{}";
  private volatile String initial = "{}";
  private volatile String committed;

  /** The part of helium.json that is equal on all servers. */
  private static final class Packages {
    Map<String, String> enabled;
    Map<String, Map<String, Object>> packageConfig;
    List<String> bundleDisplayOrder;

    static Packages parse(String json) {
      Packages read = new Gson().fromJson(json, Packages.class);
      read.enabled = Objects.requireNonNullElse(read.enabled, Map.of());
      read.packageConfig = Objects.requireNonNullElse(read.packageConfig, Map.of());
      read.bundleDisplayOrder = Objects.requireNonNullElse(read.bundleDisplayOrder, List.of());
      return read;
    }

    boolean sameAs(Packages other) {
      return enabled.equals(other.enabled)
          && packageConfig.equals(other.packageConfig)
          && bundleDisplayOrder.equals(other.bundleDisplayOrder);
    }
  }

  /**
   * Called when Zeppelin has created its {@code Helium} object, which happens at its first use.
   *
   * @throws IOException when the cluster's configuration cannot be applied
   */
  public void made(Object made, String json) throws IOException {
    mine = json;
    initial = json;
    helium = (Helium) made;
    if (committed != null) {
      follow(committed);
    }
  }

  /** Reads helium.json, so that it counts before the first use of Helium on this server. */
  void read(Path file) {
    try {
      if (helium == null && Files.exists(file)) {
        String json = JsonParser.parseString(Files.readString(file)).getAsJsonObject().toString();
        // Fails if the file has another structure.
        Packages.parse(json);
        mine = json;
        initial = json;
      }
    } catch (IOException | RuntimeException e) {
      LOGGER.warn("Helium packages of this server not read file={}", file, e);
    }
  }

  /** True while the calling thread applies a committed change. */
  public boolean following() {
    return following.isSet();
  }

  /** Called when Zeppelin has written helium.json. */
  public void saved(String json) {
    mine = json;
  }

  /** Undoes a user's change on this server that could not be committed. */
  void restore() throws IOException {
    follow(Objects.requireNonNullElse(committed, initial));
  }

  @Override
  public List<Table<SettingEntry>> tables() {
    return List.of(Schema.HELIUM);
  }

  @Override
  public Map<SettingKey, String> all() {
    // An empty configuration would replace that of a server that starts later.
    // A user commits a later change, which would conflict with itself if it came from here first.
    boolean empty = Packages.parse(initial).sameAs(Packages.parse("{}"));
    return empty ? Map.of() : Map.of(SettingKey.HELIUM, initial);
  }

  @Override
  public boolean has(SettingKey key, Optional<String> json) {
    // Also stores the committed configuration for the case that Helium is not created yet.
    committed = json.orElse("{}");
    return Packages.parse(committed).sameAs(Packages.parse(mine));
  }

  @Override
  public void apply(SettingKey key, Optional<String> json, long version) throws IOException {
    committed = json.orElse("{}");
    if (helium != null) {
      follow(committed);
    }
  }

  private void follow(String json) throws IOException {
    following.run(() -> change(Packages.parse(mine), Packages.parse(json)));
  }

  private void change(Packages present, Packages wanted) throws IOException {
    for (String name : new ArrayList<>(present.enabled.keySet())) {
      if (!wanted.enabled.containsKey(name)) {
        helium.disable(name);
      }
    }
    for (Map.Entry<String, String> each : wanted.enabled.entrySet()) {
      boolean same = each.getValue().equals(present.enabled.get(each.getKey()));
      if (!same && !helium.enable(each.getKey(), each.getValue())) {
        throw new IOException(
            "Helium package " + each.getKey() + " is not in any Helium registry of this server");
      }
    }
    for (Map.Entry<String, Map<String, Object>> each : wanted.packageConfig.entrySet()) {
      if (!each.getValue().equals(present.packageConfig.get(each.getKey()))) {
        helium.updatePackageConfig(each.getKey(), each.getValue());
      }
    }
    if (!wanted.bundleDisplayOrder.equals(Packages.parse(mine).bundleDisplayOrder)) {
      helium.setVisualizationPackageOrder(new ArrayList<>(wanted.bundleDisplayOrder));
    }
  }
}
