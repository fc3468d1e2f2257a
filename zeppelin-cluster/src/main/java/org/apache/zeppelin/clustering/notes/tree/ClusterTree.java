// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.tree;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataUnavailableException;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.servers.Servers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.Pause;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits users' changes of the tree of notes. Each is one request, which the state machine applies
 * or refuses as a whole. When a method returns, this server's list of notes has the change.
 *
 * <p>Any thread may call. The methods throw a {@link TreeRefusedException}, or an {@link
 * IOException} with a message for the user.
 */
public final class ClusterTree {

  private static final Logger LOGGER = LoggerFactory.getLogger(ClusterTree.class);

  private static final long LISTING_WAIT_MILLIS = 10_000;
  private static final long POLL_MILLIS = 50;
  private static final long SESSION_WAIT_MILLIS = 4_000;
  private static final long CALL_MILLIS = 1_000;
  private static final String UNCHANGEABLE = "The list of notes cannot be changed now: ";

  private final Metadata metadata;
  private final Servers servers;
  private final Peers peers;
  private final TreeFollower follower;
  private final OpenNotes openNotes;

  private final int maxNotes;

  /**
   * @param maxNotes number of notes from which new ones are refused
   */
  public ClusterTree(
      Metadata metadata,
      Servers servers,
      Peers peers,
      TreeFollower follower,
      OpenNotes openNotes,
      int maxNotes) {
    this.metadata = metadata;
    this.servers = servers;
    this.peers = peers;
    this.follower = follower;
    this.openNotes = openNotes;

    this.maxNotes = maxNotes;
  }

  /**
   * Reserves the id and the path of a new note, as a draft that this server owns. Its first save
   * creates the note. The draft has no permissions and no text in the metadata, and ends with the
   * session.
   *
   * @param load puts the note into memory
   * @return the log index of the claim
   */
  public long add(String noteId, String path, OwnerAction load) throws IOException {
    String session = session();
    if (metadata.local().notes().size() >= maxNotes) {
      throw new IOException(
          "The note was not added: the cluster has "
              + maxNotes
              + " notes, which is the limit. Remove notes and empty the trash, or raise"
              + " zeppelin.cluster.notes.max");
    }
    TreeCommand draft = new TreeCommand(TreeStep.DRAFT, noteId).setPath(path).setSession(session);
    openNotes.requests().adds(noteId);
    OptionalLong unused = OptionalLong.empty();
    try {
      Result result = openNotes.claimer().create(noteId, session, List.of(Command.tree(draft)));
      if (result.getCode() == ResultCode.OK) {
        unused = OptionalLong.of(result.getIndex());
      }
      follow(result);
      load.run();
      unused = OptionalLong.empty();
      return result.getIndex();
    } catch (MetadataException e) {
      throw new IOException("The note cannot be added now: " + e.getMessage(), e);
    } finally {
      openNotes.claimer().created(noteId);
      unused.ifPresent(claim -> openNotes.releaser().releaseNew(noteId, claim));
    }
  }

  /** Returns the tree with all changes that were committed before this call. */
  public NoteTree latest() throws IOException {
    try {
      return metadata.latest().notes();
    } catch (MetadataException e) {
      throw unchangeable(e.getMessage());
    }
  }

  public void moveNote(String noteId, String path) throws IOException {
    commit(new TreeCommand(TreeStep.MOVE_NOTE, noteId).setPath(path));
  }

  public void removeNote(String noteId) throws IOException {
    commit(removal(TreeStep.REMOVE_NOTE, noteId));
  }

  /**
   * Moves all notes of a folder, also into a folder that has notes.
   *
   * @param actor the user and roles that must own the notes; empty if the user may change any note
   */
  public void moveFolder(String from, String to, Optional<Set<String>> actor) throws IOException {
    commit(new TreeCommand(TreeStep.MOVE_FOLDER, from).setPath(to).setActor(actor.orElse(null)));
  }

  /**
   * @param actor as for {@link #moveFolder}
   */
  public void removeFolder(String folder, Optional<Set<String>> actor) throws IOException {
    commit(removal(TreeStep.REMOVE_FOLDER, folder).setActor(actor.orElse(null)));
  }

  /** A leader whose clock is behind must not shorten the time for which a removed note stays. */
  private TreeCommand removal(TreeStep step, String subject) {
    TreeCommand removal = new TreeCommand(step, subject);
    servers.scheduleClock().now().ifPresent(removal::setTimeMillis);
    return removal;
  }

  private void commit(TreeCommand change) throws IOException {
    List<Command> commands = List.of(EntryCommands.requireSession(session()), Command.tree(change));
    try {
      Result result = Blocking.await(metadata.commit(commands));
      follow(result);
      if (result.isSetOwners()) {
        awaitOwners(result);
      }
    } catch (MetadataUnavailableException e) {
      throw new IOException(
          "The list of notes may have been changed. Check it before you try again: "
              + e.getMessage(),
          e);
    } catch (MetadataException e) {
      throw unchangeable(e.getMessage());
    }
  }

  /**
   * An owner answers pages without the leader, so it must know of a removal before the user does.
   * The wait for one that is cut off ends with its session.
   */
  private void awaitOwners(Result removal) {
    long begin = System.nanoTime();
    for (String id : removal.getOwners()) {
      Optional<Session> owner = metadata.local().session(id);
      if (owner.isEmpty() || owner.get().getOwner().equals(servers.id())) {
        continue;
      }
      long limit = TimeUnit.MILLISECONDS.toNanos(owner.get().getTimeoutMillis());
      try {
        peers.callUntilAnswered(
            owner.get().getOwner(),
            CALL_MILLIS,
            "Removal of notes",
            () -> peers.sessionOpen(id) && System.nanoTime() - begin < limit,
            client -> {
              client.followTree(removal.getIndex());
              return true;
            });
      } catch (TException e) {
        LOGGER.warn("Removal of notes not confirmed server={}", owner.get().getOwner(), e);
      }
    }
  }

  private void follow(Result result) throws IOException {
    if (result.isSetRefusal()) {
      throw new TreeRefusedException(result.getRefusal(), result.getMessage());
    }
    if (result.getCode() != ResultCode.OK) {
      throw unchangeable(
          result.getCode() == ResultCode.NO_SESSION
              ? "this server lost its connection to the cluster. Try again"
              : "another request came first. Try again");
    }
    follower.follow(result.getIndex());
  }

  /** Returns this server's session when the tree can be changed. */
  private String session() throws IOException {
    try {
      String session = servers.requireSession(SESSION_WAIT_MILLIS);

      for (long waited = 0; !follower.hasTree(metadata.local()); waited += POLL_MILLIS) {
        if (waited >= LISTING_WAIT_MILLIS) {
          throw unchangeable(
              "the cluster is still listing the storage of notes. Try again in a moment");
        }
        Pause.of(POLL_MILLIS, UNCHANGEABLE + "the request was interrupted. Try again");
      }
      return session;
    } catch (MetadataException e) {
      throw unchangeable(e.getMessage());
    }
  }

  private static IOException unchangeable(String reason) {
    return new IOException(UNCHANGEABLE + reason);
  }
}
