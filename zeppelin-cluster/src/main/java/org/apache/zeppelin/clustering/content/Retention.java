// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.content;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.wire.HistoryPointer;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.VersionKind;
import org.apache.zeppelin.clustering.segments.SegmentId;
import org.apache.zeppelin.clustering.segments.SegmentRef;

/**
 * Decides which automatic versions of a note stay. Lists have the newest version last. Immutable.
 */
public final class Retention {
  /** So many of the newest versions of each kind do not thin out. */
  private static final int NEWEST = 20;

  private static final long MINUTES_MILLIS = TimeUnit.MINUTES.toMillis(5);
  private static final long HOUR_MILLIS = TimeUnit.HOURS.toMillis(1);
  private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private final long changesMillis;
  private final long runsMillis;
  private final long maxBytes;

  /** Each run that users can still list has its version. */
  private final int newestRuns;

  public Retention(Config settings) {
    maxBytes = settings.get(Settings.HISTORY_NOTE_MAX_BYTES);
    changesMillis = maxBytes == 0 ? 0 : settings.get(Settings.HISTORY_CHANGES_MS);
    runsMillis = maxBytes == 0 ? 0 : settings.get(Settings.HISTORY_RUNS_MS);
    newestRuns = settings.get(Settings.RUNS_HISTORY_COUNT);
  }

  public boolean keepsChanges() {
    return changesMillis > 0;
  }

  public boolean keepsRuns() {
    return runsMillis > 0;
  }

  /** Whether some of these versions are beyond a limit. */
  public boolean isExceeded(HistoryPointer history, long nowMillis) {
    return (history.getBytes() > maxBytes && history.getCount() > 1)
        || (history.isSetOldestChangeMillis()
            && hasExpired(history.getOldestChangeMillis(), changesMillis, nowMillis))
        || (history.isSetOldestRunMillis()
            && hasExpired(history.getOldestRunMillis(), runsMillis, nowMillis));
  }

  /** With a limit of 0, a time in the future has expired too. */
  public static boolean hasExpired(long timeMillis, long limitMillis, long nowMillis) {
    return Math.max(0, nowMillis - timeMillis) >= limitMillis;
  }

  /**
   * Returns the versions that stay.
   *
   * @param present the segments of the note's text, which cost nothing
   */
  public List<StoredRevision> kept(
      List<StoredRevision> versions, Collection<SegmentRef> present, long nowMillis) {
    List<StoredRevision> kept = thinned(versions, nowMillis);
    while (kept.size() > 1 && bytes(kept, present) > maxBytes) {
      // The results of runs must not displace a deleted paragraph, nor the reverse.
      Map<Boolean, List<StoredRevision>> uses =
          kept.subList(0, kept.size() - 1).stream()
              .collect(Collectors.partitioningBy(Retention::isOfRun));
      kept.remove(
          uses.get(bytes(uses.get(true), present) > bytes(uses.get(false), present)).get(0));
    }
    return kept;
  }

  /** The first version of a period stays, so a later call chooses no other one. */
  private List<StoredRevision> thinned(List<StoredRevision> versions, long nowMillis) {
    Map<VersionKind, Integer> later = new EnumMap<>(VersionKind.class);
    versions.forEach(version -> later.merge(version.getKind(), 1, Integer::sum));
    Map<VersionKind, Long> previous = new EnumMap<>(VersionKind.class);
    List<StoredRevision> kept = new ArrayList<>();
    for (StoredRevision version : versions) {
      long time = version.getTimeMillis();
      long age = nowMillis - time;
      long period =
          age < HOUR_MILLIS ? MINUTES_MILLIS : age < DAY_MILLIS ? HOUR_MILLIS : DAY_MILLIS;
      Long before = previous.get(version.getKind());
      boolean isNew =
          later.merge(version.getKind(), -1, Integer::sum)
              < (isOfRun(version) ? newestRuns : NEWEST);
      if (!hasExpired(time, isOfRun(version) ? runsMillis : changesMillis, nowMillis)
          && (isNew || before == null || before / period != time / period)) {
        kept.add(version);
        previous.put(version.getKind(), time);
      }
    }
    return kept;
  }

  private static boolean isOfRun(StoredRevision version) {
    return version.getKind() == VersionKind.RUN || version.getKind() == VersionKind.FAILED_RUN;
  }

  private static long bytes(List<StoredRevision> versions, Collection<SegmentRef> present) {
    Set<SegmentRef> segments = Pointers.neededBy(versions);
    present.forEach(segments::remove);
    return segments.stream().mapToLong(SegmentRef::length).sum()
        + versions.stream().mapToLong(version -> Codec.encode(version).length).sum();
  }

  /** Returns the pointer to a stored list of these versions. */
  public static HistoryPointer pointer(
      SegmentRef list, List<StoredRevision> versions, Collection<SegmentRef> present) {
    HistoryPointer history =
        new HistoryPointer(Pointers.to(list), versions.size(), bytes(versions, present));
    oldest(versions, false).ifPresent(history::setOldestChangeMillis);
    oldest(versions, true).ifPresent(history::setOldestRunMillis);
    return history;
  }

  private static OptionalLong oldest(List<StoredRevision> versions, boolean ofRuns) {
    return versions.stream()
        .filter(version -> isOfRun(version) == ofRuns)
        .mapToLong(StoredRevision::getTimeMillis)
        .min();
  }

  /**
   * Adds the segments that a new text leaves to the versions. No version needs one that is newer
   * than the list.
   */
  public static void charge(
      HistoryPointer history, List<SegmentRef> earlier, List<SegmentRef> present) {
    SegmentId list = Pointers.target(history.getVersions()).id();
    history.setBytes(
        history.getBytes()
            + earlier.stream()
                .filter(segment -> segment.id().isBefore(list) && !present.contains(segment))
                .mapToLong(SegmentRef::length)
                .sum());
  }
}
