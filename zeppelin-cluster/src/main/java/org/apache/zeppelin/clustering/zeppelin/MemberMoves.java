// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.notes.DelayedSaves;
import org.apache.zeppelin.clustering.notes.forwarding.MoveHost;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.pages.PageTurns;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;

/** Connects the moves of notes with this server's health, notes and pages. */
final class MemberMoves implements MoveHost {
  private final ClusterServices services;
  private final ZeppelinNotes notes;
  private final DelayedSaves saves;
  private final PageTurns turns;

  MemberMoves(ClusterServices services, ZeppelinNotes notes, DelayedSaves saves, PageTurns turns) {
    this.services = services;
    this.notes = notes;
    this.saves = saves;
    this.turns = turns;
  }

  @Override
  public long aloneMillis() {
    return services.settings().noteMoveMillis();
  }

  @Override
  public boolean takesNotes() {
    return services.metadata().local().format().number() >= Format.RECORDS
        && services.unready().isEmpty()
        && services.storage().map(own -> own.freeBytes() > 0).orElse(true);
  }

  @Override
  public boolean isPortable(String noteId) throws IOException {
    return !saves.has(noteId) && notes.isPortable(noteId);
  }

  @Override
  public String rounds(String noteId) throws IOException {
    return turns.rounds(noteId);
  }

  @Override
  public void continueRounds(String noteId, String rounds) throws IOException {
    turns.continueRounds(noteId, rounds);
  }
}
