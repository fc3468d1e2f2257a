// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Queues;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.rpc.JobCalls;
import org.apache.zeppelin.clustering.rpc.RpcCall;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.jobs.JobAnswers;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.service.JobManagerService.NoteJobInfo;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the jobs of all servers for the job manager page. The jobs of a note come from its
 * owner. A note whose owner is missing or silent is read from the storage and not kept in memory.
 * Any thread may call.
 */
@TouchesZeppelin("show the jobs of all servers on the job manager page")
public final class JobPages implements JobCalls, AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(JobPages.class);
  private static final long DRAFT_MILLIS = 100;
  private static final String PAGE = "JOB_MANAGER_PAGE";
  private static final String REST = "org.apache.zeppelin.rest.";
  private static final int MAX_WAITING = 1_000;

  private final Gson gson = new Gson();
  private final ClusterServices services;
  private final ZeppelinRelease zeppelin;
  private final NoteManager notes;
  private final ZeppelinNotes storage;
  private final NoteOwners owners;
  private final NoteRights rights;
  private final Subscriptions subscriptions;
  private final Peers peers;

  /** The updates in their order. If too many wait, the oldest are dropped: newer ones follow. */
  private final Queue<String> updates = Queues.synchronizedQueue(EvictingQueue.create(MAX_WAITING));

  /** Only the task {@link #teller} uses it. */
  private final Queue<String> unsent = EvictingQueue.create(MAX_WAITING);

  private final Task teller;

  public JobPages(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      NoteManager notes,
      ZeppelinNotes storage,
      NoteOwners owners,
      NoteRights rights,
      Subscriptions subscriptions) {
    this.services = services;
    this.zeppelin = zeppelin;
    this.notes = notes;
    this.storage = storage;
    this.owners = owners;
    this.rights = rights;
    this.subscriptions = subscriptions;
    this.peers = new Peers(services.metadata(), services.clients());
    this.teller = services.servers().reconciler().action("job-pages", this::sendUpdates);
  }

  /**
   * Lists the jobs of the notes that the user owns.
   *
   * @return null when the page is disabled, which Zeppelin reports itself
   */
  public List<NoteJobInfo> list(
      AuthorizationService permissions,
      long sinceMillis,
      ServiceContext context,
      ServiceCallback<List<NoteJobInfo>> callback)
      throws IOException {
    if (!services.settings().zeppelin().isJobManagerEnabled()) {
      return null;
    }
    List<JsonObject> found = own();
    // Zeppelin also calls this after each change of a note. Such a call only concerns notes of this
    // server.
    if (sinceMillis == 0 || callback.getClass().getName().startsWith(REST)) {
      found.addAll(ofOthers());
      found.addAll(stored(context.getUserAndRoles(), found));
    }
    List<NoteJobInfo> jobs = new ArrayList<>();
    for (JsonObject job : found) {
      String noteId = job.get("noteId").getAsString();
      // In this order: Zeppelin's check passes for a note that was removed meanwhile.
      if (job.get("unixTimeLastRun").getAsLong() > sinceMillis
          && permissions.isOwner(context.getUserAndRoles(), noteId)
          && services.metadata().local().notes().path(noteId).isPresent()) {
        jobs.add(gson.fromJson(job, NoteJobInfo.class));
      }
    }
    callback.onSuccess(jobs, context);
    return jobs;
  }

  private List<JsonObject> own() {
    List<JsonObject> jobs = new ArrayList<>();
    for (String noteId : owners.owned()) {
      if (!notes.getNotesInfo().containsKey(noteId)) {
        continue;
      }
      try {
        jobs.add(
            zeppelin.withNote(
                notes,
                noteId,
                false,
                note -> json(new NoteJobInfo(new JobAnswers(null).of(note)))));
      } catch (IOException | RuntimeException | Error e) {
        LOGGER.warn("Job of a note not listed note={}: {}", noteId, e.toString());
      }
    }
    return jobs;
  }

  private JsonObject json(NoteJobInfo job) {
    return gson.toJsonTree(job).getAsJsonObject();
  }

  private List<JsonObject> ofOthers() {
    List<JsonObject> jobs = new ArrayList<>();
    Map<String, String> answers =
        peers.callOthers(
            services.servers().id(),
            callMillis(),
            client -> client.noteJobs(),
            (other, e) ->
                LOGGER.warn("Jobs of a server not listed, no answer server={}", other, e));
    for (String answer : answers.values()) {
      for (JsonElement job : gson.fromJson(answer, JsonArray.class)) {
        jobs.add(job.getAsJsonObject());
      }
    }
    return jobs;
  }

  private long callMillis() {
    return services.config().get(Settings.CALL_TIMEOUT_MS);
  }

  /** Reads only the notes that the user may see on the page. */
  private List<JsonObject> stored(Set<String> names, List<JsonObject> found) throws IOException {
    Set<String> missing = new TreeSet<>(notes.getNotesInfo().keySet());
    found.forEach(job -> missing.remove(job.get("noteId").getAsString()));
    List<JsonObject> jobs = new ArrayList<>();
    for (String noteId : rights.allowed(Right.OWN, missing, names)) {
      try {
        HeapRoom.OWN
            .withoutWaiting(() -> storage.storedWithJobs(noteId))
            .ifPresent(note -> jobs.add(json(new NoteJobInfo(note))));
      } catch (IOException | RuntimeException | Error e) {
        LOGGER.warn("Job of a note not listed note={}: {}", noteId, e.toString());
      }
    }
    return jobs;
  }

  /**
   * Sends a message of Zeppelin for the job manager page to the pages of all servers.
   *
   * @return false when the message is not for the job manager page
   */
  public boolean tell(String noteId, Message message) {
    if (!PAGE.equals(noteId)) {
      return false;
    }
    updates.add(message.toJson());
    teller.wake();
    return true;
  }

  private void sendUpdates() {
    while (!updates.isEmpty()) {
      unsent.add(updates.remove());
    }
    // Zeppelin reports a new note before its first save, when nobody has a right to it yet.
    Set<String> drafts = services.metadata().local().versions(Schema.DRAFTS).keySet();
    for (Iterator<String> next = unsent.iterator(); next.hasNext(); ) {
      String text = next.next();
      if (drafts.stream().anyMatch(noteId -> text.contains('"' + noteId + '"'))) {
        teller.wakeAfter(DRAFT_MILLIS);
        continue;
      }
      next.remove();
      jobsChanged(text);
      peers.callOthers(
          services.servers().id(),
          callMillis(),
          RpcCall.of(client -> client.jobsChanged(text)),
          (other, e) -> LOGGER.debug("Changed jobs not sent server={}", other, e));
    }
  }

  @Override
  public String noteJobs() {
    return gson.toJson(own());
  }

  /**
   * Sends each user only the jobs of notes that the user owns. Zeppelin would send them to all
   * pages.
   */
  @Override
  public void jobsChanged(String message) {
    subscriptions.tell(PAGE, names -> ofOwner(message, names));
  }

  /**
   * Returns the message with only the jobs of notes that the user owns; empty when there are none.
   */
  private Optional<String> ofOwner(String text, Set<String> names) {
    JsonObject message = gson.fromJson(text, JsonObject.class);
    JsonObject running = message.getAsJsonObject("data").getAsJsonObject("noteRunningJobs");
    JsonArray all = running == null ? null : running.getAsJsonArray("jobs");
    if (all == null || all.size() == 0 || isRemoval(all)) {
      // Messages without jobs, such as the number of browsers on the page, are for all users.
      return Optional.of(text);
    }
    Map<String, JsonElement> jobs = new LinkedHashMap<>();
    all.forEach(job -> jobs.put(job.getAsJsonObject().get("noteId").getAsString(), job));
    JsonArray shown = new JsonArray();
    try {
      rights.allowed(Right.OWN, jobs.keySet(), names).forEach(id -> shown.add(jobs.get(id)));
    } catch (IOException e) {
      LOGGER.debug("Jobs not shown: the permissions of their notes are not known", e);
    }
    running.add("jobs", shown);
    return shown.size() == 0 ? Optional.empty() : Optional.of(message.toString());
  }

  /** Zeppelin reports the removal of a note by a job that has only its id. */
  private static boolean isRemoval(JsonArray jobs) {
    return jobs.size() == 1
        && new JsonPrimitive(true).equals(jobs.get(0).getAsJsonObject().get("isRemoved"));
  }

  @Override
  public void close() {
    teller.close();
    updates.clear();
  }
}
