// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The differences that a comparison ignores, and their reasons. Most of them also occur between two
 * runs of the same script on one plain Zeppelin. {@link Placeholders} handles ids and times.
 */
final class Rules {

  /** The status of a paragraph that waits or runs, see {@link #isPassing}. */
  static final String UNDER_WAY = "<under way>";

  /** The status of a cancelled paragraph, see {@link #isCancelled}. */
  static final String CANCELLED = "<cancelled>";

  /** The text for a missing permission, see {@link #isRefusal}. */
  static final String REFUSED = "<refused>";

  /**
   * The stream of job updates. Only their existence is compared, because each contains the jobs of
   * the last five seconds with their current status.
   */
  static final String JOBS = "jobs";

  /** The stream of lists of notes. */
  static final String LIST = "list";

  /**
   * Marks a list of notes that the browser received in an earlier step. It matches a list that the
   * other run sends in this step, but does not count as a message.
   */
  static final String SHOWN_BEFORE = "shown before";

  /** The stream of messages about collaboration: whether several users edit a note. */
  static final String TOGETHER = "together";

  /** The collaboration state before the first message. */
  static final JsonObject ALONE = Json.object("status", false);

  private static final String LIST_OP = "NOTES_INFO";

  /** Arrays in random order, because Zeppelin creates them from sets or hash maps. */
  private static final Set<String> SETS =
      Set.of("readers", "runners", "writers", "owners", "users", "roles", "jobs");

  private static final Set<String> ENDS_OF_CANCELLED = Set.of("ABORT", "ERROR");
  private static final Set<String> PARAGRAPH_OUTPUT =
      Set.of("PARAGRAPH_APPEND_OUTPUT", "PARAGRAPH_UPDATE_OUTPUT");

  private static final Pattern FRAME =
      Pattern.compile("(?m)^[ \\t]+(at |\\.\\.\\. \\d+ more).*\\R?");

  private Rules() {}

  /**
   * True for the message about a missing permission. Its words differ between Zeppelin and the
   * cluster, so only the refusal is compared.
   */
  static boolean isRefusal(String text) {
    return text.startsWith("Insufficient privileges");
  }

  /**
   * True for the progress of a paragraph. Zeppelin asks the process twice a second and keeps the
   * last answer, so the value depends on timing.
   */
  static boolean isProgress(String key) {
    return key.equals("progress");
  }

  /**
   * The fields of this object that are not compared: a plain Zeppelin leaves them out of a user's
   * copy of a personalised note.
   */
  static Set<String> unequalFields(JsonObject object) {
    JsonElement config = object.get("config");
    boolean personalised =
        object.has("paragraphs")
            && config instanceof JsonObject
            && "\"true\"".equals(String.valueOf(((JsonObject) config).get("personalizedMode")));
    return personalised ? Set.of("noteForms", "noteParams", "defaultInterpreterGroup") : Set.of();
  }

  /** The cluster gives a browser only the names of an interpreter setting. */
  static JsonObject namesOfSetting(JsonElement setting) {
    JsonObject names = new JsonObject();
    for (String field : Set.of("id", "name", "group")) {
      names.add(field, setting.getAsJsonObject().get(field));
    }
    return names;
  }

  /** True if the array with this name has a random order. */
  static boolean isSet(String key) {
    return SETS.contains(key);
  }

  /**
   * True for an error that only a plain Zeppelin has: it loses the folder of the trash when it
   * empties it, and so cannot empty it again.
   */
  static boolean isLostTrash(JsonObject message) {
    return message.get("op").getAsString().equals("ERROR_INFO")
        && data(message).toString().contains("Can not find folder: /~Trash\"");
  }

  /**
   * True for messages that are not compared.
   *
   * <ul>
   *   <li>PROGRESS: sent every half second while a paragraph runs.
   *   <li>CONFIGURATIONS_INFO: the answer to {@link Audience#call}, with ports and folders.
   * </ul>
   */
  static boolean isNoise(String op) {
    return op.equals("PROGRESS") || op.equals("CONFIGURATIONS_INFO");
  }

  /**
   * Returns the stream of the message, or null if its position among the other messages counts.
   *
   * <p>Zeppelin sends the status of a paragraph, its output and the jobs from different threads and
   * in no defined order. So only the content of each stream is compared.
   */
  static String stream(JsonObject message) {
    String op = message.get("op").getAsString();
    JsonObject data = data(message);
    if (op.equals("PARAGRAPH")) {
      return "paragraph " + data.getAsJsonObject("paragraph").get("id").getAsString();
    }
    if (PARAGRAPH_OUTPUT.contains(op)) {
      return "output "
          + data.get("paragraphId").getAsString()
          + " "
          + data.get("index").getAsString();
    }
    // Sent with every PARAGRAPH message, whose number varies.
    if (op.equals("SAVE_NOTE_FORMS")) {
      return "forms";
    }
    if (op.equals("LIST_UPDATE_NOTE_JOBS")) {
      return JOBS;
    }
    // The number of these messages varies, so only the last list is compared.
    if (op.equals(LIST_OP)) {
      return LIST;
    }
    if (isTogether(message)) {
      return TOGETHER;
    }
    return null;
  }

  /**
   * True for a temporary status. A browser may not receive it, because a message contains the
   * status at the time when it is written. Zeppelin may also miss RUNNING: it asks the process
   * once, shortly after the start, and can get the status of the previous run. A script that needs
   * a running paragraph waits for its output.
   */
  static boolean isPassing(String status) {
    return status.equals("PENDING") || status.equals("RUNNING");
  }

  /**
   * True for a cancelled paragraph, recognised by the output of the sample interpreter. Whether it
   * ends with ABORT or ERROR depends on timing: Zeppelin records the cancellation only after the
   * process has confirmed it, and the run can end before.
   */
  static boolean isCancelled(JsonObject paragraph) {
    return paragraph.has("status")
        && ENDS_OF_CANCELLED.contains(paragraph.get("status").getAsString())
        && paragraph.has("results")
        && paragraph.get("results").toString().contains("\"cancelled in '");
  }

  /**
   * True if {@code isRunningJob} depends on timing. Zeppelin sets it while a paragraph has the
   * status RUNNING, see {@link #isPassing}.
   */
  static boolean isRunningByChance(JsonObject jobs) {
    if (!jobs.has("isRunningJob") || !jobs.has("paragraphs")) {
      return false;
    }
    for (JsonElement paragraph : jobs.getAsJsonArray("paragraphs")) {
      if (isPassing(paragraph.getAsJsonObject().get("status").getAsString())) {
        return true;
      }
    }
    return false;
  }

  /**
   * True for a message about collaboration. When a browser opens a note, Zeppelin repeats these
   * messages to the readers of all notes that were ever opened. Repetitions are ignored.
   */
  static boolean isTogether(JsonObject message) {
    return message.get("op").getAsString().equals("COLLABORATIVE_MODE_STATUS");
  }

  /** True for a list of notes. */
  static boolean isList(JsonObject message) {
    return message.get("op").getAsString().startsWith(LIST_OP);
  }

  /**
   * True if the second run may have this message in addition. After a note was created or imported
   * by REST, or its permissions changed, a cluster sends the new list of notes at once. A plain
   * Zeppelin sends it only when a user reloads the list.
   */
  static boolean isWelcome(JsonElement message) {
    return message.isJsonObject()
        && message.getAsJsonObject().has("op")
        && isList(message.getAsJsonObject());
  }

  /**
   * True if servers that keep the notes on their own disks may have this difference. There, a note
   * keeps its revisions when it is moved. Git lists only the revisions of the present path, and
   * Zeppelin 0.12 adds one for the move.
   */
  static boolean isKeptHistory(Difference difference) {
    return difference.step.startsWith(RevisionGroup.NAME + "/" + RevisionGroup.MOVE)
        && difference.where.endsWith(".revisionList")
        && String.valueOf(difference.second).contains(RevisionGroup.FIRST);
  }

  static JsonObject data(JsonObject message) {
    return message.has("data") ? message.getAsJsonObject("data") : new JsonObject();
  }

  /** Removes the frames of stack traces, because hooks add frames and the threads vary. */
  static String withoutFrames(String text) {
    return FRAME.matcher(text).replaceAll("");
  }

  /** Returns the status of the paragraph, or a placeholder if it depends on timing. */
  static String status(JsonObject paragraph) {
    String status = paragraph.get("status").getAsString();
    if (isPassing(status)) {
      return UNDER_WAY;
    }
    return isCancelled(paragraph) ? CANCELLED : status;
  }

  /** Returns a placeholder if the number is in the range of current timestamps, otherwise null. */
  static String moment(double number) {
    if (number >= 1.4e12 && number < 2.5e12) {
      return "<milliseconds>";
    }
    return number >= 1.4e9 && number < 2.5e9 ? "<seconds>" : null;
  }

  static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
