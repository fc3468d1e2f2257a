// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import org.apache.shiro.session.mgt.eis.MemorySessionDAO;

/**
 * Keeps a {@code conf/shiro.ini} valid that names this class, as releases up to 0.6.0 required. A
 * member replaces it like any other store: see {@link SessionTakeover}.
 */
public final class ClusterSessionDAO extends MemorySessionDAO {}
