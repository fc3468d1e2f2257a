// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/**
 * Commits commands of another subsystem in the request of a save, which spares them a log entry of
 * their own. They never make the save fail. Each method concerns the calling thread.
 */
public final class ExtraCommands {

  private final ThreadLocal<Offer> offers = new ThreadLocal<>();

  /** Saves a note on the calling thread. */
  @FunctionalInterface
  public interface Save {
    void run() throws IOException;
  }

  private static final class Offer {
    private final String noteId;
    private final List<Command> commands;
    private OptionalLong index = OptionalLong.empty();

    private Offer(String noteId, List<Command> commands) {
      this.noteId = noteId;
      this.commands = commands;
    }
  }

  ExtraCommands() {}

  /**
   * Runs the save, and adds the commands to its first request.
   *
   * @return their log index; empty if they were not committed
   * @throws IOException if the save has failed; the commands may have been committed
   */
  public OptionalLong commitWith(String noteId, List<Command> commands, Save save)
      throws IOException {
    Offer offer = new Offer(noteId, commands);
    offers.set(offer);
    try {
      save.run();
      return offer.index;
    } finally {
      offers.remove();
    }
  }

  /** Commits the commands of a save. The result is about these alone. */
  Result commit(Metadata metadata, String noteId, List<Command> ofSave) {
    Offer offer = offers.get();
    if (offer != null && offer.noteId.equals(noteId)) {
      offers.remove();
      List<Command> all = new ArrayList<>(ofSave);
      all.addAll(offer.commands);
      Result result = Blocking.await(metadata.commit(all));
      if (result.getCode() == ResultCode.OK) {
        offer.index = OptionalLong.of(result.getIndex());
        return result;
      }
    }
    return Blocking.await(metadata.commit(ofSave));
  }
}
