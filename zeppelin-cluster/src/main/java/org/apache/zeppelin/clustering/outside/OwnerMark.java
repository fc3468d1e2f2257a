// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import org.apache.zeppelin.clustering.migration.OldMarks;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Says which cluster writes a {@link Place}. Other releases read its text, so fields may only be
 * added. It has a duration, but no time: a reader measures on its own clock how long the text stays
 * the same. Immutable.
 */
final class OwnerMark {

  /** The lease of an owner that never renews its mark. */
  static final long FOREVER = -1;

  /** The lease of an owner that has stopped in order. */
  static final long RELEASED = 0;

  /** Stands for a mark that is damaged, or is missing beside the notes of another cluster. */
  static final OwnerMark UNKNOWN = new OwnerMark("", "", FOREVER, 0, Moment.BEGIN);

  private static final int NAME_CHARS = 200;

  /** The identity of the owner. */
  final String cluster;

  /** For people. A test cluster can have the name of the original, so this includes a server. */
  final String name;

  /** An owner that runs changes {@link #renewal} within this time, see {@link #needsQuestion}. */
  final long leaseMillis;

  /** Counts the marks of a place, also across its owners. */
  final long renewal;

  /** The state that the writer had applied. */
  final Moment moment;

  /** True if a reader has asked whether the owner still runs. */
  final boolean asked;

  OwnerMark(String cluster, String name, long leaseMillis, long renewal, Moment moment) {
    this(cluster, name, leaseMillis, renewal, moment, false);
  }

  private OwnerMark(
      String cluster, String name, long leaseMillis, long renewal, Moment moment, boolean asked) {
    this.cluster = cluster;
    this.name = name;
    this.leaseMillis = leaseMillis;
    this.renewal = renewal;
    this.moment = moment;
    this.asked = asked;
  }

  /** Returns {@link #UNKNOWN} for a text that is no mark. */
  static OwnerMark parse(String text) {
    try {
      JsonObject json = new Gson().fromJson(text, JsonObject.class);
      String lease = json.has("answerMillis") ? "answerMillis" : "leaseMillis";
      String moment = json.has("moment") ? json.get("moment").getAsString() : OldMarks.moment(json);
      return new OwnerMark(
          shown(json.get("cluster").getAsString()),
          shown(json.get("name").getAsString()),
          Math.max(FOREVER, json.get(lease).getAsLong()),
          json.get("renewal").getAsLong(),
          Moment.parse(moment).orElseThrow(),
          json.has("asked"));
    } catch (RuntimeException e) {
      return UNKNOWN;
    }
  }

  /** Stands for this mark after it has vanished. */
  OwnerMark vanished() {
    return new OwnerMark("", "", FOREVER, renewal, Moment.BEGIN);
  }

  private static String shown(String text) {
    return Words.printable(text.substring(0, Math.min(text.length(), NAME_CHARS)));
  }

  /** Whether the owner renews the mark when it is asked. */
  private boolean answers() {
    return leaseMillis > 0;
  }

  /** True while it means nothing that the mark stays the same. */
  boolean needsQuestion() {
    return answers() && !asked;
  }

  /** One line of JSON, without a question. */
  String text() {
    return json().toString();
  }

  /** The same, with a question for the owner. */
  String question() {
    JsonObject json = json();
    json.addProperty("asked", true);
    return json.toString();
  }

  private JsonObject json() {
    JsonObject json = new JsonObject();
    json.addProperty("cluster", cluster);
    json.addProperty("name", name);
    // A reader that does not ask must never take the place of an idle owner.
    json.addProperty("leaseMillis", answers() ? FOREVER : leaseMillis);
    json.addProperty("renewal", renewal);
    if (answers()) {
      json.addProperty("answerMillis", leaseMillis);
    }
    if (moment.hasLife()) {
      json.addProperty("moment", moment.toString());
    } else {
      OldMarks.addIndex(json, moment.index());
    }
    return json;
  }
}
