// SPDX-License-Identifier: Apache-2.0
/**
 * Adapts the module to Zeppelin's releases.
 *
 * <p>{@link Adaptations} lists what differs. {@link ZeppelinRelease} uses the forms that the
 * installed classes have. No adaptation depends on a version number.
 */
package org.apache.zeppelin.clustering.zeppelin.release;
