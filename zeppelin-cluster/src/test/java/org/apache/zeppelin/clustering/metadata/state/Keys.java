// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

/** Raw keys, for tests that bypass the tables. New tests use the schema. */
public final class Keys {
  public static final String SERVER_PREFIX = "server/";
  public static final String PROCESS_PREFIX = "process/";
  public static final String NOTE_PREFIX = "note/";
  public static final String LOCK_PREFIX = "lock/";
  public static final String PERMISSION_PREFIX = "permission/";
  public static final String CREDENTIAL_PREFIX = "credential/";
  public static final String TOKEN_PREFIX = "token/";
  public static final String FIRING_PREFIX = "firing/";
  public static final String SETTING_PREFIX = "setting/";
  public static final String CONF_PREFIX = "conf/";
  public static final String CONTENT_PREFIX = "content/";
  public static final String PATH_PREFIX = "path/";
  public static final String FILE_PREFIX = "file/";
  public static final String HOME_PREFIX = "home/";
  public static final String PROCESS_END_PREFIX = "process-end/";
  public static final String NOTE_STORE = "store/notes";
  public static final String STORAGE_LISTED = "lock/storage-listed";
  public static final String RESTORED = "lock/restored";
  public static final String IDENTITY = "lock/identity";
  public static final String APPLICATION_PREFIX = "lock/application/";
  public static final String COPY_REMOVED_PREFIX = "lock/copy-removed/";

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
    return "last-permission/" + noteId;
  }

  public static String credential(String user) {
    return CREDENTIAL_PREFIX + user;
  }

  public static String firing(String noteId) {
    return FIRING_PREFIX + noteId;
  }

  public static String setting(String settingId) {
    return SETTING_PREFIX + settingId;
  }

  public static String clientSession(String sessionId) {
    return "client/" + sessionId;
  }

  public static String content(String noteId) {
    return CONTENT_PREFIX + noteId;
  }

  public static String path(String noteId) {
    return PATH_PREFIX + noteId;
  }

  public static String paragraphUsers(String noteId) {
    return "paragraph-users/" + noteId;
  }

  public static String draft(String noteId) {
    return "draft/" + noteId;
  }

  public static String file(String noteId) {
    return FILE_PREFIX + noteId;
  }
}
