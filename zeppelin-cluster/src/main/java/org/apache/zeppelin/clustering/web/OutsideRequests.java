// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.outside.Standings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets an administrator allow the cluster to act outside itself. Thread-safe; methods block. */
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
    if (!Standings.takeOver(metadata, place)) {
      return Outcome.conflict(
          "This cluster has not read "
              + place.phrase()
              + " yet, or has none. Repeat the command when 'zeppelin-cluster status' names it");
    }
    LOGGER.info("Take-over allowed place={} by=\"{}\"", place.word(), who);
    return Outcome.done("This cluster writes " + place.phrase() + " from its next round", null);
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
