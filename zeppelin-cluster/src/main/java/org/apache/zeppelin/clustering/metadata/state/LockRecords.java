// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.primitives.Longs;
import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.IdleNoticeEntry;
import org.apache.zeppelin.clustering.metadata.wire.LastUsedEntry;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEndEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessUsersEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;
import org.apache.zeppelin.clustering.metadata.wire.WarmEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmOfferEntry;
import org.apache.zeppelin.clustering.metadata.wire.WarmUpEntry;

/**
 * Translates the records of processes between their types and the form that they have before {@link
 * Format#RECORDS}: two strings below {@code lock/}. Pure functions of well-formed commands and
 * entries; anything that needs no translation is returned as the same object.
 *
 * <p>In memory, a record is typed in every format. Only commands, their results and snapshots have
 * the form of a lock. Both keys name one entry with one version and epoch. So a compare-and-set
 * decides alike on servers of all releases, also if the format is raised while it is under way.
 */
public final class LockRecords {

  private static final Gson GSON = new Gson();
  private static final ImmutableBiMap<String, String> PREFIXES =
      ImmutableBiMap.<String, String>builder()
          .put(Keys.WARM_PREFIX, "lock/warm/")
          .put(Keys.WARM_UP_PREFIX, "lock/warming/")
          .put(Keys.WARM_OFFER_PREFIX, "lock/warms/")
          .put(Keys.LAST_USED_PREFIX, "lock/used/")
          .put(Keys.IDLE_NOTICE_PREFIX, "lock/idle-notice/")
          .put(Keys.PROCESS_END_PREFIX, "lock/idle-stop/")
          .put(Keys.PROCESS_USERS_PREFIX, "lock/idle-users/")
          .build();

  /** Translates commands and entries to their types. */
  public static final LockRecords TO_TYPED = new LockRecords(PREFIXES.inverse());

  /** Translates commands and entries to locks. */
  public static final LockRecords TO_LOCK = new LockRecords(PREFIXES);

  private final Map<String, String> prefixes;

  private LockRecords(Map<String, String> prefixes) {
    this.prefixes = prefixes;
  }

  /** True while a member may support only the form of a lock. */
  public static boolean applies(MetadataView view) {
    return view.format().number() < Format.RECORDS;
  }

  String key(String key) {
    String prefix = prefix(key);
    String other = prefixes.get(prefix);
    return other == null ? key : other + key.substring(prefix.length());
  }

  boolean translates(String key) {
    return prefixes.containsKey(prefix(key));
  }

  public boolean translates(Command command) {
    return command.isSetRequireEntry()
        ? translates(command.getRequireEntry().getKey())
        : CommandCheck.key(command).filter(this::translates).isPresent();
  }

  private static String prefix(String key) {
    int from = key.startsWith(Keys.LOCK_PREFIX) ? Keys.LOCK_PREFIX.length() : 0;
    return key.substring(0, key.indexOf('/', from) + 1);
  }

  public Command command(Command command) {
    if (!translates(command)) {
      return command;
    }
    Command copy = command.deepCopy();
    if (copy.isSetPut()) {
      PutCommand put = copy.getPut();
      put.setValue(value(put.getKey(), put.getValue(), put.getSession())).setKey(key(put.getKey()));
    } else if (copy.isSetCompareAndSet()) {
      CompareAndSetCommand set = copy.getCompareAndSet();
      if (set.isSetValue()) {
        set.setValue(value(set.getKey(), set.getValue(), set.getSession()));
      }
      set.setKey(key(set.getKey()));
    } else if (copy.isSetRemove()) {
      copy.getRemove().setKey(key(copy.getRemove().getKey()));
    } else {
      copy.getRequireEntry().setKey(key(copy.getRequireEntry().getKey()));
    }
    return copy;
  }

  /** Translates the entry that a conflict reports. */
  public Result result(Result result) {
    return result.isSetCurrent() && translates(result.getCurrent().getKey())
        ? result.deepCopy().setCurrent(entry(result.getCurrent()))
        : result;
  }

  Entry entry(Entry entry) {
    String key = entry.getKey();
    return translates(key)
        ? entry
            .deepCopy()
            .setKey(key(key))
            .setValue(value(key, entry.getValue(), entry.getSession()))
        : entry;
  }

  private EntryValue value(String key, EntryValue value, String session) {
    if (value.isSetLock()) {
      return typed(prefixes.get(prefix(key)), value.getLock());
    }
    String second = value.isSetWarm() ? value.getWarm().getManagerSession() : session;
    return EntryValue.lock(new LockEntry(text(value), Objects.toString(second, "")));
  }

  /** Text that cannot be read gives an empty record: an exception would stop every replica. */
  private static EntryValue typed(String prefix, LockEntry lock) {
    String text = lock.getOwner();
    switch (prefix) {
      case Keys.WARM_PREFIX:
        long keepMillis = Objects.requireNonNullElse(Longs.tryParse(text), 0L);
        return EntryValue.warm(new WarmEntry(keepMillis, lock.getOwnerSession()));
      case Keys.WARM_UP_PREFIX:
        return EntryValue.warmUp(new WarmUpEntry(text));
      case Keys.WARM_OFFER_PREFIX:
        return EntryValue.warmOffer(new WarmOfferEntry());
      case Keys.LAST_USED_PREFIX:
        return EntryValue.lastUsed(
            new LastUsedEntry(
                text.lines()
                    .map(line -> line.split("\t", -1))
                    .filter(fields -> fields.length == 3)
                    .map(fields -> new UsedInterpreter(fields[0], fields[1], fields[2]))
                    .collect(Collectors.toList())));
      case Keys.IDLE_NOTICE_PREFIX:
        Fields notice = Fields.parse(text);
        return EntryValue.idleNotice(
            new IdleNoticeEntry(
                notice.epoch, notice.text, notice.firstUser, notice.noteIds, notice.users));
      case Keys.PROCESS_END_PREFIX:
        Fields end = Fields.parse(text);
        return EntryValue.processEnd(
            new ProcessEndEntry(end.epoch, end.text, end.noteIds, end.told));
      default:
        Fields users = Fields.parse(text);
        return EntryValue.processUsers(
            new ProcessUsersEntry(users.epoch, users.noteIds, users.users));
    }
  }

  private static String text(EntryValue value) {
    switch (value.getSetField()) {
      case WARM:
        return Long.toString(value.getWarm().getKeepMillis());
      case WARM_UP:
        return value.getWarmUp().getInterpreterGroupId();
      case WARM_OFFER:
        return "";
      case LAST_USED:
        return value.getLastUsed().getInterpreters().stream()
            .map(
                used ->
                    String.join("\t", used.getSettingId(), used.getClassName(), used.getNoteId()))
            .collect(Collectors.joining("\n"));
      case IDLE_NOTICE:
        IdleNoticeEntry notice = value.getIdleNotice();
        return GSON.toJson(
            new Fields(
                notice.getEpoch(),
                notice.getText(),
                notice.getFirstUser(),
                notice.getNoteIds(),
                notice.getUserNames(),
                false));
      case PROCESS_END:
        ProcessEndEntry end = value.getProcessEnd();
        return GSON.toJson(
            new Fields(
                end.getEpoch(), end.getText(), "", end.getNoteIds(), Set.of(), end.isTold()));
      default:
        ProcessUsersEntry users = value.getProcessUsers();
        return GSON.toJson(
            new Fields(users.getEpoch(), "", "", users.getNoteIds(), users.getUserNames(), false));
    }
  }

  /** The JSON of notices, ends and users. No release reads a field that the type lacks. */
  private static final class Fields {
    private static final Fields EMPTY = new Fields(0, "", "", Set.of(), Set.of(), false);

    private final long epoch;
    private final String text;
    private final String firstUser;
    private final Set<String> noteIds;
    private final Set<String> users;
    private final boolean told;

    private Fields(
        long epoch,
        String text,
        String firstUser,
        Set<String> noteIds,
        Set<String> users,
        boolean told) {
      this.epoch = epoch;
      this.text = Objects.toString(text, "");
      this.firstUser = Objects.toString(firstUser, "");
      this.noteIds = sorted(noteIds);
      this.users = sorted(users);
      this.told = told;
    }

    private static Set<String> sorted(Set<String> names) {
      return Stream.ofNullable(names)
          .flatMap(Set::stream)
          .filter(Objects::nonNull)
          .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Fields parse(String json) {
      Fields read;
      try {
        read = Objects.requireNonNullElse(GSON.fromJson(json, Fields.class), EMPTY);
      } catch (JsonParseException | NumberFormatException e) {
        read = EMPTY;
      }
      // Gson does not call the constructor.
      return new Fields(read.epoch, read.text, read.firstUser, read.noteIds, read.users, read.told);
    }
  }
}
