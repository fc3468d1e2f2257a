// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TField;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocol;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TProtocolException;
import org.apache.zeppelin.clustering.shaded.thrift.protocol.TType;

/**
 * Sends the identity of the cluster as the first argument of each call, and refuses the calls of
 * other clusters. Thread safe.
 */
final class CallIdentity {

  static final CallIdentity NONE = new CallIdentity(() -> ClusterIdentity.NONE, caller -> true);

  private static final TField FIELD = new TField("", TType.I64, Short.MAX_VALUE);

  private final Supplier<ClusterIdentity> own;
  private final Predicate<ClusterIdentity> accepted;

  CallIdentity(Supplier<ClusterIdentity> own, Predicate<ClusterIdentity> accepted) {
    this.own = own;
    this.accepted = accepted;
  }

  void write(TProtocol out) throws TException {
    ClusterIdentity identity = own.get();
    if (!identity.equals(ClusterIdentity.NONE)) {
      out.writeFieldBegin(FIELD);
      out.writeI64(identity.code());
    }
  }

  /**
   * Returns the first of the other arguments.
   *
   * @throws TProtocolException if the caller belongs to another cluster; it gets the message
   */
  TField check(TProtocol in) throws TException {
    TField first = in.readFieldBegin();
    boolean sent = first.id == FIELD.id && first.type == FIELD.type;
    if (!accepted.test(sent ? ClusterIdentity.of(in.readI64()) : ClusterIdentity.NONE)) {
      throw new TProtocolException(
          TProtocolException.INVALID_DATA,
          "it has the data of another cluster, with the identity " + own.get());
    }
    return sent ? in.readFieldBegin() : first;
  }
}
