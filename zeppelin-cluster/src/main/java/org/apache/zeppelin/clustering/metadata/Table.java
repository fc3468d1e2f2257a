// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.DeleteCommand;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.RequireEntryCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;

/**
 * One kind of record in the metadata. {@link Schema} declares all of them. Immutable after that.
 *
 * <p>{@link MetadataView} reads its {@link Row rows} by their ids. A table creates the commands
 * that change them, and {@link Metadata#commit} applies commands of any tables atomically. In a
 * command, version 0 means that the row is absent.
 *
 * <p>A table whose key has no placeholder has at most one row. Use the methods without an id for
 * it.
 */
public final class Table<V> {
  /** Long enough for ids of interpreter groups, which contain names of users and settings. */
  public static final int MAX_KEY_BYTES = 1024;

  /** What a backup does with the rows of a table. */
  public enum Backup {
    /** The backup has the rows, and a restore commits them. */
    CARRIED,
    /** Like {@link #CARRIED}, for rows that users see in the order of their commits. */
    CARRIED_IN_ORDER,
    /** A restored cluster creates the rows from Zeppelin's files in the backup. */
    REBUILT,
    /** The rows describe the previous servers, their disks or their work in progress. */
    DROPPED
  }

  /** Whether the end of a server's session deletes the rows that this server has written. */
  enum SessionTie {
    NEVER,
    SOMETIMES,
    ALWAYS
  }

  /** The key, with placeholders such as {@code <note>} for the parts of the id. */
  final String pattern;

  final ValueCodec<V> codec;
  private final String prefix;

  /** 0 if every running cluster has the table. */
  int firstFormat;

  SessionTie sessionTie = SessionTie.NEVER;

  /** Whether the removal of a note deletes its rows. */
  boolean endsWithNote;

  /** True if only the state machine may delete the rows of a note. */
  boolean isPartOfNote;

  Backup backup;

  List<String> writers;

  String description;

  /** Null if the rows have no names of users. */
  RenameRule<V> renameRule;

  Table(String pattern, ValueCodec<V> codec) {
    this.pattern = pattern;
    this.codec = codec;
    this.prefix = pattern.replaceFirst("<.*", "");
  }

  // The declaration.

  /** Required for a table that the last release lacks. A lower format refuses writes. */
  Table<V> since(int format) {
    firstFormat = format;
    return this;
  }

  /** Each write must name a session. */
  Table<V> endsWithSession() {
    sessionTie = SessionTie.ALWAYS;
    return this;
  }

  Table<V> mayEndWithSession() {
    sessionTie = SessionTie.SOMETIMES;
    return this;
  }

  /**
   * The removal of a note deletes its rows in the same commit. Their ids begin with {@code <note>}.
   *
   * <p>Replicas of all releases must delete the same rows. So never add this to a released table,
   * and never take it away.
   */
  Table<V> endsWithNote() {
    if (!(pattern + "/").startsWith(prefix + "<note>/")) {
      throw new IllegalArgumentException("The ids of " + pattern + " must begin with <note>");
    }
    endsWithNote = true;
    return this;
  }

  /** For the rows that make a note exist. They end with it, and no sweep deletes them. */
  Table<V> isPartOfNote() {
    isPartOfNote = true;
    return endsWithNote();
  }

  Table<V> backup(Backup treatment) {
    backup = treatment;
    return this;
  }

  /** Required for a table with the name of a user in its key or its value. */
  Table<V> onRename(RenameRule<V> rule) {
    renameRule = rule;
    return this;
  }

  /** Only these packages may create commands that change the rows. */
  Table<V> writtenBy(String... packages) {
    writers = List.of(packages);
    return this;
  }

  /** Says what a row means, for the design page. */
  Table<V> about(String text) {
    description = text;
    return this;
  }

  public Backup inBackup() {
    return backup;
  }

  /** Whether the id is short enough for a row. */
  public boolean fits(String id) {
    return key(id).getBytes(StandardCharsets.UTF_8).length <= MAX_KEY_BYTES;
  }

  // Commands.

  /** Writes the row, whatever its version is. */
  public Command put(String id, V value) {
    return put(id, value, null);
  }

  /**
   * @param session its end deletes the row; null for no session
   */
  public Command put(String id, V value, String session) {
    return Command.put(new PutCommand(key(id), codec.encode(value)).setSession(checked(session)));
  }

  public Command put(V value) {
    return put(onlyId(), value);
  }

  /** Replaces this version of the row. */
  public Command set(String id, long version, V value) {
    return set(id, version, value, null);
  }

  /**
   * @param session its end deletes the row; null for no session
   */
  public Command set(String id, long version, V value, String session) {
    return Command.compareAndSet(
        new CompareAndSetCommand(key(id), version)
            .setValue(codec.encode(value))
            .setSession(checked(session)));
  }

  public Command set(long version, V value) {
    return set(onlyId(), version, value);
  }

  /** Deletes the row in any version, if there is one. */
  public Command remove(String id) {
    return Command.remove(new DeleteCommand(key(id)));
  }

  /** Deletes this version of the row. */
  public Command remove(String id, long version) {
    return Command.compareAndSet(new CompareAndSetCommand(key(id), version));
  }

  public Command remove(long version) {
    return remove(onlyId(), version);
  }

  public Command remove() {
    return remove(onlyId());
  }

  /** Fails the commit unless the row has this version. Any package may require that. */
  public Command require(String id, long version) {
    return Command.requireEntry(new RequireEntryCommand(key(id), version));
  }

  public Command require(long version) {
    return require(onlyId(), version);
  }

  /** Fails the commit if the row exists. */
  public Command requireAbsent(String id) {
    return remove(id, 0);
  }

  /** Returns the row that has made a commit fail; empty if it is absent, or in another table. */
  public Optional<Row<V>> conflict(Result result) {
    return Optional.ofNullable(result.getCurrent())
        .filter(entry -> hasKey(entry.getKey()))
        .map(this::row);
  }

  /**
   * Returns a row for a writer that uses its commit before this server has applied it. The log
   * index of the commit is its version and its epoch.
   */
  public Row<V> committed(String id, V value, long index) {
    return row(new Entry(key(id), codec.encode(value), index, index, 0));
  }

  private String checked(String session) {
    if (sessionTie == (session == null ? SessionTie.ALWAYS : SessionTie.NEVER)) {
      throw new IllegalArgumentException(
          "A row of " + pattern + (session == null ? " needs a session" : " has no session"));
    }
    return session;
  }

  // Raw keys and entries. Only the packages of the metadata use them.

  public String key(String id) {
    return prefix + id;
  }

  public boolean hasKey(String key) {
    return hasOneRow() ? key.equals(prefix) : key.startsWith(prefix);
  }

  /** The member of the union in which the log stores the values. */
  public EntryValue._Fields field() {
    return codec.field;
  }

  public String id(String key) {
    return key.substring(prefix.length());
  }

  public Row<V> row(Entry entry) {
    if (!hasKey(entry.getKey())) {
      throw new IllegalArgumentException(entry.getKey() + " is no key of " + pattern);
    }
    return new Row<>(this, entry);
  }

  String onlyId() {
    if (!hasOneRow()) {
      throw new IllegalArgumentException("A row of " + pattern + " needs an id");
    }
    return "";
  }

  boolean hasOneRow() {
    return prefix.length() == pattern.length();
  }

  @Override
  public String toString() {
    return pattern;
  }
}
