// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

/** This JVM cannot be a member of the cluster, but a new one with the same settings may. */
public final class RestartNeededException extends MetadataException {

  public RestartNeededException(String message) {
    super(message);
  }
}
