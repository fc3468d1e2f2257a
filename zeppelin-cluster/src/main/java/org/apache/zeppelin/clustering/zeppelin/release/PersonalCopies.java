// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.ClusterNotes;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.scheduler.Job;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores each user's paragraphs of a note in personalised mode, which Zeppelin keeps only in
 * memory. They are a field of the stored JSON that Zeppelin's parser ignores, so nothing that
 * Zeppelin makes from a note contains them. Any thread may call.
 *
 * <p>The copies of users who only read are stored too. Otherwise these users would get the last
 * runner's text. As in Zeppelin, reloading the note or restoring a revision discards the copies. A
 * restored backup and an administrator's {@code import} keep them.
 */
@TouchesZeppelin("keep the personalised paragraphs of a note for its next owner")
public final class PersonalCopies {

  private static final Logger LOGGER = LoggerFactory.getLogger(PersonalCopies.class);

  private static final String FIELD = ClusterNotes.PERSONAL_FIELD;
  private static final String USER = "copyOfUser";

  /** Index of an earlier copy with the same result. Users who only read a note share one. */
  private static final String RESULT_OF = "resultOfCopy";

  private static final String LOST =
      "The server that ran this paragraph was lost, and a personal run is not continued. Check its"
          + " effects, then run the paragraph again.";

  private static final ThreadFlag TRANSFER = new ThreadFlag();

  private PersonalCopies() {}

  /** Reads one field without a copy of the whole note. */
  private static final class Stored {
    @SerializedName(FIELD)
    private JsonElement copies;
  }

  private static final class Copy {
    private final Paragraph shared;
    private final String user;
    private final Paragraph own;

    Copy(Paragraph shared, String user, Paragraph own) {
      this.shared = shared;
      this.user = user;
      this.own = own;
    }
  }

  /** Returns the copies of all users; none unless the note is in personalised mode. */
  public static List<Paragraph> of(Note note) {
    return copies(note).stream().map(copy -> copy.own).collect(Collectors.toList());
  }

  /** False for a copy that only shows the status of the shared paragraph. */
  private static boolean runsItself(Paragraph own) {
    // A queued run has no date yet, but Zeppelin has cleared its result.
    boolean queued = own.getStatus().isPending() && own.getReturn() == null;
    Date started = own.getDateStarted();
    Date finished = own.getDateFinished();
    boolean begun =
        started != null && (finished == null || finished.toInstant().isBefore(started.toInstant()));
    return isUnfinished(own) && own.getListener() != null && (queued || begun);
  }

  private static boolean isUnfinished(Paragraph paragraph) {
    return paragraph.getStatus().isPending() || paragraph.getStatus().isRunning();
  }

  private static List<Copy> copies(Note note) {
    List<Copy> copies = new ArrayList<>();
    try {
      for (int i = 0; note.isPersonalizedMode() && i < note.getParagraphCount(); i++) {
        Paragraph shared = note.getParagraph(i);
        Map<String, Paragraph> byUser = new HashMap<>(shared.getUserParagraphMap());
        // From a run without a user.
        byUser.remove(null);
        new TreeMap<>(byUser).forEach((user, own) -> copies.add(new Copy(shared, user, own)));
      }
    } catch (ConcurrentModificationException | IndexOutOfBoundsException e) {
      // Another thread has added a copy, or removed a paragraph.
      return copies(note);
    }
    return copies;
  }

  /** The note with its copies; empty if it has none. The tree shares its texts with the note. */
  static Optional<JsonElement> stored(Note note, Gson gson) {
    JsonArray all = new JsonArray();
    IdentityHashMap<InterpreterResult, Integer> results = new IdentityHashMap<>();
    for (Copy copy : copies(note)) {
      InterpreterResult result = copy.own.getReturn();
      JsonObject json = gson.toJsonTree(copy.own).getAsJsonObject();
      json.addProperty(USER, copy.user);
      if (isUnfinished(copy.own) && !runsItself(copy.own)) {
        // The copy shows a run of the shared paragraph, and gets its status only after the save.
        json.addProperty("status", copy.shared.getStatus().name());
      }
      if (result != null) {
        // A run can replace the result meanwhile. No other user may get the new one.
        boolean included = json.remove("results") != null;
        if (results.containsKey(result)) {
          json.addProperty(RESULT_OF, results.get(result));
        } else if (included) {
          json.add("results", gson.toJsonTree(result));
          results.put(result, all.size());
        }
      }
      all.add(json);
    }
    if (all.size() == 0) {
      return Optional.empty();
    }
    JsonObject whole = gson.toJsonTree(note).getAsJsonObject();
    whole.add(FIELD, all);
    return Optional.of(whole);
  }

  /** Calls a storage so that notes are read and saved with their copies. Show them to no user. */
  public static <T> T transfer(ThreadFlag.Call<T, IOException> call) throws IOException {
    return TRANSFER.call(call);
  }

  /** True while the calling thread is in {@link #transfer}. */
  public static boolean inTransfer() {
    return TRANSFER.isSet();
  }

  /** True if {@code given} has no copies, or the same as {@code present}. */
  public static boolean addsNone(Note given, Note present) {
    Optional<JsonElement> copies = field(given);
    return copies.isEmpty() || copies.equals(field(present));
  }

  private static Optional<JsonElement> field(Note note) {
    return NoteBytes.gson(note)
        .flatMap(gson -> stored(note, gson))
        .map(whole -> whole.getAsJsonObject().get(FIELD));
  }

  /** Gives a note the copies in the stored JSON from which Zeppelin has just parsed it. */
  public static void restore(Note note, String json) {
    if (note.isPersonalizedMode()) {
      NoteBytes.gson(note)
          .ifPresent(gson -> read(note, gson.fromJson(json, Stored.class).copies, gson));
    }
  }

  private static void read(Note note, JsonElement field, Gson gson) {
    JsonArray all = field instanceof JsonArray ? field.getAsJsonArray() : new JsonArray();
    InterpreterResult[] results = new InterpreterResult[all.size()];
    for (int i = 0; i < all.size(); i++) {
      try {
        JsonObject json = all.get(i).getAsJsonObject();
        Paragraph own = gson.fromJson(json, Paragraph.class);
        if (json.has(RESULT_OF)) {
          own.setResult(results[json.get(RESULT_OF).getAsInt()]);
        }
        results[i] = own.getReturn();
        Paragraph shared = note.getParagraph(own.getId());
        if (shared != null) {
          add(shared, json.get(USER).getAsString(), own);
        }
      } catch (RuntimeException e) {
        LOGGER.warn("Damaged personal paragraph not read note={} index={}", note.getId(), i, e);
      }
    }
  }

  private static void add(Paragraph shared, String user, Paragraph own) {
    own.setNote(shared.getNote());
    own.parseText();
    // This name is only shown: each run of a copy first sets the user who has requested it.
    own.setAuthenticationInfo(new AuthenticationInfo(own.getUser()));
    if (isUnfinished(own) && !(shared.isRunning() && user.equals(shared.getUser()))) {
      // This stays only if the note has no record of the job.
      own.setResult(new InterpreterResult(InterpreterResult.Code.ERROR, LOST));
      own.setStatusWithoutNotification(Job.Status.ABORT);
    }
    shared.addUser(own, user);
  }
}
