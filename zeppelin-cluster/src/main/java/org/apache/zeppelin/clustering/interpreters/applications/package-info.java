// SPDX-License-Identifier: Apache-2.0
/**
 * Interpreter processes as applications of a resource manager, such as YARN. {@link
 * org.apache.zeppelin.clustering.interpreters.applications.LaunchMark} ties an application to one
 * claim, and has the rules that follow from it. Nothing here has a thread, a clock or a socket.
 */
package org.apache.zeppelin.clustering.interpreters.applications;
