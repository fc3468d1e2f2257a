// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.outside.Place;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.outside.Standings;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;
import org.apache.zeppelin.clustering.web.Statement.Level;

/** Says why the cluster does not act outside itself. Pure functions. */
final class OutsideHealth {

  private OutsideHealth() {}

  static Optional<Statement> rehearsal(MetadataView view) {
    return Rehearsal.isOn(view)
        ? Optional.of(
            Statement.of(
                Level.INFO,
                "This cluster is the rehearsal of a restore.",
                "Schedules, the webhook, the Git mirror and the copy of the notes are paused.",
                "To use this cluster in earnest, run 'zeppelin-cluster end-rehearsal'."))
        : Optional.empty();
  }

  /** No warning, because nothing is wrong if another cluster uses them. */
  static Optional<Statement> applications(Collection<ServerDetails> reports) {
    String commands =
        reports.stream()
            .filter(ServerDetails::isSetKillCommands)
            .flatMap(report -> report.getKillCommands().stream())
            .distinct()
            .sorted()
            .collect(Collectors.joining("; "));
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Statement.of(
                Level.INFO,
                "Applications with the identity of this cluster run without an interpreter here.",
                "They are from before the start of all servers, or of a cluster with a copy of the"
                    + " same disks. This cluster does not end them.",
                "If no such cluster runs, end them: " + commands));
  }

  /**
   * Returns the statements about a place that the settings name.
   *
   * @param usual those for a cluster that writes the place, such as its lag
   */
  static List<Statement> of(MetadataView view, Place place, List<Statement> usual) {
    if (Rehearsal.isOn(view)) {
      return List.of();
    }
    if (Standings.isAsking(view, place)) {
      List<Statement> all = new ArrayList<>(usual);
      all.add(
          Statement.of(
              Level.INFO,
              "This cluster waits before it writes " + place.phrase() + ".",
              "The servers were not stopped in order, so they could be clones of running ones. The wait ends after zeppelin.cluster.notes.owner.lease.ms, by default a minute."));
      return List.copyOf(all);
    }
    return Standings.otherOwner(view, place)
        .map(
            other -> other.isOtherLineage() ? otherLineage(place, other) : otherOwner(place, other))
        .map(List::of)
        .orElse(usual);
  }

  private static Statement otherLineage(Place place, Standings.OtherOwner other) {
    return Statement.of(
        Level.WARNING,
        "Another history of this cluster has written " + place.phrase() + ".",
        "Disks were rolled back or cloned, so notes there can be newer. This cluster writes nothing"
            + " there. The last writer was "
            + other.name()
            + ". After a rollback, revoked permissions and API tokens work again: see"
            + " \"Roll the disks back\" in docs/disasters.md.",
        changeSettings(place),
        "If only this cluster is to go on, run 'zeppelin-cluster take-over "
            + place.word()
            + (place == Place.MIRROR
                ? "'. The other texts stay in the history of the branch."
                : "'. The other texts are kept as locked notes. To unlock them, first save the newest notebook-authorization.json."));
  }

  private static String changeSettings(Place place) {
    return "If the other cluster is still in use, change "
        + (place == Place.MIRROR ? "zeppelin.cluster.mirror.branch" : "the storage's settings")
        + " on these servers.";
  }

  private static Statement otherOwner(Place place, Standings.OtherOwner other) {
    return Statement.of(
        Level.WARNING,
        "Another cluster owns " + place.phrase() + ".",
        "This cluster writes nothing there. "
            + (other.name().isEmpty()
                ? "The owner has left no readable mark, as releases before 0.4.0 do."
                : "The owner is " + other.name() + ".")
            + (other.isWatched()
                ? " If it does not renew its mark, this cluster takes over by itself."
                : ""),
        changeSettings(place),
        "If this cluster replaces it, import the newer notes that you need from there. Then run"
            + " 'zeppelin-cluster take-over "
            + place.word()
            + "'.");
  }
}
