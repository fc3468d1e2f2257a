// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;

/** Thrown when the application of a start has failed. Another server would not do better. */
final class ApplicationFailedException extends IOException {

  ApplicationFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
