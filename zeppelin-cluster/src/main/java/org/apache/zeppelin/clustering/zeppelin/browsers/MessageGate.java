// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.zeppelin.access.NotPermittedException;
import org.apache.zeppelin.clustering.zeppelin.access.NoteRights;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.ticket.TicketContainer;

/**
 * Checks a user's rights before Zeppelin handles a browser's message. Zeppelin checks only some
 * operations itself. Messages about a note are checked on the note's owner, so that the latest
 * committed permissions count. Thread safe.
 */
@TouchesZeppelin("check a user's rights before Zeppelin handles an operation")
public final class MessageGate {

  private static final Set<String> RUNS_WITH_TEXT =
      Set.of("RUN_PARAGRAPH", "PARAGRAPH_EXECUTED_BY_SPELL", "RUN_ALL_PARAGRAPHS");

  private static final String COMPARE = "NOTE_REVISION_FOR_COMPARE";
  private static final Set<String> WITH_VERSION =
      Set.of("NOTE_REVISION", "SET_NOTE_REVISION", COMPARE);

  private final NoteRights rights;
  private final Metadata metadata;
  private final NoteManager notes;
  private final ZeppelinRelease zeppelin;

  public MessageGate(
      NoteRights rights, Metadata metadata, NoteManager notes, ZeppelinRelease zeppelin) {
    this.rights = rights;
    this.metadata = metadata;
    this.notes = notes;
    this.zeppelin = zeppelin;
  }

  /**
   * Checks a message about one note, which this server owns.
   *
   * @param noteId the note that Zeppelin will use
   * @param user the sender with his current roles
   * @return the message for Zeppelin
   * @throws NotPermittedException if the user lacks the right
   */
  String admit(Operation operation, String noteId, TicketContainer.Entry user, String text)
      throws IOException {
    Set<String> names = names(user);
    Right right = operation.right().orElseThrow();
    Optional<String> refusal = rights.refusal(right, noteId, user.getPrincipal(), names);
    if (refusal.isPresent()) {
      throw new NotPermittedException(refusal.get());
    }
    if (!RUNS_WITH_TEXT.contains(operation.name())
        || rights.allows(Right.WRITE, noteId, names)
        || !notes.getNotesInfo().containsKey(noteId)) {
      return text;
    }
    boolean all = operation.name().equals("RUN_ALL_PARAGRAPHS");
    return zeppelin
        .withNote(
            notes, noteId, false, note -> RunnersText.asSaved(text, all, note, user.getPrincipal()))
        .orElseThrow(
            () ->
                new NotPermittedException(
                    "Insufficient privileges: user "
                        + user.getPrincipal()
                        + " may run this note but not edit it. The text to run differs from the"
                        + " saved text. Reload the note to run the saved text"));
  }

  /** Call this after {@link #admit}. See {@link NoteRights#requireVersion}. */
  void admitVersion(String noteId, TicketContainer.Entry user, MessageHead head)
      throws IOException {
    String id = head.data("revisionId").orElse("");
    boolean presentText = head.operation().equals(COMPARE) && id.equals("Head");
    if (WITH_VERSION.contains(head.operation()) && !presentText) {
      rights.requireVersion(noteId, id, names(user));
    }
  }

  /**
   * Checks an operation on a folder. The state machine checks it again when it applies it.
   *
   * @return the ids of the notes that it changes; in the trash, only those of the user
   * @throws NotPermittedException if it would change a note of another user
   */
  List<String> admitFolderChange(String folder, TicketContainer.Entry user) throws IOException {
    NoteTree tree = metadata.latest().notes();
    Set<String> all = tree.in(folder).keySet();
    List<String> own = rights.allowed(Right.OWN, all, names(user));
    if (own.size() < all.size() && (own.isEmpty() || !NoteTree.isInTrash(folder))) {
      throw NoteRights.notOwner(tree, folder, all.size() - own.size());
    }
    return own;
  }

  static Set<String> names(TicketContainer.Entry user) {
    Set<String> names = new HashSet<>(user.getRoles());
    names.add(user.getPrincipal());
    return names;
  }
}
