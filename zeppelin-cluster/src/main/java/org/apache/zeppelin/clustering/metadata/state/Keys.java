// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;

/** Keys of the metadata. The prefix of a key determines the type of its value. */
public final class Keys {

  public static final String SERVER_PREFIX = "server/";
  public static final String PROCESS_PREFIX = "process/";
  public static final String NOTE_PREFIX = "note/";
  public static final String LOCK_PREFIX = "lock/";
  public static final String PERMISSION_PREFIX = "permission/";

  /** What a removed note had, unless its files and backups can have no other. Needs format 12. */
  public static final String LAST_PERMISSION_PREFIX = "last-permission/";

  public static final String CREDENTIAL_PREFIX = "credential/";
  public static final String LOGIN_PREFIX = "login/";
  public static final String TICKET_PREFIX = "ticket/";
  public static final String TOKEN_PREFIX = "token/";
  public static final String FIRING_PREFIX = "firing/";
  public static final String SETTING_PREFIX = "setting/";
  public static final String REPOSITORY_PREFIX = "repository/";
  public static final String CONF_PREFIX = "conf/";
  public static final String CLIENT_SESSION_PREFIX = "client/";
  public static final String HELIUM_PREFIX = "helium/";
  public static final String CONTENT_PREFIX = "content/";
  public static final String STORE_PREFIX = "store/";
  public static final String PATH_PREFIX = "path/";
  public static final String DRAFT_PREFIX = "draft/";
  public static final String FILE_PREFIX = "file/";
  public static final String PARAGRAPH_USERS_PREFIX = "paragraph-users/";
  public static final String HOME_PREFIX = "home/";
  public static final String WARM_PREFIX = "warm/";
  public static final String WARM_UP_PREFIX = "warm-up/";
  public static final String WARM_OFFER_PREFIX = "warm-offer/";
  public static final String LAST_USED_PREFIX = "last-used/";
  public static final String IDLE_NOTICE_PREFIX = "idle-notice/";
  public static final String PROCESS_END_PREFIX = "process-end/";
  public static final String PROCESS_USERS_PREFIX = "process-users/";

  /** Content of Zeppelin's {@code helium.json}. */
  public static final String HELIUM_PACKAGES = HELIUM_PREFIX + "packages";

  /** The notes on the disks of the servers. */
  public static final String NOTE_STORE = STORE_PREFIX + "notes";

  /** Exists when the tree has, or had, the notes of a shared storage. The entry locks nothing. */
  public static final String STORAGE_LISTED = LOCK_PREFIX + "storage-listed";

  /** Counts the commits of entries from a backup, and is part of each. It locks nothing. */
  public static final String RESTORED = LOCK_PREFIX + "restored";

  /** The entry locks nothing. Every format can store it, and earlier releases do not read it. */
  public static final String IDENTITY = LOCK_PREFIX + "identity";

  /** What is known of an application on YARN, by the tag of its launch. It locks nothing. */
  public static final String APPLICATION_PREFIX = LOCK_PREFIX + "application/";

  /** Exists from the first launch of an application. It locks nothing. */
  public static final String APPLICATIONS_USED = LOCK_PREFIX + "applications-used";

  /** Exists if the cluster has a copy. Its first text says where the first notes came from. */
  public static final String COPY = LOCK_PREFIX + "copy";

  /** What a note and its file in the remote storage had when they last agreed. It locks nothing. */
  public static final String COPIED_PREFIX = LOCK_PREFIX + "copied/";

  /** Followed by the id of a note whose permissions are gone, while the copy can have a file. */
  public static final String COPY_REMOVED_PREFIX = LOCK_PREFIX + "copy-removed/";

  public static final int MAX_KEY_BYTES = Table.MAX_KEY_BYTES;

  /**
   * The type of the values, by the key up to its first slash. Released replicas check no more than
   * that, and their logs have keys below {@code lock/} that no table declares.
   */
  private static final Map<String, EntryValue._Fields> KINDS =
      Schema.tables().stream()
          .map(table -> Map.entry(prefix(table.key("")), table.field()))
          .distinct()
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private Keys() {}

  public static String server(String serverId) {
    return SERVER_PREFIX + serverId;
  }

  public static String process(String interpreterGroupId) {
    return PROCESS_PREFIX + interpreterGroupId;
  }

  public static String note(String noteId) {
    return NOTE_PREFIX + noteId;
  }

  public static String permission(String noteId) {
    return PERMISSION_PREFIX + noteId;
  }

  public static String lastPermission(String noteId) {
    return LAST_PERMISSION_PREFIX + noteId;
  }

  public static String credential(String user) {
    return CREDENTIAL_PREFIX + user;
  }

  public static String login(String digest) {
    return LOGIN_PREFIX + digest;
  }

  public static String ticket(String user) {
    return TICKET_PREFIX + user;
  }

  public static String firing(String noteId) {
    return FIRING_PREFIX + noteId;
  }

  public static String setting(String settingId) {
    return SETTING_PREFIX + settingId;
  }

  public static String repository(String repositoryId) {
    return REPOSITORY_PREFIX + repositoryId;
  }

  public static String clientSession(String sessionId) {
    return CLIENT_SESSION_PREFIX + sessionId;
  }

  public static String conf(String interpreterGroupId) {
    return CONF_PREFIX + interpreterGroupId;
  }

  public static String content(String noteId) {
    return CONTENT_PREFIX + noteId;
  }

  public static String path(String noteId) {
    return PATH_PREFIX + noteId;
  }

  public static String paragraphUsers(String noteId) {
    return PARAGRAPH_USERS_PREFIX + noteId;
  }

  public static String draft(String noteId) {
    return DRAFT_PREFIX + noteId;
  }

  public static String file(String noteId) {
    return FILE_PREFIX + noteId;
  }

  /** Returns the error in the key; empty if there is none. */
  static Optional<String> faultOf(String key) {
    Optional<EntryValue._Fields> kind = kindOf(key);
    if (kind.isEmpty()) {
      return Optional.of("key '" + key + "' has a prefix unknown to this release");
    }
    if (key.endsWith("/") && key.indexOf('/') == key.length() - 1) {
      return Optional.of("key '" + key + "' has no name after its prefix");
    }
    int bytes = key.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_KEY_BYTES) {
      return Optional.of("a key of " + bytes + " bytes exceeds the limit of " + MAX_KEY_BYTES);
    }
    return Optional.empty();
  }

  /** Returns the error in the key or its value; empty if there is none. */
  static Optional<String> faultOf(String key, EntryValue value) {
    Optional<String> fault = faultOf(key);
    if (fault.isPresent()) {
      return fault;
    }
    if (value == null || !value.isSet()) {
      return Optional.of("the value of key '" + key + "' has a type unknown to this release");
    }
    if (value.getSetField() != kindOf(key).get()) {
      return Optional.of(
          "a value of type " + value.getSetField().getFieldName() + " does not match key " + key);
    }
    return Optional.empty();
  }

  private static Optional<EntryValue._Fields> kindOf(String key) {
    return Optional.ofNullable(key).map(Keys::prefix).map(KINDS::get);
  }

  private static String prefix(String key) {
    return key.substring(0, key.indexOf('/') + 1);
  }
}
