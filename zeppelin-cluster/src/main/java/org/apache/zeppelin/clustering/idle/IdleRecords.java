// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.idle;

import com.google.gson.Gson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Watch;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What users are told before and after the stop of an idle process. Thread-safe.
 *
 * <p>The entries lock nothing: their first text is JSON, as for runs. A notice ends with the
 * session of the manager. The record of a stop stays until all its notes have been told. The users
 * of a process are recorded, because it can outlive all servers.
 */
public final class IdleRecords {

  private static final Logger LOGGER = LoggerFactory.getLogger(IdleRecords.class);
  private static final String NOTICE = Keys.LOCK_PREFIX + "idle-notice/";
  private static final String STOPPED = Keys.LOCK_PREFIX + "idle-stop/";
  private static final String USERS = Keys.LOCK_PREFIX + "idle-users/";
  private static final int MOST_STOPS = 1_000;
  private static final int MOST_NAMES = 500;
  private static final Gson GSON = new Gson();

  private final Metadata metadata;

  /** The fields are written as JSON. */
  public static final class Message {
    private final long epoch;
    private final String text;
    private final String firstUser;
    private final Set<String> noteIds;
    private final Set<String> users;
    private boolean told;

    Message(Entry process, String text, ProcessUsage usage) {
      this.epoch = process.getEpoch();
      this.text = text;
      this.firstUser = process.getValue().getProcess().getUserName();
      this.noteIds = limited(usage.getNoteIds());
      this.users = limited(usage.getUserNames());
    }

    private static Set<String> limited(Set<String> names) {
      return names.stream()
          .filter(name -> !name.isEmpty())
          .sorted()
          .limit(MOST_NAMES)
          .collect(Collectors.toCollection(TreeSet::new));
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

  /** Adds the notes and users that are recorded for the process. Does not block. */
  void addUsers(ProcessRef process, ProcessUsage usage) {
    usersOf(process)
        .ifPresent(
            known -> {
              usage.getNoteIds().addAll(known.noteIds);
              usage.getUserNames().addAll(known.users);
            });
  }

  private Optional<Message> usersOf(ProcessRef process) {
    return metadata
        .local()
        .get(USERS + process.getInterpreterGroupId())
        .map(IdleRecords::read)
        .filter(known -> known.epoch == process.getEpoch());
  }

  /** Records the notes and users of the process, if they have changed. Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  void rememberUsers(Entry process, ProcessUsage usage) {
    ProcessRef ref = RunningProcess.of(process).ref();
    Message all = new Message(process, "", usage);
    if (!all.noteIds.isEmpty()
        && usersOf(ref)
            .filter(known -> known.noteIds.equals(all.noteIds) && known.users.equals(all.users))
            .isEmpty()) {
      metadata.commit(
          List.of(
              Command.put(new PutCommand(USERS + ref.getInterpreterGroupId(), value(all, "")))));
    }
  }

  /** Does not block. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  void forgetUsersOfEnded() {
    MetadataView view = metadata.local();
    view.versions(USERS)
        .forEach(
            (group, version) -> {
              if (view.version(Keys.process(group)) == 0) {
                metadata.commit(List.of(EntryCommands.remove(USERS + group, version)));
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

  /** The commands that record a stop. They delete the oldest records if there are too many. */
  List<Command> stopped(String group, Message message) {
    List<Command> commands = new ArrayList<>();
    metadata.local().versions(STOPPED).entrySet().stream()
        .filter(record -> !record.getKey().equals(group))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .skip(MOST_STOPS - 1)
        .forEach(old -> commands.add(EntryCommands.remove(STOPPED + old.getKey())));
    commands.add(EntryCommands.remove(NOTICE + group));
    commands.add(Command.put(new PutCommand(STOPPED + group, value(message, ""))));
    return commands;
  }

  /**
   * Returns why the process has none of the earlier variables: for its first run, and for the first
   * run of each other note that had used the former process. Blocks only in these cases.
   */
  public Optional<String> takeReason(ProcessRef process, String noteId) {
    AtomicReference<String> reason = new AtomicReference<>();
    try {
      OptionalLong changed =
          metadata.update(
              metadata.local().get(STOPPED + process.getInterpreterGroupId()),
              present -> {
                Message stop = present.map(IdleRecords::read).orElse(null);
                if (stop == null
                    || stop.epoch >= process.getEpoch()
                    || (!stop.noteIds.remove(noteId) && stop.told)) {
                  return List.of();
                }
                stop.told = true;
                reason.set(stop.text);
                String key = present.get().getKey();
                long version = present.get().getVersion();
                return List.of(
                    stop.noteIds.isEmpty()
                        ? EntryCommands.remove(key, version)
                        : EntryCommands.set(key, version, value(stop, "")));
              });
      return changed.isPresent() ? Optional.of(reason.get()) : Optional.empty();
    } catch (MetadataException e) {
      LOGGER.info("Reason of a new process not recorded as told process={}", process, e);
      return Optional.ofNullable(reason.get());
    }
  }

  private static EntryValue value(Message message, String session) {
    return EntryValue.lock(new LockEntry(GSON.toJson(message), session));
  }

  private static Message read(Entry entry) {
    return GSON.fromJson(entry.getValue().getLock().getOwner(), Message.class);
  }
}
