// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.Map;
import org.apache.zeppelin.clustering.content.ImportOrder;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.migration.StorageChange;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.storage.remote.RemoteCopy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An administrator's decisions about the places outside the cluster. Thread-safe; methods block.
 */
public final class OutsideRequests {

  private static final Logger LOGGER = LoggerFactory.getLogger(OutsideRequests.class);

  private final Metadata metadata;

  public OutsideRequests(Metadata metadata) {
    this.metadata = metadata;
  }

  Outcome takeOver(String word, String who) {
    Place place = Place.of(word);
    if (Rehearsal.isOn(metadata.latest())) {
      return Outcome.conflict(
          "This cluster is a rehearsal. Run 'zeppelin-cluster end-rehearsal' first");
    }
    boolean allowed =
        place == Place.COPY ? RemoteCopy.takeOver(metadata) : Standings.takeOver(metadata, place);
    if (!allowed) {
      return Outcome.conflict(
          "This cluster has not read "
              + place.phrase()
              + " yet, or has none. Repeat the command when 'zeppelin-cluster status' names it");
    }
    LOGGER.info("Take-over allowed place={} by=\"{}\"", place.word(), who);
    return Outcome.done("This cluster writes " + place.phrase() + " from its next round", null);
  }

  /**
   * @param name the path or the id of a note
   */
  Outcome giveUp(String name, String who) {
    MetadataView view = metadata.latest();
    boolean changing =
        StorageChange.isShared(view)
            ? StorageChange.hasReports(view)
            : view.row(Schema.NOTE_STORE)
                .map(store -> !new ImportOrder(store).isComplete())
                .orElse(false);
    Map<String, String> awaited = changing ? StorageChange.awaited(view) : Map.of();
    for (Map.Entry<String, String> note : awaited.entrySet()) {
      if (note.getKey().equals(name) || note.getValue().equals(NoteTree.normal("/" + name))) {
        Result result =
            Blocking.await(metadata.commit(StorageChange.givingUp(view, note.getKey())));
        if (result.getCode() != ResultCode.OK) {
          return Outcome.conflict("The note has changed meanwhile. Try again");
        }
        LOGGER.warn("Note given up note={} by=\"{}\"", note.getKey(), who);
        return Outcome.done("The change does not wait for " + note.getValue() + " any more", null);
      }
    }
    return Outcome.missing(
        "No change to own storage waits for a note '" + name + "'. See 'zeppelin-cluster status'");
  }

  Outcome endRehearsal(String who) {
    if (!Rehearsal.end(metadata)) {
      return Outcome.done("This cluster is no rehearsal", null);
    }
    LOGGER.info("Rehearsal ended by=\"{}\"", who);
    return Outcome.done(
        "The rehearsal has ended. Schedules and the webhook are active. 'zeppelin-cluster status'"
            + " shows if another cluster owns the Git mirror or the copy",
        null);
  }
}
