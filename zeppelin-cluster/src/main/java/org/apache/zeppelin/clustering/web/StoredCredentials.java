// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.SharedCredentials;
import org.apache.zeppelin.clustering.words.Words;

/** What administrators see and do after the key of the stored credentials was replaced. */
public final class StoredCredentials {

  private static final int MAX_LIST_LENGTH = 500;

  private final Supplier<Optional<SharedCredentials>> credentials;

  /**
   * @param credentials empty until this server has joined the cluster
   */
  public StoredCredentials(Supplier<Optional<SharedCredentials>> credentials) {
    this.credentials = credentials;
  }

  /** Only the steps name users. Does not block. */
  Optional<Statement> health(String server) {
    List<String> users = credentials.get().map(SharedCredentials::unreadable).orElse(List.of());
    if (users.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Statement.of(
            Statement.Level.WARNING,
            server
                + " cannot decrypt the stored credentials of "
                + Words.count(users.size(), "user")
                + ".",
            "They have another zeppelin.credentials.encryptKey. When all servers have the same key, these users can store them again.",
            "If the key was changed by mistake, set the former one and restart the server.",
            "Otherwise ask these users to store them again: "
                + Ascii.truncate(String.join(", ", users), MAX_LIST_LENGTH, "...")
                + ".",
            "DELETE /api/cluster/credentials/unreadable deletes the rest. Until then, backups fail."));
  }

  /** Blocks. */
  Outcome discardUnreadable() throws IOException {
    List<String> users =
        credentials
            .get()
            .orElseThrow(() -> new IOException("This server is still starting"))
            .discardUnreadable();
    return Outcome.done(
        "Deleted the credentials of " + Words.count(users.size(), "user") + ".",
        Map.of("users", users));
  }
}
