// SPDX-License-Identifier: Apache-2.0
/** Connects the audit log to Zeppelin's web server, to Shiro and to scheduled notes. */
package org.apache.zeppelin.clustering.zeppelin.audit;
