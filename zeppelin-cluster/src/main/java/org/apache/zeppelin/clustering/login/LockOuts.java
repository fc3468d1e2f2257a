// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;

/**
 * The users as whom nobody logs in and no paragraph runs, with each realm, until an administrator
 * lifts the lock-out. A lock-out covers all spellings that a directory server takes for one name.
 */
public final class LockOuts {

  private LockOuts() {}

  /** The id of the user's row, which all spellings have in common. */
  public static String id(String user) {
    return Normalizer.normalize(user, Normalizer.Form.NFKC)
        .strip()
        .replaceAll("\\s+", " ")
        .toLowerCase(Locale.ROOT);
  }

  /**
   * @param user can be null
   */
  public static boolean has(MetadataView view, String user) {
    return user != null && view.has(Schema.LOCK_OUTS, id(user));
  }

  /** The ids, sorted. */
  public static List<String> all(MetadataView view) {
    return List.copyOf(view.versions(Schema.LOCK_OUTS).keySet());
  }

  /** The reason for a refusal, as a part of a sentence. */
  public static String reason(String user) {
    return "user " + user + " is locked out";
  }
}
