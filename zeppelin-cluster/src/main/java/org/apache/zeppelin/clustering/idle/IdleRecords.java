// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.ProcessEnds;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.IdleNoticeEntry;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;

/**
 * What users are told before the stop of an idle process. Thread-safe.
 *
 * <p>A notice ends with the session of the manager.
 */
public final class IdleRecords {

  private final Metadata metadata;

  /** A notice with its recipients. Immutable. */
  public static final class Message {
    private final IdleNoticeEntry notice;

    /**
     * @param firstUser is advised to choose Keep; empty for nobody
     */
    Message(long epoch, String firstUser, String text, ProcessUsage usage) {
      this(
          new IdleNoticeEntry(
              epoch,
              text,
              firstUser,
              ProcessEnds.limited(usage.getNoteIds()),
              ProcessEnds.limited(usage.getUserNames())));
    }

    private Message(IdleNoticeEntry notice) {
      this.notice = notice;
    }

    public Set<String> noteIds() {
      return Set.copyOf(notice.getNoteIds());
    }

    /**
     * The text for a viewer of one of the notes; empty if the viewer has not used the process.
     *
     * @param names name and roles of the viewer
     */
    public Optional<String> textFor(Set<String> names) {
      // Other users do not see the process on the page.
      if (names.contains(notice.getFirstUser())) {
        return Optional.of(notice.getText() + " Or choose Keep on the page Cluster.");
      }
      return Optional.of(notice.getText())
          .filter(any -> !Collections.disjoint(notice.getUserNames(), names));
    }
  }

  IdleRecords(Metadata metadata) {
    this.metadata = metadata;
  }

  /** The notices that apply now. Does not block. */
  public List<Message> notices() {
    return metadata.local().rows(Schema.IDLE_NOTICES).stream()
        .map(IdleRecords::read)
        .collect(Collectors.toList());
  }

  /** Passes each new notice of any server to the listener. */
  public Watch watchNotices(Consumer<Message> listener) {
    return metadata.watch(
        new MetadataListener() {
          @Override
          public void changed(RowChange change) {
            change.after(Schema.IDLE_NOTICES).map(IdleRecords::read).ifPresent(listener);
          }
        });
  }

  /** Blocks. Returns false if the notice was not committed. */
  boolean warn(String group, Message message, String session) {
    Command put = Schema.IDLE_NOTICES.put(group, message.notice, session);
    return Blocking.await(metadata.commit(List.of(put))).getCode() == ResultCode.OK;
  }

  /** Deletes the notices of this session, except those of the given groups. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  void withdrawExcept(Set<String> groups, String session) {
    for (Row<IdleNoticeEntry> notice : metadata.local().rows(Schema.IDLE_NOTICES)) {
      if (session.equals(notice.session()) && !groups.contains(notice.id())) {
        metadata.commit(List.of(Schema.IDLE_NOTICES.remove(notice.id(), notice.version())));
      }
    }
  }

  private static Message read(Row<IdleNoticeEntry> entry) {
    return new Message(entry.value());
  }
}
