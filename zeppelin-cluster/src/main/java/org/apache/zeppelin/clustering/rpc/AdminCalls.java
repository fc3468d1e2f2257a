// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/** Calls at the request of an administrator. {@code ClusterService.thrift} describes them. */
public interface AdminCalls {

  LogPart readLog(String interpreterGroupId, long offset) throws TException;

  String inspect(String path, String query) throws TException;

  String administer(String method, String path, String body) throws TException;

  int showNotice(String text, long sinceMillis) throws TException;
}
