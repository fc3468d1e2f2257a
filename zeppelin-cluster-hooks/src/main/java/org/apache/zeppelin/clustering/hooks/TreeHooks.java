// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.List;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteInfo;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Advice for {@code Notebook} and {@code NoteManager}: the module changes the tree of notes instead
 * of Zeppelin, whose list then follows.
 */
final class TreeHooks {

  private TreeHooks() {}

  /** Another server may have added the note a moment ago. */
  static final class Find {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(value = 0, readOnly = false) String noteId) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && !cluster.notes().findNote(noteId)) {
        // No note has this id.
        noteId = "";
      }
    }
  }

  /** Zeppelin would check the path against the list of this server only. */
  static final class AddNote {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Argument(0) Note note, @Advice.Argument(1) AuthenticationInfo subject)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null || cluster.notes().isFollowing()) {
        return false;
      }
      cluster.notes().addNote(note, subject);
      return true;
    }
  }

  /** Zeppelin would list the note at its path in memory, which can be out of date. */
  static final class SaveNote {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Argument(0) Note note, @Advice.Argument(1) AuthenticationInfo subject)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null || cluster.notes().isFollowing()) {
        return false;
      }
      cluster.notes().saveNote(note, subject);
      return true;
    }
  }

  /** Zeppelin would move the file while the note is written. */
  static final class MoveNote {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) String path,
        @Advice.Argument(2) AuthenticationInfo subject)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return false;
      }
      cluster.notes().moveNote(noteId, path, subject);
      return true;
    }
  }

  /** Zeppelin would remove the note and its permissions one after the other. */
  static final class RemoveNote {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null || cluster.notes().isFollowing()) {
        return false;
      }
      cluster.notes().removeNote(noteId);
      return true;
    }
  }

  /** If the new path exists, Zeppelin would delete the notes of the folder there. */
  static final class MoveFolder {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Argument(0) String from,
        @Advice.Argument(1) String to,
        @Advice.Argument(2) AuthenticationInfo subject)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return false;
      }
      cluster.notes().moveFolder(from, to, subject);
      return true;
    }
  }

  /** Zeppelin would restore the notes one by one, and stop at a path that is taken. */
  static final class RestoreAll {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) AuthenticationInfo subject) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return false;
      }
      cluster.notes().restoreAll(subject);
      return true;
    }
  }

  /** Zeppelin would save the note under its new name, and leave the previous file. */
  static final class Rename {
    @Advice.OnMethodEnter
    static void enter(@Advice.This Note note, @Advice.Argument(0) String name) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.notes().rename(note, name);
      }
    }
  }

  /** Zeppelin would check no rights, and leave the permissions and schedules of the notes. */
  static final class RemoveFolder {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static List<?> enter(
        @Advice.Argument(0) String folder, @Advice.Argument(1) AuthenticationInfo subject)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.notes().removeFolder(folder, subject);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter List<?> removed, @Advice.Return(readOnly = false) List<?> notes) {
      if (removed != null) {
        notes = removed;
      }
    }
  }

  /** The notes that Zeppelin 0.13 cleans up before it removes their folder. */
  static final class Doomed {
    /**
     * Zeppelin would mark the notes as removed first. If the folder then cannot be removed, its
     * notes could no longer be saved. Their permissions do not depend on this hook, because {@code
     * PermissionHooks.Remove} keeps them. The module cleans up after the removal, in all releases.
     */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.cluster() != null;
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter boolean skipped, @Advice.Return(readOnly = false) List<NoteInfo> notes) {
      if (skipped) {
        notes = List.of();
      }
    }
  }

  /** The file of a removed note is deleted by its owner. */
  static final class RemoveFile {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.notes().skipsStorage();
    }
  }

  /** Zeppelin would combine paths and permissions of different moments. */
  static final class ListNotes {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static List<NoteInfo> enter(@Advice.Argument(0) Object filter) throws IOException {
      ClusterAccess access = ClusterHooks.access();
      return access == null ? null : access.list(filter);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter List<NoteInfo> listed,
        @Advice.Return(readOnly = false) List<NoteInfo> notes) {
      if (listed != null) {
        notes = listed;
      }
    }
  }
}
