// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.notes.saves.RequestContext;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.zeppelin.access.PermissionGateway;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps around a change of a note's permissions, on its owner. New readers get nothing from
 * before the change, and former readers nothing from after it. Any thread may call.
 *
 * <p>The note is saved before further users get it, because a later save could keep a text that was
 * deleted before. A revocation waits for the reads and clones that have passed the former check,
 * but not for ever, so that a stalled client cannot block it.
 */
final class MemberSharing implements PermissionGateway.Member {
  private static final Logger LOGGER = LoggerFactory.getLogger(MemberSharing.class);

  /** Far longer than a read takes, unless its client stalls. */
  private static final long READ_MILLIS = 10_000;

  private final MemberNotes notes;
  private final RequestContexts contexts;
  private final MemberHistory history;

  MemberSharing(MemberNotes notes, RequestContexts contexts, MemberHistory history) {
    this.notes = notes;
    this.contexts = contexts;
    this.history = history;
  }

  @Override
  public void afterChange(String noteId) {
    if (!contexts.awaitReads(noteId, READ_MILLIS)) {
      LOGGER.warn("Permissions changed during a read that has not ended note={}", noteId);
    }
    // Those reads can have subscribed their pages.
    notes.pages.subscriptions.endUnpermitted(noteId);
  }

  @Override
  public RequestContext request() {
    return contexts.current();
  }

  @Override
  public void beforeSharing(String noteId, Permission present, Permission wanted)
      throws IOException {
    try {
      // A later save would keep a version with the text that a user has just deleted.
      notes.saver.flush(noteId);
      if (wanted.disowns(present)) {
        history.changeReaders(
            noteId, version -> VersionReaders.seal(version, present.names(Permission.Kind.OWNERS)));
      }
    } catch (IOException e) {
      throw new IOException(
          "The note's permissions were not changed, because it must be saved before it is shared: "
              + e.getMessage(),
          e);
    }
  }
}
