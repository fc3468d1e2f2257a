// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import java.util.List;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.RaiseFormatCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.Requests;

/**
 * Checks requests before the leader writes them to its log. The other servers apply what is in the
 * log.
 */
final class ProposalAdmission {

  private final int understood;
  private final Supplier<Membership> members;

  /**
   * @param understood the highest format of the log that this server understands
   * @param members the servers that may open a session
   */
  ProposalAdmission(int understood, Supplier<Membership> members) {
    this.understood = understood;
    this.members = members;
  }

  /**
   * Decodes a serialized {@link Requests} and checks its requests.
   *
   * @param state the state that the leader has applied
   * @throws IllegalArgumentException if a part is malformed, or unknown to this release
   * @throws MetadataException if a request must not be written; the message has the reason
   */
  List<Request> admitted(byte[] bytes, MetadataView state) {

    Requests proposed = Codec.decodeWhole(bytes, new Requests());
    state.format().require(proposed.getFormat());
    List<Request> requests = proposed.getRequests();
    RequestGroup.requireSound(requests);
    for (Request request : requests) {
      request.getCommands().forEach(this::admit);
    }
    return requests;
  }

  private void admit(Command command) {
    if (command.isSetRaiseFormat()) {
      RaiseFormatCommand raise = command.getRaiseFormat();
      new Format(raise.getFormat(), raise.getRelease()).require(understood);
    }
    if (command.isSetOpenSession()) {
      String owner = command.getOpenSession().getOwner();
      if (!members.get().contains(owner)) {
        throw new MetadataException(
            "server " + owner + " is no member of the cluster: " + members.get());
      }
    }
  }
}
