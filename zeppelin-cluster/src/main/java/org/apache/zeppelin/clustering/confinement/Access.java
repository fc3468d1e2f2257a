// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.confinement;

/** What a confined process may do with a path, from most to least. File modes apply too. */
enum Access {
  WRITABLE,
  READ_ONLY,
  HIDDEN
}
