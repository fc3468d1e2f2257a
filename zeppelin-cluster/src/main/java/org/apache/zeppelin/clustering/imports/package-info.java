// SPDX-License-Identifier: Apache-2.0
/** Decides what {@code import} and {@code restore --only} do to a note, without doing it. */
package org.apache.zeppelin.clustering.imports;
