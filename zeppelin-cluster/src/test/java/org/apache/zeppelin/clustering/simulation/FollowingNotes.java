// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import org.apache.zeppelin.clustering.notes.AnyNotes;
import org.apache.zeppelin.clustering.notes.tree.TreeFollower;

/** What each simulated Zeppelin does: its list of notes follows the log. */
abstract class FollowingNotes extends AnyNotes {

  final TreeFollower follower;

  FollowingNotes(TreeFollower follower) {
    this.follower = follower;
  }

  @Override
  public boolean exists(String noteId) {
    if (!listed(noteId)) {
      follower.catchUp();
    }
    return listed(noteId);
  }

  @Override
  public void followed(long index) {
    follower.follow(index);
  }

  @Override
  public boolean quiet(String noteId) {
    return idle(noteId);
  }
}
