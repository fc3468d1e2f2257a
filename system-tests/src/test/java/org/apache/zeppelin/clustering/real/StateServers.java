// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.rules.TemporaryFolder;

/**
 * Shared servers without logins that soon release notes which nobody uses, and that offer two
 * Helium packages. They keep a copy of the notes in a directory that all share.
 */
final class StateServers extends SharedServers {

  static final StateServers THREE = new StateServers();

  /** Limit of the service port. Fewer than the runs that a test waits for at the same time. */
  static final int CONNECTIONS = 16;

  private StateServers() {
    super(
        // The cases show %md without running it.
        Launcher.with(Unusual.NO_WARMING),
        "zeppelin.cluster.notes.remote.copy=true",
        "zeppelin.cluster.note.idle.ms=2000",
        "zeppelin.cluster.rpc.threads.max=" + CONNECTIONS,
        "zeppelin.cluster.placement.policy=spread",
        "zeppelin.cluster.values.timeout.ms=60000",
        // Zeppelin 0.11 and later keep this number of notes in memory, and read the others again.
        "zeppelin.note.cache.threshold=5",
        "zeppelin.interpreter.group.default=sample");
  }

  @Override
  String[] options(TemporaryFolder files) throws IOException {
    Path registry = files.newFolder("registry").toPath();
    for (String name : List.of("clock", "weather")) {
      JsonObject helium = new JsonObject();
      helium.addProperty("type", "APPLICATION");
      helium.addProperty("name", name);
      helium.addProperty("description", name);
      helium.addProperty("artifact", "test:" + name + ":1");
      helium.addProperty("className", "test." + name);
      helium.addProperty("license", "Apache-2.0");
      helium.addProperty("icon", "");
      Files.writeString(registry.resolve(name + ".json"), helium.toString());
    }
    return settingsAnd("--set", "zeppelin.helium.registry=" + registry);
  }

  /** The directory of the copy. */
  Path notes() {
    return dir().resolve("notebook");
  }
}
