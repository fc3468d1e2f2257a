// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.OlderProcesses;
import org.apache.zeppelin.clustering.settings.LocalSettings;
import org.apache.zeppelin.clustering.settings.SettingChange;
import org.apache.zeppelin.clustering.settings.SettingKey;
import org.apache.zeppelin.clustering.settings.SharedSettings;
import org.apache.zeppelin.clustering.storage.transfer.RestoredSettings;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ZeppelinGroups;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/**
 * Creates and connects the objects that keep interpreter settings, repositories and Helium packages
 * equal on all servers.
 */
@TouchesZeppelin("put together what keeps the interpreter settings the same")
public final class SettingsOfMember implements AutoCloseable {

  private final ZeppelinSettings local;
  private final ZeppelinHelium helium;
  private final SharedSettings shared;

  /** Empty if this Zeppelin has no Helium. The metadata then keeps its record as it is. */
  private final Optional<SharedSettings> packages;

  private final SettingGateway gateway;

  public SettingsOfMember(
      ClusterServices services,
      InterpreterSettingManager settings,
      ZeppelinGroups groups,
      OlderProcesses older,
      ZeppelinRelease zeppelin,
      ZeppelinHelium helium) {
    this.helium = helium;
    Optional<Path> file = zeppelin.packagesFile(services.settings().zeppelin());
    file.ifPresent(helium::read);
    this.local = new ZeppelinSettings(settings, groups, zeppelin, older::stopOwn);
    this.shared = share(services, local, "interpreter.json");

    this.packages = file.map(any -> share(services, helium, "helium.json"));
    Map<SettingKey, Optional<String>> restored =
        RestoredSettings.read(Path.of(services.settings().zeppelin().getConfigFSDir(true)));
    shared.restore(restored);
    packages.ifPresent(each -> each.restore(restored));
    this.gateway = new SettingGateway(shared, settings, older);
  }

  private static SharedSettings share(ClusterServices services, LocalSettings local, String file) {
    return new SharedSettings(
        services.metadata(),
        services.servers(),
        local,
        subjects -> services.report().conflicts(file, subjects.values()),
        services.config().get(Settings.CALL_TIMEOUT_MS),
        System::nanoTime);
  }

  public void start() {
    shared.start();
    packages.ifPresent(SharedSettings::start);
  }

  /**
   * Executes a method of Zeppelin's setting manager for the whole cluster.
   *
   * @return an array with the result of the method, or null when Zeppelin must execute the method
   *     itself
   */
  public Object[] change(String method, Object[] arguments)
      throws IOException, InterpreterException {
    return local.following() ? null : new Object[] {gateway.change(method, arguments)};
  }

  /**
   * Commits a change of Helium packages that a user has made on this server.
   *
   * @throws IOException when the change could not be committed and was undone on this server
   */
  public void changeHelium(String json) throws IOException {
    try {
      SharedSettings all = packages.orElseThrow();
      boolean first = all.version(SettingKey.HELIUM, 0) == 0;
      all.change(first ? SettingChange.CREATE : SettingChange.EDIT, SettingKey.HELIUM, json);
    } catch (IOException e) {
      helium.restore();
      throw e;
    }
  }

  /** True while the calling thread applies a committed change. */
  public boolean following() {
    return local.following();
  }

  /**
   * Called after an installation on this server. Committed changes that failed before are tried
   * again.
   */
  public void installed() {
    shared.compareAgain();
    packages.ifPresent(SharedSettings::compareAgain);
  }

  /** A sentence for each saved property that does not have the effect that it seems to have. */
  public List<String> faults() {
    return local.faults();
  }

  public long version(String settingId, long index) throws IOException {
    return shared.version(SettingKey.interpreter(settingId), index);
  }

  @Override
  public void close() {
    shared.close();
    packages.ifPresent(SharedSettings::close);
  }
}
