// SPDX-License-Identifier: Apache-2.0
/**
 * The module's settings. {@link Settings} declares each one, {@link Types} has a parser for each
 * kind of value, and a {@link Config} has the values of one server.
 *
 * <p>A value is understood or refused. That includes one whose author has meant something else than
 * its characters, such as {@code ~/backup} ({@link Doubt}).
 */
package org.apache.zeppelin.clustering.config;
