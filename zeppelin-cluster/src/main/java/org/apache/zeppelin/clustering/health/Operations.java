// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.probe.PortRange;
import org.apache.zeppelin.clustering.servers.wire.FailingOperation;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Counts what fails for the users of this server. Callers leave out the mistakes of users. Failures
 * are followed for each kind of operation, and for each subject, so that successes with one note
 * hide no failures with another. Thread-safe; it holds no lock while an operation runs.
 */
public final class Operations {

  /** After this time, a step of background work counts as hanging, unless it has its own limit. */
  public static final long STEP_HANGS_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private static final int MAX_SUBJECTS = 1_000;
  private static final int MAX_REPORTS = 3;
  private static final int MAX_CAUSE_LENGTH = 600;
  private static final String ANY = "";
  private static final String PORT =
      "Check the network, the firewall of the service port, and the certificates of both servers.";

  /** The operations that are counted. Their names are part of heartbeats and metrics. */
  public enum Kind {
    SAVE(
        "Saving notes",
        "note",
        "Edits are not saved, and paragraphs may not start.",
        "Check the storage of notes: its free space, its rights and its network."),
    OPEN(
        "Opening notes",
        "note",
        "Users cannot read or change these notes.",
        "Check the storage of notes: its rights and its network."),
    FORWARD(
        "Forwarding requests",
        "to",
        "Users cannot work with notes that another server has open.",
        PORT),
    METADATA(
        "Using the metadata",
        "to",
        "Edits, runs and logins wait or fail.",
        "Check the disks of zeppelin.cluster.dir, and the network between the servers."),
    START(
        "Starting interpreters",
        "interpreter",
        "Paragraphs that need a new process fail.",
        "Check the setting of the interpreter, and the servers that the error names."),
    PLACEMENT(
        "Placing interpreters",
        "to",
        "Other servers start these processes instead, later and without the files of their home."
            + " Runs that nobody watches wait.",
        "Check Java, the interpreter, and the directories of logs and pids on the called server."),
    SEND(
        "Running paragraphs",
        "interpreter",
        "These paragraphs wait or fail before their code begins.",
        "Check the setting of the interpreter, its process and the network to it."),
    LOGIN(
        "Logging in",
        "realm",
        "Users cannot log in. Present logins go on.",
        "Check the directory server or database that shiro.ini names, and the realm's account."),
    ROLES(
        "Reading roles",
        "user",
        "Users keep their last roles for a few minutes. Then their requests fail.",
        "Check the directory server or database that shiro.ini names."),
    SETTING(
        "Changing interpreter settings",
        "key",
        "The server can have other settings than the cluster.",
        "Check that Zeppelin can write its directory conf. Then save the setting again."),
    REQUEST(
        "Answering requests",
        "for",
        "Pages and programs wait, or get errors.",
        "If requests hang, take a thread dump with kill -QUIT, and restart the server."),

    // The probes, which stand in for users while nobody works.
    PROBE("Calling other servers", "to", "Edits and runs that need both servers fail.", PORT),
    STORAGE(
        "Checking the storage",
        "at",
        "Opening and saving notes can wait or fail.",
        "Check its mount, its rights and its network. If it is only slow, raise"
            + " zeppelin.cluster.disk.timeout.ms."),
    DIRECTORY(
        "Checking the working directory",
        "at",
        "Interpreters that use files start on the servers that have the shared folder, or wait.",
        "Mount the same folder at zeppelin.cluster.interpreter.working.dir on all servers, and let"
            + " Zeppelin's user write to it. No restart is needed."),
    TAKEOVER(
        "Checking the ports for a takeover",
        "to",
        "Work goes on, but a drain may never end, and runs can hang after a crash of a server.",
        PortRange.OPEN + ". If an address is wrong, set ZEPPELIN_LOCAL_IP on its server."),
    WEBHOOK(
        "Posting to the webhook",
        "run",
        "Nobody gets a message about failed or late runs.",
        "Check the receiver, and the URL in zeppelin.cluster.runs.webhook.url.file. This warning"
            + " ends with the server's next delivery or restart, or after a day."),
    BACKGROUND(
        "Background work",
        "task",
        "The server keeps trying. Its other work goes on.",
        "Remove the cause that the error names. No restart is needed. If a task hangs, take a"
            + " thread dump with kill -QUIT.");

    public final String activity;

    /** The word before the subject of a failure, such as the id of a note or of a server. */
    public final String beforeSubject;

    public final String effect;
    public final String advice;

    Kind(String activity, String beforeSubject, String effect, String advice) {
      this.activity = activity;
      this.beforeSubject = beforeSubject;
      this.effect = effect;
      this.advice = advice;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final LongSupplier nanoTicker;
  private final Map<Kind, Map<String, Spell>> spells = new EnumMap<>(Kind.class);

  /** See {@link #failedUntilMended}. */
  private final Map<Kind, Spell> unmended = new EnumMap<>(Kind.class);

  /** The attempts in {@link #count} and {@link #watchStep}, the oldest first. */
  private final Queue<Attempt> unfinished = new ConcurrentLinkedQueue<>();

  private volatile Supplier<Map<String, Long>> schedulers = Map::of;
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
  public final class Attempt {
    private final Kind kind;
    private final String subject;
    private final Set<String> keys;
    private final long begun = nanoTicker.getAsLong();
    private long hangingNanos = Spell.HANGING_NANOS;

    private Attempt(Kind kind, String subject, String... keys) {
      this.kind = kind;
      this.subject = subject;
      this.keys = Set.copyOf(List.of(keys));
    }

    public void succeeded() {
      synchronized (Operations.this) {
        long now = nanoTicker.getAsLong();
        for (String key : keys) {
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
      String text = shortened(cause);
      synchronized (Operations.this) {
        long now = nanoTicker.getAsLong();
        for (String key : keys) {
          Spell spell = spell(kind, key, now).orElseGet(() -> new Spell(begin()));
          spell.failed(subject, text, now);
          spells.get(kind).put(key, spell);
        }
        Collection<Spell> all = spells.get(kind).values();
        while (all.size() > MAX_SUBJECTS) {
          all.remove(
              Collections.max(all, Comparator.comparingLong(it -> it.sinceLastFailure(now))));
        }
      }
    }

    /**
     * @param cause empty for a success
     */
    public void ended(Optional<String> cause) {
      cause.ifPresentOrElse(this::failed, this::succeeded);
    }

    private long begin() {
      return begun - since > 0 ? begun : since;
    }
  }

  /** Call this before an operation that has a timeout. */
  public Attempt begin(Kind kind, String subject) {
    return new Attempt(kind, subject, ANY, subject);
  }

  /**
   * For a subject that can be broken in part, such as an interpreter on one machine. Successes of
   * other parts hide no failures of this one.
   */
  public Attempt begin(Kind kind, String subject, String part) {
    return new Attempt(kind, subject, ANY, subject, subject + " " + part);
  }

  /** Counts a failure of background work for one key, which is tried until it is mended. */
  public synchronized void keyFailed(String subject, Throwable failure) {
    long now = nanoTicker.getAsLong();
    spells
        .get(Kind.BACKGROUND)
        .computeIfAbsent(subject, any -> new Spell(now))
        .failed(subject, shortened(describe(failure)), now);
  }

  /** Ends the report of {@link #keyFailed} at once. */
  public synchronized void keyMended(String subject) {
    spells.get(Kind.BACKGROUND).remove(subject);
  }

  /**
   * Reports a single failure of an operation that is too rare to fail twice. The report lasts until
   * {@link #mended}, or for a day.
   */
  public synchronized void failedUntilMended(Kind kind, String subject, String cause) {
    long now = nanoTicker.getAsLong();
    unmended.computeIfAbsent(kind, any -> new Spell(now)).failed(subject, shortened(cause), now);
  }

  public synchronized void mended(Kind kind) {
    unmended.remove(kind);
  }

  private static String shortened(String cause) {
    return Ascii.truncate(Words.printable(cause), MAX_CAUSE_LENGTH, "...");
  }

  /** Code whose outcome is counted. */
  @FunctionalInterface
  public interface Operation<T, E extends Exception> {
    T run() throws E;
  }

  /**
   * Runs an operation and counts its outcome. It also counts as failing while it hangs.
   *
   * @param fault returns the cause of a failure; empty for a mistake of the user
   */
  public <T, E extends Exception> T count(
      Kind kind,
      String subject,
      Operation<T, E> operation,
      Function<Throwable, Optional<Throwable>> fault)
      throws E {
    Attempt attempt = begin(kind, subject);
    unfinished.add(attempt);
    try {
      T result = operation.run();
      attempt.succeeded();
      return result;
    } catch (Throwable e) {
      fault.apply(e).ifPresent(attempt::failed);
      throw e;
    } finally {
      unfinished.remove(attempt);
    }
  }

  /** Runs a step of background work, and reports it while it takes longer than the limit. */
  public <T, E extends Exception> T watchStep(
      String subject, long limitMillis, Operation<T, E> step) throws E {
    Attempt attempt = new Attempt(Kind.BACKGROUND, subject);
    attempt.hangingNanos = TimeUnit.MILLISECONDS.toNanos(limitMillis);
    unfinished.add(attempt);
    try {
      return step.run();
    } finally {
      unfinished.remove(attempt);
    }
  }

  /**
   * Also reports the steps that hang on threads outside of the reconciler.
   *
   * @param busyNanos how long the present step of each thread runs; must not block
   */
  public void watchSchedulers(Supplier<Map<String, Long>> busyNanos) {
    schedulers = busyNanos;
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
    unmended.values().removeIf(spell -> spell.sinceLastFailure(now) > TimeUnit.DAYS.toNanos(1));
    unmended.forEach((kind, spell) -> all.add(spell.describe(kind.word(), now)));
    return all;
  }

  private Stream<FailingOperation> hanging(Kind kind, long now) {
    Map<String, Long> threads = kind == Kind.BACKGROUND ? schedulers.get() : Map.of();
    return Stream.concat(
        unfinished.stream()
            .filter(it -> it.kind == kind && now - it.begin() >= it.hangingNanos)
            .map(it -> hangs(kind, it.subject, now - it.begun)),
        threads.entrySet().stream()
            .filter(it -> it.getValue() >= TimeUnit.MILLISECONDS.toNanos(STEP_HANGS_MILLIS))
            .map(it -> hangs(kind, it.getKey(), it.getValue())));
  }

  private static FailingOperation hangs(Kind kind, String subject, long nanos) {
    return new FailingOperation(
        kind.word(), subject, 1, TimeUnit.NANOSECONDS.toMillis(nanos), "The operation hangs");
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
