// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.content.VersionReaders;
import org.apache.zeppelin.clustering.health.Operations.Kind;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.WebhookEntry;
import org.apache.zeppelin.clustering.outside.Rehearsal;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the messages of the {@link Webhook} until they are delivered or given up, and sends them.
 *
 * <p>The message about an ended run is committed with that end, so no crash separates the two. It
 * names the session of its sender. When that session has ended, another server takes over, and may
 * repeat a message that has arrived.
 *
 * <p>Messages about late runs are only in memory, because the next server finds them again.
 *
 * <p>Life cycle: new, {@link #start started}, {@link #close closed}. Thread-safe.
 *
 * <p>A message does not end with its note, because a pipeline can remove the note right after the
 * run. Backups leave it out, so a restored cluster repeats none. If no server has a webhook, unsent
 * messages stay.
 */
public final class Outbox implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Outbox.class);
  private static final long CHECK_MILLIS = 1_000;

  /** Health names a receiver that has asked for pauses of this length without a delivery. */
  private static final long PATIENCE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private final Metadata metadata;
  private final Servers servers;
  private final Config settings;
  private final Webhook webhook;
  private final Task task;
  private final Task resumption;
  private final AtomicLong failures = new AtomicLong();

  /** The ids of the runs whose end is being committed without its message. */
  private final Set<String> uncommitted = ConcurrentHashMap.newKeySet();

  /** The bodies of the messages that have no row, by id. */
  private final Map<String, String> inMemory = new ConcurrentHashMap<>();

  /** The number of failed attempts of this server, by id. */
  private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

  /** The messages that need no further attempt, until this server's copy lacks their rows. */
  private final Set<String> settled = ConcurrentHashMap.newKeySet();

  /** True while the rate limit of the receiver holds back all messages. */
  private volatile boolean paused;

  /** The sum of these pauses since the last delivery. */
  private final AtomicLong pausedMillis = new AtomicLong();

  public Outbox(Metadata metadata, Servers servers, Config settings, Webhook webhook) {
    this.metadata = metadata;
    this.servers = servers;
    this.settings = settings;
    this.webhook = webhook;
    this.task =
        servers
            .reconciler()
            .task("webhook", this::send)
            .keys(this::storedIds)
            .backOff(settings.get(Settings.RUNS_WEBHOOK_RETRY_MS), TimeUnit.DAYS.toMillis(1));
    this.resumption = servers.reconciler().action("webhook-pause", this::resume);
  }

  private void resume() {
    paused = false;
    inMemory.keySet().forEach(task::wake);
    task.wake();
  }

  /** Reports the runs that this server ends, or finds late. Call this before the first run. */
  public void follow(RunCoordinator runs) {
    runs.commitWithEnd(this::commands);
    runs.addListener(this::ended);
    runs.addLateListener(this::late);
  }

  public void start() {
    task.every(CHECK_MILLIS);
  }

  /** Returns the commands that must be committed with the end of this run. Does not block. */
  List<Command> commands(Run run) {
    MetadataView view = metadata.local();
    if (!isWanted(view, run)) {
      return List.of();
    }
    if (isFull(view)) {
      uncommitted.add(run.id());
      return List.of();
    }
    uncommitted.remove(run.id());
    WebhookEntry message = new WebhookEntry(body(view, run), servers.session().orElse(""));
    return List.of(Schema.WEBHOOK_MESSAGES.put(Webhook.id(run), message));
  }

  /** Call this when the end of a run is committed with its {@link #commands}. Does not block. */
  void ended(Run run) {
    if (uncommitted.remove(run.id())) {
      keepInMemory(run);
    } else if (Webhook.selects(settings, run)) {
      task.wake(Webhook.id(run));
    }
  }

  /** Reports a run that is overdue, or waits too long. Does not block. */
  void late(Run run) {
    if (isWanted(metadata.local(), run)) {
      // Receivers can rely on "end" in every post. For a late run, it is the time of the report.
      keepInMemory(run.toBuilder().endMillis(System.currentTimeMillis()).build());
    }
  }

  /** The number of messages that this server has given up without a delivery. */
  public long failures() {
    return failures.get();
  }

  private boolean isWanted(MetadataView view, Run run) {
    return Webhook.selects(settings, run) && !Rehearsal.isOn(view);
  }

  private boolean isFull(MetadataView view) {
    return view.rows(Schema.WEBHOOK_MESSAGES).size() + inMemory.size()
        >= settings.get(Settings.RUNS_WEBHOOK_QUEUE_MAX);
  }

  private String body(MetadataView view, Run run) {
    boolean isPublic =
        view.value(Schema.PERMISSIONS, run.noteId()).filter(VersionReaders::isPublic).isPresent();
    return webhook.body(run, view.notes().path(run.noteId()), isPublic);
  }

  private void keepInMemory(Run run) {
    MetadataView view = metadata.local();
    String id = Webhook.id(run);
    if (isFull(view)) {
      lost(id, "the queue is full (zeppelin.cluster.runs.webhook.queue.max)");
    } else {
      inMemory.put(id, body(view, run));
      task.wake(id);
    }
  }

  /** Oldest first. */
  private List<String> storedIds() {
    List<Row<WebhookEntry>> rows = metadata.local().rows(Schema.WEBHOOK_MESSAGES);
    rows.sort(Comparator.comparingLong(Row::epoch));
    List<String> ids = new ArrayList<>();
    rows.forEach(row -> ids.add(row.id()));
    return ids;
  }

  private boolean send(String id) throws InterruptedException {
    if (paused) {
      return true;
    }
    String body = inMemory.get(id);
    if (body != null) {
      if (!attempt(id, body)) {
        // The end of a pause wakes the message without a back-off.
        return paused;
      }
      inMemory.remove(id);
      return true;
    }
    MetadataView view = metadata.local();
    Optional<Row<WebhookEntry>> row = view.row(Schema.WEBHOOK_MESSAGES, id);
    if (row.isPresent() && !settled.contains(id)) {
      if (!take(view, row.get())) {
        attempts.remove(id);
        return true;
      }
      if (!attempt(id, row.get().value().getBody())) {
        return paused;
      }
      settled.add(id);
    }
    if (row.isPresent()) {
      commit(Schema.WEBHOOK_MESSAGES.remove(id));
    }
    attempts.remove(id);
    settled.remove(id);
    return true;
  }

  /** Returns whether this server is the sender. If not, the next round checks again. */
  private boolean take(MetadataView view, Row<WebhookEntry> row) {
    Optional<String> own = servers.session();
    String sender = row.value().getSenderSession();
    if (own.isEmpty() || view.session(sender).isPresent()) {
      return own.equals(Optional.of(sender));
    }
    WebhookEntry taken = row.value().deepCopy().setSenderSession(own.get());
    return commit(Schema.WEBHOOK_MESSAGES.set(row.id(), row.version(), taken));
  }

  private boolean commit(Command command) {
    Result result = Blocking.await(metadata.commit(List.of(command)));
    Blocking.await(metadata.applied(result.getIndex()));
    return result.getCode() == ResultCode.OK;
  }

  /** Returns false if the message needs a further attempt. */
  private boolean attempt(String id, String body) throws InterruptedException {
    Optional<Webhook.Failure> failure = webhook.post(body);
    if (failure.isEmpty()) {
      pausedMillis.set(0);
      servers.operations().mended(Kind.WEBHOOK);
    } else if (failure.get().pauseMillis() > 0) {
      pause(id, failure.get());
      return false;
    } else {
      int attempt = attempts.merge(id, 1, Integer::sum);
      if (failure.get().passing() && attempt < settings.get(Settings.RUNS_WEBHOOK_ATTEMPTS_MAX)) {
        return false;
      }
      lost(id, failure.get().reason() + " in attempt " + attempt);
    }
    attempts.remove(id);
    return true;
  }

  /** A refusal by a rate limit counts as no attempt. */
  private void pause(String id, Webhook.Failure limit) {
    paused = true;
    resumption.wakeAfter(limit.pauseMillis());
    if (pausedMillis.addAndGet(limit.pauseMillis()) > PATIENCE_MILLIS) {
      servers.operations().failedUntilMended(Kind.WEBHOOK, id, limit.reason());
    }
  }

  private void lost(String id, String reason) {
    LOGGER.warn("Webhook not delivered run={} reason={}", id, reason);
    failures.incrementAndGet();
    servers.operations().failedUntilMended(Kind.WEBHOOK, id, reason);
  }

  /** Sends what is due for up to 5 s. The next server sends the stored messages that are left. */
  @Override
  public void close() {
    task.finish();
    resumption.close();
    if (!inMemory.isEmpty()) {
      LOGGER.warn("Webhook not delivered runs={} reason=this server stops", inMemory.size());
    }
  }
}
