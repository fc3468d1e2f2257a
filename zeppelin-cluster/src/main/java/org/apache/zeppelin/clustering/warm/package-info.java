// SPDX-License-Identifier: Apache-2.0
/**
 * Decides which interpreter processes are started ahead of need, where and when, and what runs in
 * them. Start with {@link org.apache.zeppelin.clustering.warm.WarmRules} and {@link
 * org.apache.zeppelin.clustering.warm.Admission}.
 */
package org.apache.zeppelin.clustering.warm;
