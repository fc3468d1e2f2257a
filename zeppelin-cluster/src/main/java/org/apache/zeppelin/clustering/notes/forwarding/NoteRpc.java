// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.notes.LocalNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.NoteUses;
import org.apache.zeppelin.clustering.rpc.NoteCalls;
import org.apache.zeppelin.clustering.rpc.wire.BrowserAnswer;
import org.apache.zeppelin.clustering.rpc.wire.BrowserMessage;
import org.apache.zeppelin.clustering.rpc.wire.BrowserRef;
import org.apache.zeppelin.clustering.rpc.wire.BrowserTexts;
import org.apache.zeppelin.clustering.rpc.wire.NotOwnerException;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.rpc.wire.RestCall;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles calls from other servers about notes. */
final class NoteRpc implements NoteCalls {

  private static final Logger LOGGER = LoggerFactory.getLogger(NoteRpc.class);

  private final String self;
  private final NoteOwners owners;
  private final NoteUses uses;
  private final LocalNotes notes;
  private final BooleanSupplier ownStorage;
  private final RemoteBrowsers remoteBrowsers;
  private final BrowserInbox inbox;
  private final Reopener reopener;
  private final RestCalls rest;

  /**
   * @param ownStorage whether the servers keep the notes on their own disks
   */
  NoteRpc(
      String self,
      NoteOwners owners,
      NoteUses uses,
      LocalNotes notes,
      BooleanSupplier ownStorage,
      RemoteBrowsers remoteBrowsers,
      BrowserInbox inbox,
      Reopener reopener,
      RestCalls rest) {
    this.self = self;
    this.owners = owners;
    this.uses = uses;
    this.notes = notes;
    this.ownStorage = ownStorage;
    this.remoteBrowsers = remoteBrowsers;
    this.inbox = inbox;
    this.reopener = reopener;
    this.rest = rest;
  }

  @Override
  public BrowserAnswer browserMessage(BrowserMessage message) throws TException {
    String noteId = message.getNoteId();
    enter(noteId);
    BrowserCall call =
        new BrowserCall(
            noteId, message.isAboutViewed(), false, message.getUser(), message.getText());
    try {
      return remoteBrowsers.receive(message, call, () -> uses.exit(noteId));
    } catch (RuntimeException e) {
      LOGGER.warn(
          "Message of a remote browser failed server={} release={}",
          message.getBrowser().getServer(),
          message.getRelease(),
          e);
      throw new RefusedException(self + " could not execute the request: " + e);
    }
  }

  /** Begins a use of the note. The caller must end it with {@link NoteUses#exit}. */
  private void enter(String noteId) throws NotOwnerException, UnavailableException {
    if (!uses.enter(noteId)) {
      throw new NotOwnerException(self + " is releasing note " + noteId + " for other servers");
    }
    boolean owner = false;
    try {
      requireOwner(noteId);
      owner = true;
    } finally {
      if (!owner) {
        uses.exit(noteId);
      }
    }
  }

  /**
   * Checks that this server owns the note. If it does not, the calling server looks up the owner
   * again.
   */
  private void requireOwner(String noteId) throws NotOwnerException, UnavailableException {
    if (owners.owns(noteId)) {
      return;
    }
    try {
      // The entry may name this server while the claim is being committed or the note is being
      // read. In that case, {@code otherOwner} waits.
      if (owners.known(noteId).filter(self::equals).isPresent()
          && owners.otherOwner(noteId, true).isEmpty()) {
        return;
      }
    } catch (IOException e) {
      throw new UnavailableException(e.getMessage());
    }
    throw new NotOwnerException(self + " does not own note " + noteId);
  }

  @Override
  public void browserLeft(BrowserRef browser) {
    remoteBrowsers.left(browser);
  }

  @Override
  public void browserTexts(BrowserTexts texts) {
    if (inbox.take(texts)) {
      reopener.lost(texts.getServer());
    }
  }

  @Override
  public RestAnswer rest(RestCall call) throws TException {
    enter(call.getNoteId());
    return rest.begin(call, () -> uses.exit(call.getNoteId()));
  }

  @Override
  public String takeNote(String noteId) throws TException {
    try {
      return owners.take(noteId);
    } catch (IOException e) {
      throw new UnavailableException(e.getMessage());
    }
  }

  @Override
  public void followTree(long index) throws UnavailableException {
    try {
      notes.followed(index);
    } catch (MetadataException e) {
      throw new UnavailableException(e.getMessage());
    }
  }

  /** A server of an earlier release must not move a file that this server may be writing. */
  @Override
  public void lockPaths(long treeLock, List<String> noteIds) throws UnavailableException {
    if (!ownStorage.getAsBoolean()) {
      throw new UnavailableException(self + " lets its notes move when all servers are upgraded");
    }
  }

  @Override
  public RestAnswer restAnswer(String pending) throws TException {
    return rest.later(pending);
  }
}
