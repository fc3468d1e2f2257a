// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.shaded.thrift.TException;

/** A call to another server. Runs on the caller's thread, at most twice. */
@FunctionalInterface
public interface RpcCall<R> {

  /**
   * @param client sends the call to the other server; valid only during this method
   * @return the answer of the other server; null if its method returns nothing
   * @throws TException exceptions of the IDL and of the transport
   */
  R call(ClusterService.Iface client) throws TException;

  /** A call of a method that returns nothing. */
  interface Action {
    void call(ClusterService.Iface client) throws TException;
  }

  static RpcCall<Void> of(Action action) {
    return client -> {
      action.call(client);
      return null;
    };
  }
}
