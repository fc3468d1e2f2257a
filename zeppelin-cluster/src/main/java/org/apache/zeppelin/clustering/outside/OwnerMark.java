// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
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
  static final OwnerMark UNKNOWN = new OwnerMark("", "", FOREVER, 0);

  private static final int NAME_CHARS = 200;

  /** The identity of the owner. */
  final String cluster;

  /** For people. A test cluster can have the name of the original, so this includes a server. */
  final String name;

  /** An owner that runs changes {@link #renewal} within this time. */
  final long leaseMillis;

  final long renewal;

  /** The log index that the writer had applied; 0 if unknown. */
  final long index;

  OwnerMark(String cluster, String name, long leaseMillis, long renewal) {
    this(cluster, name, leaseMillis, renewal, 0);
  }

  OwnerMark(String cluster, String name, long leaseMillis, long renewal, long index) {
    this.index = index;
    this.cluster = cluster;
    this.name = name;
    this.leaseMillis = leaseMillis;
    this.renewal = renewal;
  }

  /** Returns {@link #UNKNOWN} for a text that is no mark. */
  static OwnerMark parse(String text) {
    try {
      JsonObject json = new Gson().fromJson(text, JsonObject.class);
      return new OwnerMark(
          shown(json.get("cluster").getAsString()),
          shown(json.get("name").getAsString()),
          Math.max(FOREVER, json.get("leaseMillis").getAsLong()),
          json.get("renewal").getAsLong(),
          json.has("index") ? json.get("index").getAsLong() : 0);
    } catch (RuntimeException e) {
      return UNKNOWN;
    }
  }

  private static String shown(String text) {
    return Words.printable(text.substring(0, Math.min(text.length(), NAME_CHARS)));
  }

  /** One line of JSON. */
  String text() {
    JsonObject json = new JsonObject();
    json.addProperty("cluster", cluster);
    json.addProperty("name", name);
    json.addProperty("leaseMillis", leaseMillis);
    json.addProperty("renewal", renewal);
    if (index > 0) {
      json.addProperty("index", index);
    }
    return json.toString();
  }
}
