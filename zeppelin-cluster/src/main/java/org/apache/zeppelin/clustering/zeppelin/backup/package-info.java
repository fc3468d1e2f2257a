// SPDX-License-Identifier: Apache-2.0
/** The commands {@code export} and {@code restore}, which work on the disk of a stopped server. */
package org.apache.zeppelin.clustering.zeppelin.backup;
