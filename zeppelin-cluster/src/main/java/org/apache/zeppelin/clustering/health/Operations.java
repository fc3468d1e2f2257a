// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Counts what fails for the users of this server. Callers leave out the mistakes of users. Failures
 * are followed for each kind of operation, and for each subject, so that successes with one note
 * hide no failures with another. Thread-safe; no method blocks.
 */
public final class Operations {

  private static final int MAX_SUBJECTS = 1_000;
  private static final int MAX_REPORTS = 3;
  private static final int MAX_CAUSE_LENGTH = 600;
  private static final String ANY = "";

  /** The operations that are counted. Their names are part of heartbeats and metrics. */
  public enum Kind {
    /** The subject is the id of the note. */
    SAVE(true),
    /** The subject is the id of the note. */
    OPEN(true),
    /** The subject is the id of the note's owner. */
    FORWARD(false),
    /** Has no subject. */
    COMMIT(false),
    /** The subject is the name of the interpreter setting. */
    START(false),
    /** The subject is the name of the interpreter setting. */
    SEND(false),
    /** The subject is the name of the realm. */
    LOGIN(true),
    /** A REST call without any input of the user. The subject is its path. */
    REQUEST(false),
    /** Stands in for users while nobody works. The subject is the id of the called server. */
    PROBE(false);

    /** True if the operation has no timeout, so that it may never fail. */
    private final boolean canHang;

    Kind(boolean canHang) {
      this.canHang = canHang;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final LongSupplier nanoTicker;
  private final Map<Kind, Map<String, Spell>> spells = new EnumMap<>(Kind.class);

  /** The attempts that can hang and have not ended, the oldest first. */
  private final Set<Attempt> unfinished = new LinkedHashSet<>();

  private long since;

  /**
   * @param nanoTicker monotonic nanoseconds
   */
  public Operations(LongSupplier nanoTicker) {
    this.nanoTicker = nanoTicker;
    this.since = nanoTicker.getAsLong();
    Stream.of(Kind.values()).forEach(kind -> spells.put(kind, new TreeMap<>()));
  }

  /** One execution of an operation. Without an outcome, it does not count. */
  public final class Attempt implements AutoCloseable {
    private final Kind kind;
    private final String subject;
    private final long begun = nanoTicker.getAsLong();

    private Attempt(Kind kind, String subject) {
      this.kind = kind;
      this.subject = subject;
    }

    public void succeeded() {
      synchronized (Operations.this) {
        long now = nanoTicker.getAsLong();
        for (String key : List.of(ANY, subject)) {
          spell(kind, key, now).ifPresent(Spell::succeeded);
        }
      }
    }

    public void failed(Throwable failure) {
      failed(describe(failure));
    }

    /**
     * @param cause for administrators
     */
    public void failed(String cause) {
      String text = Ascii.truncate(Words.printable(cause), MAX_CAUSE_LENGTH, "...");
      synchronized (Operations.this) {
        long now = nanoTicker.getAsLong();
        for (String key : new TreeSet<>(List.of(ANY, subject))) {
          Spell spell = spell(kind, key, now).orElseGet(() -> new Spell(begin()));
          spell.failed(subject, text, now);
          if (key.equals(ANY) || spells.get(kind).size() < MAX_SUBJECTS) {
            spells.get(kind).put(key, spell);
          }
        }
      }
    }

    private long begin() {
      return begun - since > 0 ? begun : since;
    }

    /** Needed only for saves, openings and logins, which count as failing while they hang. */
    @Override
    public void close() {
      synchronized (Operations.this) {
        unfinished.remove(this);
      }
    }
  }

  /** Call this before an operation. {@link Kind} describes the subject. */
  public synchronized Attempt begin(Kind kind, String subject) {
    Attempt attempt = new Attempt(kind, subject);
    if (kind.canHang) {
      unfinished.add(attempt);
    }
    return attempt;
  }

  private Optional<Spell> spell(Kind kind, String key, long now) {
    return Optional.ofNullable(spells.get(kind).get(key)).filter(spell -> !spell.isOver(now));
  }

  /**
   * Forgets the failures so far. Call this when a server is lost or returns: health names that
   * cause anyway, and other failures soon come again.
   */
  public synchronized void forget() {
    since = nanoTicker.getAsLong();
    spells.values().forEach(Map::clear);
  }

  /** The operations that keep failing, with a few subjects for each kind. */
  public synchronized List<FailingOperation> failing() {
    long now = nanoTicker.getAsLong();
    List<FailingOperation> all = new ArrayList<>();
    spells.forEach(
        (kind, ofKind) -> {
          ofKind.values().removeIf(spell -> spell.isOver(now));
          Map<String, FailingOperation> bySubject = new LinkedHashMap<>();
          Stream.concat(
                  ofKind.values().stream().flatMap(it -> it.report(kind.word(), now).stream()),
                  hanging(kind, now))
              .forEach(report -> bySubject.putIfAbsent(report.getSubject(), report));
          bySubject.values().stream().limit(MAX_REPORTS).forEach(all::add);
        });
    return all;
  }

  private Stream<FailingOperation> hanging(Kind kind, long now) {
    return unfinished.stream()
        .filter(attempt -> attempt.kind == kind && now - attempt.begin() >= Spell.HANGING_NANOS)
        .map(
            attempt ->
                new FailingOperation(
                    kind.word(),
                    attempt.subject,
                    1,
                    TimeUnit.NANOSECONDS.toMillis(now - attempt.begun),
                    "The operation hangs"));
  }

  /** A message for users often leaves out the root cause. */
  private static String describe(Throwable failure) {
    String text = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    Throwable root = Throwables.getRootCause(failure);
    String reason = root.getMessage() == null ? root.toString() : root.getMessage();
    // The message of such an exception can be only a path.
    boolean bare = root instanceof FileSystemException && !text.contains(root.toString());
    return text.contains(reason) && !bare ? text : text + " (" + root + ")";
  }
}
