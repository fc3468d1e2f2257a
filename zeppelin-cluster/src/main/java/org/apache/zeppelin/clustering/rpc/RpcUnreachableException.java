// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import org.apache.zeppelin.clustering.shaded.thrift.TException;

/** A call to another server failed: the server could not be reached or did not answer. */
public class RpcUnreachableException extends TException {

  private final boolean mayHaveBeenReceived;

  RpcUnreachableException(
      String host, int port, boolean refused, boolean mayHaveBeenReceived, Throwable cause) {
    super(describe(host, port, refused, mayHaveBeenReceived, cause), cause);
    this.mayHaveBeenReceived = mayHaveBeenReceived;
  }

  private static String describe(
      String host, int port, boolean refused, boolean mayHaveBeenReceived, Throwable cause) {
    String peer = "Server " + host + ":" + port;
    if (refused) {
      return peer + " refuses connections: nothing listens on that port";
    }
    String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    return mayHaveBeenReceived
        ? peer + " did not answer (" + why + "); the call may have been executed"
        : peer + " could not be reached (" + why + ")";
  }

  /** False if the other server certainly did not receive the complete request. */
  public boolean mayHaveBeenReceived() {
    return mayHaveBeenReceived;
  }
}
