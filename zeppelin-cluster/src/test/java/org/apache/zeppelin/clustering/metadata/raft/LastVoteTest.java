// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.Test;

/** Tests which candidate with a log gets the vote of a server that has none. */
public class LastVoteTest {

  private static final RaftPeerId FIRST = RaftPeerId.valueOf("first");
  private static final RaftPeerId OTHER = RaftPeerId.valueOf("other");

  private RaftPeerId vote;
  private final VoteGuard guard = new VoteGuard(() -> true, () -> vote, () -> {});

  private boolean votesFor(RaftPeerId candidate) {
    return guard.mayVote(
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder().setRequestorId(candidate.toByteString()))
            .setCandidateLastEntry(TermIndexProto.newBuilder().setTerm(1))
            .build());
  }

  @Test
  public void aHigherTermDoesNotClearTheLastVote() {
    assertFalse("an emptied server", votesFor(FIRST));
    vote = FIRST;
    assertTrue(votesFor(FIRST));
    vote = RaftStorageMetadata.valueOf(2, null).getVotedFor();
    assertTrue(votesFor(FIRST));
    assertFalse(votesFor(OTHER));
    vote = OTHER;
    assertFalse(votesFor(FIRST));
  }
}
