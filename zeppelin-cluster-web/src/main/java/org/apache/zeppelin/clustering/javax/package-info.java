// SPDX-License-Identifier: Apache-2.0
/**
 * Connects the module to Zeppelin's REST API. Start with {@link RestFilter}. The package {@code
 * web} has the answers of {@code /api/cluster}.
 *
 * <p>The build makes a copy of this package for Zeppelin 0.12, which uses the namespace jakarta.
 */
package org.apache.zeppelin.clustering.javax;
