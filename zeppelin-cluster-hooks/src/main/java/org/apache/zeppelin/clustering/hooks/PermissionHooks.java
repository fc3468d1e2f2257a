// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteAuth;
import org.apache.zeppelin.user.AuthenticationInfo;

/**
 * Advice for {@code AuthorizationService} and for methods that read or set the permissions of many
 * notes.
 */
final class PermissionHooks {

  private PermissionHooks() {}

  static final class Loaded {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This AuthorizationService service,
        @Advice.FieldValue("notesAuth") Map<String, NoteAuth> permissions) {
      ClusterAccess access = ClusterHooks.access();
      if (access != null) {
        access.permissionsLoaded(service, permissions);
      }
    }
  }

  /** Owners, readers, writers or runners of a note. */
  static final class Get {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Set<String> enter(
        @Advice.Origin("#m") String method, @Advice.Argument(0) String noteId) {
      ClusterAccess access = ClusterHooks.access();
      return access == null ? null : access.permitted(method, noteId);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Set<String> permitted, @Advice.Return(readOnly = false) Set<String> names) {
      if (permitted != null) {
        names = permitted;
      }
    }
  }

  /** Checks that Zeppelin always passes when it runs without logins. */
  static final class Allow {
    @Advice.OnMethodExit
    static void exit(
        @Advice.Argument(1) String noteId, @Advice.Return(readOnly = false) boolean allowed) {
      ClusterAccess access = ClusterHooks.access();
      if (allowed && access != null && !access.permissionsKnown(noteId)) {
        allowed = false;
      }
    }
  }

  static final class Create {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId, @Advice.AllArguments Object[] arguments)
        throws IOException {
      ClusterAccess access = ClusterHooks.access();
      return access != null
          && access.permissionsOfNew(noteId, (AuthenticationInfo) arguments[arguments.length - 1]);
    }
  }

  static final class Change {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Origin("#m") String method,
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) Set<String> names)
        throws IOException {
      ClusterAccess access = ClusterHooks.access();
      return access != null && access.permit(method, noteId, names);
    }
  }

  static final class Clear {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId) throws IOException {
      ClusterAccess access = ClusterHooks.access();
      return access != null && access.permit(null, noteId, null);
    }
  }

  static final class Remove {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) String noteId) {
      ClusterAccess access = ClusterHooks.access();
      return access != null && access.permissionsOfRemoved(noteId);
    }
  }

  static final class Save {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() throws IOException {
      ClusterAccess access = ClusterHooks.access();
      return access != null && access.permissionsToSave();
    }
  }

  /** Several changes that the user makes in one step. */
  static final class Together {
    @Advice.OnMethodEnter
    static void enter() {
      ClusterAccess access = ClusterHooks.access();
      if (access != null) {
        access.permissionChangeBegins();
      }
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit() {
      ClusterAccess access = ClusterHooks.access();
      if (access != null) {
        access.permissionChangeEnds();
      }
    }
  }

  /** Reads the permissions of all notes for a waiting user. */
  static final class Listing {
    @Advice.OnMethodEnter
    static boolean enter() throws IOException {
      ClusterAccess access = ClusterHooks.access();
      if (access == null) {
        return false;
      }
      access.listingBegins();
      return true;
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter boolean begun) {
      if (begun) {
        ClusterHooks.access().listingEnds();
      }
    }
  }

  /** May read the permissions of all notes, but usually reads none. */
  static final class Jobs {
    @Advice.OnMethodEnter
    static boolean enter() {
      ClusterAccess access = ClusterHooks.access();
      if (access == null) {
        return false;
      }
      access.listingMayBegin();
      return true;
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter boolean begun) {
      if (begun) {
        ClusterHooks.access().listingEnds();
      }
    }
  }

  /**
   * Reads the permissions of all notes to update browsers. Nothing is sent if they cannot be read.
   */
  static final class Show {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      ClusterAccess access = ClusterHooks.access();
      return access != null && !access.showingBegins();
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter boolean skipped) {
      ClusterAccess access = ClusterHooks.access();
      if (access != null && !skipped) {
        access.listingEnds();
      }
    }
  }

  /**
   * Zeppelin 0.10 would replace all notes in memory, including notes that run or are being saved.
   */
  static final class Reload {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.access() != null;
    }
  }

  /** New notes may have been added to the storage, outside of Zeppelin. */
  static final class Reloaded {
    @Advice.OnMethodExit
    static void exit() throws IOException {
      ClusterAccess access = ClusterHooks.access();
      if (access != null) {
        access.notesReloaded();
      }
    }
  }
}
