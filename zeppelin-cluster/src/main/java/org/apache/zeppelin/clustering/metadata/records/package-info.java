// SPDX-License-Identifier: Apache-2.0
/**
 * The values of the tables that the log stores as two texts. No two reads share mutable data. They
 * have no encoding of their own: the codecs are private to {@code metadata}. A new table uses a
 * Thrift struct instead.
 */
package org.apache.zeppelin.clustering.metadata.records;
