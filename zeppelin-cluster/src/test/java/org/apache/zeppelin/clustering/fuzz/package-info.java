// SPDX-License-Identifier: Apache-2.0
/**
 * Helpers of the fuzz tests.
 *
 * <p>To add one, name the class {@code ...FuzzTest}, give {@code Inputs} some valid messages, and
 * loop while {@code hasNext()}. Check afterwards that the server still answers, and that {@code
 * Heap} has not grown. {@code ServicePortFuzzTest} is a good model.
 */
package org.apache.zeppelin.clustering.fuzz;
