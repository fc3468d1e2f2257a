// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.applications;

import java.io.IOException;
import java.util.List;

/**
 * Finds and ends applications by their tags, whichever server has submitted them. Thread-safe;
 * methods block, and fail if the resource manager does not answer or refuses.
 */
public interface ResourceManager {

  /** The applications with this tag that have not ended. */
  List<Application> live(String tag) throws IOException;

  /** The applications with this tag, also those that have ended. */
  List<Application> all(String tag) throws IOException;

  /**
   * @param reason becomes the diagnosis of the application
   */
  void kill(Application application, String reason) throws IOException;
}
