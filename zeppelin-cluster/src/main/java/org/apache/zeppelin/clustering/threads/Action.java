// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

/** Code without a result that can throw a checked exception. */
@FunctionalInterface
public interface Action<E extends Exception> {
  void run() throws E;
}
