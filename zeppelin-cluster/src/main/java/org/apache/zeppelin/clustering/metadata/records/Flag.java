// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** The value of a row that means something by its existence. */
public enum Flag {
  SET
}
