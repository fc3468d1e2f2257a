// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.storage.transfer.HistoryBackup;

/**
 * All that the log entry which creates a note needs, except its text. One thread completes an
 * object, and nobody changes it after {@link OwnStorage} has got it.
 */
public final class NewNote {

  /** Reads the revisions of another storage, one at a time. Each attempt calls it again. */
  @FunctionalInterface
  public interface Revisions {
    /** Passes the oldest one first. */
    void readInto(RevisionSink sink) throws IOException;
  }

  /** Stores a revision of a new note. */
  @FunctionalInterface
  public interface RevisionSink {
    /**
     * @param name id, message and time of the revision
     * @param text in UTF-8
     */
    void add(StoredRevision name, Streamed text) throws IOException;
  }

  private final String id;
  private final String path;
  private final PermissionEntry permission;
  private final List<Command> rows = new ArrayList<>();
  private Revisions revisions = sink -> {};
  private HistoryBackup versions = HistoryBackup.none();
  private Optional<StoredRevision> nameOfText = Optional.empty();
  private Optional<String> creator = Optional.empty();

  /**
   * @param path gets a suffix if it is taken. A draft keeps the path that it has
   * @param permission a note that was removed gets its former ones instead, with its history
   */
  public NewNote(String id, String path, PermissionEntry permission) {
    this.id = id;
    this.path = path;
    this.permission = permission;
  }

  /** Adds commands for the same log entry. The note is not created if one of them fails. */
  public NewNote with(List<Command> commands) {
    rows.addAll(commands);
    return this;
  }

  /** Gives the note revisions, and the automatic versions that the backup has of it. */
  public NewNote withHistory(Revisions named, HistoryBackup automatic) {
    revisions = named;
    versions = automatic;
    return this;
  }

  /** Names the author of the first text, which gets a version if another user replaces it. */
  public NewNote createdBy(String user) {
    creator = Optional.ofNullable(user);
    return this;
  }

  NewNote withNameOfText(StoredRevision name) {
    nameOfText = Optional.of(name);
    return this;
  }

  public String id() {
    return id;
  }

  public String path() {
    return path;
  }

  public PermissionEntry permission() {
    return permission;
  }

  public Revisions revisions() {
    return revisions;
  }

  Optional<String> creator() {
    return creator;
  }

  List<Command> rows() {
    return rows;
  }

  HistoryBackup versions() {
    return versions;
  }

  /** Present if the first text also becomes a revision. */
  Optional<StoredRevision> nameOfText() {
    return nameOfText;
  }
}
