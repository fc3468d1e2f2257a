// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;
import org.apache.zeppelin.clustering.shaded.thrift.TDeserializer;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.shaded.thrift.TSerializer;

/** Converts requests to the leader and its answers to bytes and back. */
final class LeaderMessages {

  static final String HEARTBEAT = "heartbeat";
  static final String LOADS = "loads";

  /**
   * Like {@link #LOADS}, but with the number of processes instead of a list of possibly thousands.
   */
  static final String LOAD_COUNTS = "load-counts";

  /** Gives a new leader the {@link CpuHistory} of a server. */
  static final String CPU_HISTORY = "cpu-history";

  /** See {@link FormatOffer}. */
  static final String FORMAT_OFFER = "format-offer";

  private LeaderMessages() {}

  static byte[] write(TBase<?, ?> struct) {
    try {
      return new TSerializer().serialize(struct);
    } catch (TException e) {
      throw new MetadataException("Cannot encode " + struct.getClass().getSimpleName(), e);
    }
  }

  /** Fills the struct and returns it. */
  static <T extends TBase<?, ?>> T read(byte[] bytes, T struct) {
    try {
      new TDeserializer().deserialize(struct, bytes);
      return struct;
    } catch (TException e) {
      throw new MetadataException(
          "Malformed " + struct.getClass().getSimpleName() + ": " + e.getMessage(), e);
    }
  }
}
