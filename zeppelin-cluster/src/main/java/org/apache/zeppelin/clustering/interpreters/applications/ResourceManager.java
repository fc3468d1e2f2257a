// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.applications;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.records.Application;

/**
 * Finds and ends applications by their tags, whichever server has submitted them. Thread-safe;
 * methods block, and fail if the resource manager does not answer or refuses.
 */
public interface ResourceManager {

  /** Names a user who may own an application of this server, now or soon. Does not fail. */
  default void expect(String owner) {}

  /** The applications with this tag that have not ended. */
  List<Application> live(String tag) throws IOException;

  /** The applications with this tag, also those that have ended. */
  List<Application> all(String tag) throws IOException;

  /** The applications with this tag that leave something behind unless they are killed. */
  default List<Application> remains(String tag) throws IOException {
    return live(tag);
  }

  /** The present state of the application, if that proves that its process has ended. */
  default Optional<Application> ended(Application seen) throws IOException {
    return Optional.empty();
  }

  /**
   * @param reason becomes the diagnosis of the application
   */
  void kill(Application application, String reason) throws IOException;
}
