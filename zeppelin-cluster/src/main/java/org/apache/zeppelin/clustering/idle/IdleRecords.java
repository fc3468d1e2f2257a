// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import com.google.gson.Gson;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What users are told before the stop of an idle process. Thread-safe.
 *
 * <p>The entries lock nothing: their first text is JSON, as for runs. A notice ends with the
 * session of the manager.
 */
public final class IdleRecords {

  private static final Logger LOGGER = LoggerFactory.getLogger(IdleRecords.class);
  private static final String NOTICE = Keys.LOCK_PREFIX + "idle-notice/";
  private static final Gson GSON = new Gson();

  private final Metadata metadata;

  /** The fields are written as JSON. */
  public static final class Message {
    private final long epoch;
    private final String text;
    private final String firstUser;
    private final Set<String> noteIds;
    private final Set<String> users;

    Message(Entry process, String text, ProcessUsage usage) {
      this.epoch = process.getEpoch();
      this.text = text;
      this.firstUser = process.getValue().getProcess().getUserName();
      this.noteIds = ProcessEnds.limited(usage.getNoteIds());
      this.users = ProcessEnds.limited(usage.getUserNames());
    }

    public Set<String> noteIds() {
      return Set.copyOf(noteIds);
    }

    /**
     * The text for a viewer of one of the notes; empty if the viewer has not used the process.
     *
     * @param names name and roles of the viewer
     */
    public Optional<String> textFor(Set<String> names) {
      // Other users do not see the process on the page.
      if (names.contains(firstUser)) {
        return Optional.of(text + " Or choose Keep on the page Cluster.");
      }
      return Optional.of(text).filter(any -> !Collections.disjoint(users, names));
    }
  }

  IdleRecords(Metadata metadata) {
    this.metadata = metadata;
  }

  /** The notices that apply now. Does not block. */
  public List<Message> notices() {
    return metadata.local().list(NOTICE).stream()
        .map(IdleRecords::read)
        .collect(Collectors.toList());
  }

  /** Passes each new notice of any server to the listener. */
  public Watch watchNotices(Consumer<Message> listener) {
    return metadata.watch(
        new MetadataListener() {
          @Override
          public void changed(
              long index, String key, Optional<Entry> before, Optional<Entry> after) {
            if (key.startsWith(NOTICE)) {
              after.map(IdleRecords::read).ifPresent(listener);
            }
          }
        });
  }

  /** Blocks. Returns false if the notice was not committed. */
  boolean warn(String group, Message notice, String session) {
    Command put =
        Command.put(new PutCommand(NOTICE + group, value(notice, session)).setSession(session));
    return Blocking.await(metadata.commit(List.of(put))).getCode() == ResultCode.OK;
  }

  /** Deletes the notices of this session, except those of the given groups. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  void withdrawExcept(Set<String> groups, String session) {
    for (Entry notice : metadata.local().list(NOTICE)) {
      if (session.equals(notice.getSession())
          && !groups.contains(notice.getKey().substring(NOTICE.length()))) {
        metadata.commit(List.of(EntryCommands.remove(notice.getKey(), notice.getVersion())));
      }
    }
  }

  private static EntryValue value(Message message, String session) {
    return EntryValue.lock(new LockEntry(GSON.toJson(message), session));
  }

  private static Message read(Entry entry) {
    return GSON.fromJson(entry.getValue().getLock().getOwner(), Message.class);
  }
}
