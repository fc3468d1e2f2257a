// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEndEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.ProcessUsage;
import org.apache.zeppelin.clustering.threads.Pause;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells users when and why a process has ended with their variables. Thread-safe; all state is in
 * the metadata. Methods that block say so.
 *
 * <p>The record of an end stays until all its notes have been told. The users of a running process
 * are recorded too, because it can outlive all servers.
 *
 * <p>A part of a process, which is a session or its Python, can end alone. Only runs read the
 * record of that end. It stays until newer records displace it.
 */
public final class ProcessEnds {

  static final int MOST_ENDS = 1_000;

  private static final Logger LOGGER = LoggerFactory.getLogger(ProcessEnds.class);

  // A record that the log refuses would also prevent the deletion of the process entry.
  private static final int MOST_NAMES = 500;
  private static final int MOST_REASON_CHARS = 1_000;
  private static final int MOST_GROUP_BYTES = Table.MAX_KEY_BYTES - 32;

  private static final String AFRESH = " has started afresh, without its earlier variables.";
  private static final long RETRY_MILLIS = 200;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ENGLISH);

  /** The classes of Zeppelin's interpreters that keep no variables between paragraphs. */
  private static final Pattern NO_VARIABLES =
      Pattern.compile(
          "org\\.apache\\.zeppelin\\.(alluxio|angular|bigquery|elasticsearch|file|flink\\.cmd"
              + "|graph\\.neo4j|influxdb|java|jdbc|markdown|mongodb|shell|spark\\.submit|sparql)"
              + "\\.\\w+");

  private final Metadata metadata;

  public ProcessEnds(Metadata metadata) {
    this.metadata = metadata;
  }

  /**
   * Returns the unconditional commands to commit with the deletion of the entry; none if nobody has
   * lost variables. They delete the oldest records if there are too many.
   *
   * @param process the last entry of a process that is not warm and unused
   * @param reason a clause such as "it was restarted"
   * @param wallMillis time of the end; shown in the time zone of this server
   * @param usage the notes and users that the caller has seen; is not changed
   */
  public List<Command> record(
      Row<ProcessEntry> process, String reason, long wallMillis, ProcessUsage usage) {
    MetadataView view = metadata.local();
    ProcessEntry ended = process.value();
    String group = ended.getInterpreterGroupId();
    Optional<ProcessEndEntry> earlier = view.value(Schema.PROCESS_ENDS, group);
    if (!losesVariables(ended)
        || !hasNextProcess(view, ended)
        || group.getBytes(StandardCharsets.UTF_8).length > MOST_GROUP_BYTES
        || earlier.filter(end -> end.getEpoch() >= process.epoch()).isPresent()) {
      return List.of();
    }
    List<String> notes = new ArrayList<>(List.of(ended.getNoteId()));
    notes.addAll(usage.getNoteIds());
    usersOf(group, process.epoch()).ifPresent(known -> notes.addAll(known.getNoteIds()));
    earlier.ifPresent(untold -> notes.addAll(untold.getNoteIds()));
    String text =
        String.format(
            "Interpreter %s" + AFRESH + " Its process ended at %s: %s.",
            ended.getSettingName(),
            TIME.format(Instant.ofEpochMilli(wallMillis).atZone(ZoneId.systemDefault())),
            Ascii.truncate(Words.printable(reason), MOST_REASON_CHARS, ".."));
    return put(group, new ProcessEndEntry(process.epoch(), text, first(notes), false));
  }

  private List<Command> put(String name, ProcessEndEntry end) {
    List<Command> commands = new ArrayList<>();
    metadata.local().versions(Schema.PROCESS_ENDS).entrySet().stream()
        .filter(other -> !other.getKey().equals(name))
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .skip(MOST_ENDS - 1)
        .forEach(old -> commands.add(Schema.PROCESS_ENDS.remove(old.getKey())));
    commands.add(Schema.PROCESS_ENDS.put(name, end));
    return commands;
  }

  /**
   * Call this when the session takes no more jobs, and before it can be opened again. Blocks.
   *
   * @throws MetadataException if the session must not be closed
   */
  public void sessionEnds(ProcessRef process, String sessionId) {
    if (ProcessCommands.entry(metadata.local(), process)
        .map(entry -> needsRecord(entry.value(), sessionId))
        .orElse(true)) {
      recordPart(process, sessionId, "", "Its session was restarted.");
    }
  }

  /** Each scheduled run closes its sessions. Their records would soon displace all others. */
  private static boolean needsRecord(ProcessEntry process, String sessionId) {
    Set<String> classes = process.isSetSessions() ? process.getSessions().get(sessionId) : null;
    if (classes == null) {
      // This server may not have applied the opening yet.
      return true;
    }
    boolean endsProcess = isForOneUse(process) && process.getSessionsSize() == 1;
    return !endsProcess && !classes.stream().allMatch(ProcessEnds::keepsNoVariables);
  }

  /**
   * Call this before a session gets a new child process. Blocks until the end is committed.
   *
   * @param language as in {@link Variables}
   * @throws IOException if the thread is interrupted
   */
  public void childEnded(ProcessRef process, String sessionId, String language, String sentence)
      throws IOException {
    while (true) {
      try {
        recordPart(process, sessionId, language, sentence);
        return;
      } catch (MetadataException e) {
        LOGGER.debug("End of a child process not recorded, retrying process={}", process, e);
        Pause.of(RETRY_MILLIS, "Interrupted before the end of a child process was recorded");
      }
    }
  }

  private void recordPart(ProcessRef process, String sessionId, String language, String sentence) {
    String text = Ascii.truncate(Words.printable(sentence), MOST_REASON_CHARS, "..");
    ProcessEndEntry end = new ProcessEndEntry(process.getEpoch(), text, Set.of(), true);
    String part = part(process.getInterpreterGroupId(), sessionId, language);
    Result result = Blocking.await(metadata.commit(put(part, end)));
    if (result.getCode() != ResultCode.OK) {
      throw new MetadataException(result.getMessage());
    }
  }

  /**
   * Returns a short name that no interpreter group has.
   *
   * @param language empty for the whole session
   */
  static String part(String group, String sessionId, String language) {
    String name = String.join("\n", group, sessionId, language);
    return "part/" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  /** A sentence if one of {@link Variables#parts} has ended after this log index. */
  public Optional<String> endOfPart(String part, long index) {
    return metadata
        .local()
        .row(Schema.PROCESS_ENDS, part)
        .filter(entry -> entry.version() > index)
        .map(entry -> entry.value().getText());
  }

  /** A sentence on why a previous process of the same group has ended, if that is still known. */
  public Optional<String> endOfPrevious(Variables present, long epoch) {
    return metadata
        .local()
        .value(Schema.PROCESS_ENDS, present.process().interpreterGroupId())
        .filter(end -> end.getEpoch() == epoch)
        .map(end -> end.getText().replaceFirst(".*?" + Pattern.quote(AFRESH + " "), ""))
        .or(() -> present.lossOf(epoch).map(reason -> "Its process has ended: " + reason + "."));
  }

  static boolean keepsNoVariables(String className) {
    // A run can rely on the state of a connection, such as its database.
    return NO_VARIABLES.matcher(className).matches() && !className.contains(".jdbc.");
  }

  /** A process that an administrator has started outlives its entry. */
  private static boolean losesVariables(ProcessEntry process) {
    return !process.isExisting()
        && process.isSetSessions()
        && !process.getSessions().values().stream()
            .flatMap(Set::stream)
            .allMatch(NO_VARIABLES.asMatchPredicate());
  }

  /** False for the group of an isolated or scheduled run, a client session, or a removed note. */
  private static boolean hasNextProcess(MetadataView view, ProcessEntry process) {
    String group = process.getInterpreterGroupId();
    return !isForOneUse(process)
        && (!group.endsWith("-" + process.getNoteId()) || view.hasNote(process.getNoteId()));
  }

  private static boolean isForOneUse(ProcessEntry process) {
    return process
        .getInterpreterGroupId()
        .matches(Pattern.quote(process.getSettingName()) + "(-isolated-.*|_[0-9]+(_[0-9a-f]{8})?)");
  }

  /**
   * Returns why the process has none of the earlier variables: to the first caller, and once for
   * each other note that had used the previous process. Blocks only in these cases.
   */
  public Optional<String> takeReason(ProcessRef process, String noteId) {
    MetadataView view = metadata.local();
    String group = process.getInterpreterGroupId();
    AtomicReference<String> reason = new AtomicReference<>();
    try {
      metadata.update(
          Schema.PROCESS_ENDS,
          view.row(Schema.PROCESS_ENDS, group),
          present -> {
            reason.set(null);
            ProcessEndEntry end = present.map(entry -> entry.value().deepCopy()).orElse(null);
            if (end == null || end.getEpoch() >= process.getEpoch()) {
              return List.of();
            }
            // Any note can need the variables of another one, unless that was removed.
            if (!end.getNoteIds().remove(noteId)
                && (end.isTold() || end.getNoteIds().stream().noneMatch(id -> view.hasNote(id)))) {
              return List.of();
            }
            end.setTold(true);
            reason.set(end.getText());
            long version = present.get().version();
            return List.of(
                end.getNoteIds().isEmpty()
                    ? Schema.PROCESS_ENDS.remove(group, version)
                    : Schema.PROCESS_ENDS.set(group, version, end));
          });
    } catch (MetadataException e) {
      LOGGER.info("Reason of a new process not recorded as told process={}", process, e);
    }
    return Optional.ofNullable(reason.get());
  }

  /** True for a text of {@link #takeReason} or {@link HomeHints}, which is not output. */
  public static boolean isReason(String text) {
    return (text.startsWith("Interpreter ") && text.contains(AFRESH)) || HomeHints.isHint(text);
  }

  /** Adds the notes and users that are recorded for the process. */
  public void addUsers(ProcessRef process, ProcessUsage usage) {
    usersOf(process.getInterpreterGroupId(), process.getEpoch())
        .ifPresent(
            known -> {
              usage.getNoteIds().addAll(known.getNoteIds());
              usage.getUserNames().addAll(known.getUserNames());
            });
  }

  /** The note and the user that have started the process, and those that are recorded for it. */
  public static ProcessUsage usage(MetadataView view, Row<ProcessEntry> process) {
    ProcessEntry entry = process.value();
    Set<String> notes = new TreeSet<>(Set.of(entry.getNoteId()));
    Set<String> users = new TreeSet<>(Set.of(entry.getUserName()));
    usersOf(view, entry.getInterpreterGroupId(), process.epoch())
        .ifPresent(
            known -> {
              notes.addAll(known.getNoteIds());
              users.addAll(known.getUserNames());
            });
    return new ProcessUsage(false, notes, users);
  }

  private Optional<ProcessUsersEntry> usersOf(String group, long epoch) {
    return usersOf(metadata.local(), group, epoch);
  }

  private static Optional<ProcessUsersEntry> usersOf(MetadataView view, String group, long epoch) {
    return view.value(Schema.PROCESS_USERS, group).filter(known -> known.getEpoch() == epoch);
  }

  /** Adds notes and users to those that are recorded for the process. Commits only a change. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  public void rememberUsers(Row<ProcessEntry> process, ProcessUsage usage) {
    String group = process.value().getInterpreterGroupId();
    ProcessUsage both = usage.deepCopy();
    addUsers(new ProcessRef(group, process.epoch()), both);
    ProcessUsersEntry all =
        new ProcessUsersEntry(
            process.epoch(), limited(both.getNoteIds()), limited(both.getUserNames()));
    if (!all.getNoteIds().isEmpty() && !usersOf(group, process.epoch()).equals(Optional.of(all))) {
      metadata.commit(List.of(Schema.PROCESS_USERS.put(group, all)));
    }
  }

  /** Deletes the recorded users of the groups that have no process. */
  @SuppressWarnings("FutureReturnValueIgnored") // If a commit fails, the next call repeats it.
  public void forgetUsersOfEnded() {
    MetadataView view = metadata.local();
    view.versions(Schema.PROCESS_USERS)
        .forEach(
            (group, version) -> {
              if (!view.has(Schema.PROCESSES, group)) {
                metadata.commit(List.of(Schema.PROCESS_USERS.remove(group, version)));
              }
            });
  }

  /** As many of the notes or users as a record may have; always the same ones. */
  public static Set<String> limited(Set<String> names) {
    return first(new TreeSet<>(names));
  }

  private static Set<String> first(Collection<String> names) {
    return names.stream()
        .filter(name -> !name.isEmpty())
        .distinct()
        .limit(MOST_NAMES)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
