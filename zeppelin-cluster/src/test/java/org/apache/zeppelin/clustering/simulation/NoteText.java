// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.gson.Gson;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/** The content of a note in own storage. It is stored as JSON. */
final class NoteText {

  private static final Gson GSON = new Gson();
  private static final int PARAGRAPHS = 4;

  /** How a job has ended. */
  enum End {
    FINISHED,
    NOT_RUN,
    /** A cancel has reached the code, which has answered with a success. */
    INTERRUPTED,
    MAY_HAVE_RUN
  }

  /** The ids of all edits and started jobs, in their order. */
  final Set<String> changes = new LinkedHashSet<>();

  /** The changes that were applied more than once. */
  final Set<String> doubled = new LinkedHashSet<>();

  String receipts = "";
  final Map<String, End> ends = new TreeMap<>();
  JobList.Saved jobs = new JobList.Saved();
  private final Map<String, String> paragraphs = new TreeMap<>();

  static NoteText of(byte[] json) {
    return GSON.fromJson(new String(json, StandardCharsets.UTF_8), NoteText.class);
  }

  byte[] bytes() {
    return GSON.toJson(this).getBytes(StandardCharsets.UTF_8);
  }

  void apply(String change) {
    if (!changes.add(change)) {
      doubled.add(change);
    }
  }

  static String anyParagraph() {
    return "p" + Scheduler.current().random(PARAGRAPHS);
  }

  /** Gives a paragraph a random text of about this length. */
  void paste(int length) {
    StringBuilder text = new StringBuilder();
    while (text.length() < length) {
      text.append(Long.toHexString(Scheduler.current().randomLong()));
    }
    paragraphs.put(anyParagraph(), text.toString());
  }
}
