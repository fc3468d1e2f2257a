// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.apache.zeppelin.clustering.hooks.ClusterRest;

/**
 * The part of a {@link UserRename} that the owner of one note executes. It travels like a REST call
 * about that note, as JSON with the names of these fields. Immutable.
 */
public final class NoteRename {

  /** No client can send this, because the method of an HTTP request has no space. */
  public static final String METHOD = "RENAME USER";

  public final String noteId;
  public final String from;
  public final String to;

  /** True if the new name is another person. */
  public final boolean handOver;

  /** True if the stored note has the name, whatever an interrupted attempt has left in memory. */
  public final boolean stored;

  NoteRename(String noteId, String from, String to, boolean handOver, boolean stored) {
    this.noteId = noteId;
    this.from = from;
    this.to = to;
    this.handOver = handOver;
    this.stored = stored;
  }

  public static NoteRename of(byte[] body) {
    return new Gson().fromJson(new String(body, StandardCharsets.UTF_8), NoteRename.class);
  }

  ClusterRest.Call call(String user) {
    String path = "notebook/" + URLEncoder.encode(noteId, StandardCharsets.UTF_8);
    byte[] body = new Gson().toJson(this).getBytes(StandardCharsets.UTF_8);
    return new ClusterRest.Call(user, METHOD, path, body, null, null);
  }
}
