// SPDX-License-Identifier: Apache-2.0
/** Reads Zeppelin's log files for administrators, and limits the lines that repeat in them. */
package org.apache.zeppelin.clustering.logs;
