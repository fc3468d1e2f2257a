// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.notes.forwarding.MoveHost;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.notes.saves.RequestContexts;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;

/** Connects the moves of notes with this server's health, notes and pages. */
final class MemberMoves implements MoveHost {
  private final ClusterServices services;
  private final ZeppelinNotes notes;
  private final NoteSaver saver;
  private final RequestContexts contexts;

  MemberMoves(
      ClusterServices services, ZeppelinNotes notes, NoteSaver saver, RequestContexts contexts) {
    this.services = services;
    this.notes = notes;
    this.saver = saver;
    this.contexts = contexts;
  }

  @Override
  public long aloneMillis() {
    return services.config().get(Settings.NOTE_MOVE_MS);
  }

  @Override
  public boolean takesNotes() {
    return services.unready().isEmpty() && services.storage().freeBytes() > 0;
  }

  @Override
  public boolean isPortable(String noteId) throws IOException {
    return !saver.isUnsaved(noteId) && notes.isPortable(noteId);
  }

  @Override
  public String rounds(String noteId) throws IOException {
    return contexts.rounds(noteId);
  }

  @Override
  public void continueRounds(String noteId, String rounds) throws IOException {
    contexts.continueRounds(noteId, rounds);
  }
}
