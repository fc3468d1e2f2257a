// SPDX-License-Identifier: Apache-2.0
/**
 * The module's settings. {@link Settings} declares each one, {@link Types} has a parser for each
 * kind of value, and a {@link Config} has the values of one server.
 *
 * <p>A value is understood, refused, or <i>misread</i>. A misread value is one that release 0.2.0
 * took literally, although its author meant something else, such as {@code ~/backup}. It keeps the
 * literal meaning on a server that has data, so that an upgrade stops nothing and moves nothing.
 */
package org.apache.zeppelin.clustering.config;
