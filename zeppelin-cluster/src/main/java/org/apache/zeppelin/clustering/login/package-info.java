// SPDX-License-Identifier: Apache-2.0
/**
 * Logins that count on all servers: Shiro's sessions and websocket tickets.
 *
 * <p>{@link SharedLogins} is the entry point. {@link ClusterSessionDAO} is the class that {@code
 * conf/shiro.ini} names.
 *
 * <p>The adapter to Zeppelin's tickets is {@code zeppelin.login.LoginGateway}.
 *
 * <p>An idle login ends after its timeout, the interval at which its use is written, and 5 minutes
 * for different clocks.
 */
package org.apache.zeppelin.clustering.login;
