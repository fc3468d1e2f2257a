// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;

/**
 * The wishes that wait for room on this server, and the settings whose warm-up has failed.
 * Thread-safe. Times are monotonic nanoseconds.
 */
public final class Wishes {

  static final int MOST = 1_000;
  static final long FIRST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long FIRST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MOST_DOUBLINGS = 6;

  private final Map<String, Waiting> byGroup = new LinkedHashMap<>();
  private final Map<String, Pause> bySetting = new HashMap<>();

  /** A wish, and the time in which it may be tried. */
  private static final class Waiting {
    private final Wish wish;
    private final long until;
    private long from;
    private int refusals;

    Waiting(Wish wish, long from, long until) {
      this.wish = wish;
      this.from = from;
      this.until = until;
    }
  }

  /** The time in which a version of a setting is not warmed. */
  private static final class Pause {
    private final long version;
    private final int failures;
    private final long until;

    Pause(long version, int failures, long now) {
      this.version = version;
      this.failures = failures;
      this.until = now + (FIRST_PAUSE_NANOS << Math.min(failures - 1, MOST_DOUBLINGS));
    }
  }

  /** Adds the wish. It joins one for the same group, which keeps its place. */
  public synchronized void add(Wish wish, long now, long until) {
    Waiting before = byGroup.get(wish.group());
    if (before != null) {
      long later = until - before.until > 0 ? until : before.until;
      byGroup.put(wish.group(), new Waiting(wish.after(before.wish), now, later));
    } else if (byGroup.size() < MOST) {
      byGroup.put(wish.group(), new Waiting(wish, now, until));
    }
  }

  /** The wishes to try now. Small processes come first, because they also start fast. */
  public synchronized List<Wish> due(long now) {
    byGroup.values().removeIf(waiting -> now - waiting.until >= 0 || isPaused(waiting.wish, now));
    return byGroup.values().stream()
        .filter(waiting -> now - waiting.from >= 0)
        .map(waiting -> waiting.wish)
        .sorted(Comparator.comparingLong(Wish::bytes))
        .collect(Collectors.toList());
  }

  private boolean isPaused(Wish wish, long now) {
    return pause(wish).filter(pause -> now - pause.until < 0).isPresent();
  }

  private Optional<Pause> pause(Wish wish) {
    return Optional.ofNullable(bySetting.get(wish.request().settingId()))
        .filter(pause -> pause.version == wish.request().settingVersion());
  }

  public synchronized int size() {
    return byGroup.size();
  }

  /** Delays a wish that no server accepts, so that it does not hold up the others. */
  public synchronized void refused(Wish wish, long now) {
    Waiting waiting = byGroup.get(wish.group());
    if (waiting != null) {
      waiting.from = now + (FIRST_DELAY_NANOS << Math.min(waiting.refusals++, MOST_DOUBLINGS));
    }
  }

  public synchronized void remove(Wish wish) {
    byGroup.computeIfPresent(wish.group(), (group, now) -> now.wish == wish ? null : now);
  }

  public synchronized void succeeded(Wish wish) {
    bySetting.remove(wish.request().settingId());
  }

  /** Drops the wishes for this version of the setting for a minute, and then twice as long. */
  public synchronized void failed(Wish wish, long now) {
    int failures = 1 + pause(wish).map(pause -> pause.failures).orElse(0);
    GroupRequest request = wish.request();
    bySetting.put(request.settingId(), new Pause(request.settingVersion(), failures, now));
  }
}
