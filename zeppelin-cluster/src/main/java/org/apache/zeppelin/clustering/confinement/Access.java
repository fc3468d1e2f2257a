// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

/** What a confined process may do in a folder, from least to most. File modes apply too. */
public enum Access {
  CLOSED,
  READ_ONLY,
  WRITABLE
}
