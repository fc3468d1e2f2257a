// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import org.apache.zeppelin.clustering.hooks.StartRefusedException;

/** The administrator must decide about the storage first. The message has the steps. */
public final class StorageRefusedException extends StartRefusedException {
  private static final long serialVersionUID = 1L;

  StorageRefusedException(String message) {
    super(message);
  }
}
