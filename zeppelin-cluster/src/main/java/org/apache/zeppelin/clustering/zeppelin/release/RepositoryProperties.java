// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.dep.Repository;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;

/**
 * Adds repositories of dependencies up to 0.12.0, where Zeppelin's method has one argument for each
 * property.
 */
@TouchesZeppelin("bridge what differs between releases")
final class RepositoryProperties {

  private RepositoryProperties() {}

  static void add(InterpreterSettingManager settings, String json) throws IOException {
    Repository repository = Repository.fromJson(json);
    settings.addRepository(
        repository.getId(),
        repository.getUrl(),
        repository.isSnapshot(),
        repository.getAuthentication(),
        repository.getProxy());
  }
}
