// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.common.collect.MapMaker;
import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.jobs.Code;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.notebook.Note;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the jobs of a note in a field of its stored JSON, like {@link PersonalCopies}. One write
 * thus has a job together with the receipt for its page, and its end together with its result. Any
 * thread may call.
 */
@TouchesZeppelin("keep the jobs of a note for its next owner")
public final class StoredJobs {

  private static final Logger LOGGER = LoggerFactory.getLogger(StoredJobs.class);
  private static final String FIELD = "clusterJobs";
  private static final Gson GSON = new Gson();

  /** By identity: a clone, an import or a restored revision has no jobs. */
  private static final Map<Note, JobList> LISTS = new MapMaker().weakKeys().makeMap();

  /** Reads one field without a copy of the whole note. */
  private static final class Stored {
    @SerializedName(FIELD)
    private JobList.Saved saved;
  }

  private StoredJobs() {}

  public static Optional<JobList> of(Note note) {
    return Optional.ofNullable(note).map(LISTS::get);
  }

  /** Returns the list of the note; a new one if it has none. */
  public static JobList of(Note note, String origin) {
    return LISTS.computeIfAbsent(note, any -> new JobList(origin));
  }

  public static void discard(Note note) {
    LISTS.remove(note);
  }

  /** True if a job has not ended, or a run that was promised has not started. */
  public static boolean areOpen(Note note) {
    return of(note)
        .filter(
            list ->
                !list.all().isEmpty()
                    || list.runs().values().stream().anyMatch(run -> !run.requested().isEmpty()))
        .isPresent();
  }

  /** Gives a note the jobs in the stored JSON from which Zeppelin has just parsed it. */
  public static void restore(Note note, String json) {
    try {
      JobList.Saved saved = json.contains(FIELD) ? GSON.fromJson(json, Stored.class).saved : null;
      if (saved != null) {
        LISTS.put(note, new JobList(saved));
      }
    } catch (RuntimeException e) {
      LOGGER.warn("Damaged jobs not read note={}", note.getId(), e);
    }
  }

  /** Returns the JSON for a storage; empty if it is that of Zeppelin. Send it to no user. */
  public static Optional<String> storedText(Note note) {
    return NoteBytes.gson(note).flatMap(gson -> stored(note, gson).map(tree -> gson.toJson(tree)));
  }

  /** As {@link #storedText}. The tree includes the personal copies. */
  static Optional<JsonElement> stored(Note note, Gson gson) {
    Optional<JobList.Saved> jobs = of(note).map(JobList::toSave).filter(all -> !all.isEmpty());
    Map<String, Supplier<Map<String, Object>>> lent = lent(note);
    Optional<JsonElement> personal = PersonalCopies.stored(note, gson);
    if (jobs.isEmpty()) {
      return personal;
    }
    JsonObject tree = personal.orElseGet(() -> gson.toJsonTree(note)).getAsJsonObject();
    // A step can begin or end during the conversion.
    lent.putAll(lent(note));
    return Optional.of(add(jobs.get(), lent, tree));
  }

  /** See {@link RunCode#lend}. */
  private static Map<String, Supplier<Map<String, Object>>> lent(Note note) {
    Map<String, Supplier<Map<String, Object>>> lent = new HashMap<>();
    of(note).ifPresent(list -> list.runs().values().forEach(run -> lent.putAll(run.lent())));
    return lent;
  }

  private static JsonElement add(
      JobList.Saved jobs, Map<String, Supplier<Map<String, Object>>> lent, JsonObject note) {
    Map<String, JsonObject> paragraphs = new HashMap<>();
    for (JsonElement each : note.getAsJsonArray("paragraphs")) {
      paragraphs.put(text(each.getAsJsonObject(), "id"), each.getAsJsonObject());
    }
    lent.keySet().retainAll(paragraphs.keySet());
    lent.forEach(
        (id, own) ->
            object(paragraphs.get(id), "settings").add("params", GSON.toJsonTree(own.get())));
    for (JobRecord job : jobs.jobs()) {
      JsonObject paragraph = job.isPersonal() ? null : paragraphs.get(job.paragraphId());
      if (paragraph != null && !"RUNNING".equals(text(paragraph, "status"))) {
        // An owner that does not continue the job then reports it, as earlier releases do.
        paragraph.addProperty("status", "PENDING");
      }
    }
    // Compared with the tree, because users can change the note during its save.
    jobs.omit((id, code) -> !paragraphs.containsKey(id) || has(note, paragraphs.get(id), code));
    if (!jobs.isEmpty()) {
      note.add(FIELD, GSON.toJsonTree(jobs));
    }
    return note;
  }

  private static boolean has(JsonObject note, JsonObject paragraph, Code code) {
    JsonObject switches = GSON.toJsonTree(code.config(Map.of())).getAsJsonObject();
    JsonObject config = object(paragraph, "config");
    return Objects.equals(code.text(), text(paragraph, "text"))
        && code.variables().isEmpty()
        && Objects.equals(
            code.defaultInterpreter().orElse(null), text(note, "defaultInterpreterGroup"))
        && Code.SWITCHES.stream()
            .allMatch(key -> Objects.equals(switches.get(key), config.get(key)))
        && GSON.toJsonTree(code.values()).equals(object(object(paragraph, "settings"), "params"))
        && GSON.toJsonTree(code.noteValues(Map.of())).equals(object(note, "noteParams"));
  }

  private static JsonObject object(JsonObject json, String name) {
    return json.has(name) ? json.getAsJsonObject(name) : new JsonObject();
  }

  private static String text(JsonObject json, String name) {
    return json.has(name) ? json.get(name).getAsString() : null;
  }
}
