// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.servers.Servers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes the credentials for data sources that users have stored. They are valid on all
 * servers. Each data source of a user has one JSON text with user name and password.
 *
 * <p>Thread safe. Calls block while the metadata is read or written. Credentials are never logged.
 *
 * <p>Removed credentials leave an empty entry, so that an old file does not restore them. With
 * {@code zeppelin.credentials.persist=false}, credentials stay on their server, because the log is
 * on a disk.
 */
public final class SharedCredentials {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedCredentials.class);

  private final Metadata metadata;
  private final Servers servers;
  private final CredentialSeal seal;
  private final BooleanSupplier sameKey;

  /**
   * @param sameKey whether all servers that run have the key of this one; may block. Credentials
   *     with another key then count as absent, as in plain Zeppelin. Before that, a change on a
   *     server with a wrong key would destroy them.
   */
  public SharedCredentials(
      Metadata metadata, Servers servers, CredentialSeal seal, BooleanSupplier sameKey) {
    this.sameKey = sameKey;
    this.metadata = metadata;
    this.servers = servers;
    this.seal = seal;
  }

  /**
   * Returns the latest credentials of a user; empty if there are none.
   *
   * @throws IOException if this server cannot read them; the message is for the user
   */
  public Map<String, String> of(String user) throws IOException {
    return read(user, metadata.row(Schema.CREDENTIALS, user));
  }

  /** Like {@link #of}, for a caller that has just committed something at this log index. */
  public Map<String, String> at(String user, long index) throws IOException {
    return read(
        user, metadata.applied(index).thenApply(view -> view.row(Schema.CREDENTIALS, user)));
  }

  private Map<String, String> read(
      String user, CompletableFuture<Optional<Row<CredentialEntry>>> entry) throws IOException {
    try {
      return open(user, Blocking.await(entry));
    } catch (MetadataException e) {
      throw new IOException("Credentials cannot be read now: " + e.getMessage(), e);
    }
  }

  /** Returns the credentials as far as this server has applied the log. */
  public Map<String, String> local(String user) throws IOException {
    return open(user, metadata.local().row(Schema.CREDENTIALS, user));
  }

  private Map<String, String> open(String user, Optional<Row<CredentialEntry>> entry)
      throws IOException {
    try {
      return entry.isEmpty() ? Map.of() : seal.open(user, entry.get().value());
    } catch (IOException e) {
      if (sameKey.getAsBoolean()) {
        return Map.of();
      }
      throw e;
    }
  }

  private boolean isUnreadable(Row<CredentialEntry> entry) {
    try {
      seal.open("", entry.value());
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  /** The users whose credentials have another key than this server. Does not block. */
  public List<String> unreadable() {
    return metadata.local().rows(Schema.CREDENTIALS).stream()
        .filter(this::isUnreadable)
        .map(Row::id)
        .collect(Collectors.toList());
  }

  /**
   * Deletes the credentials that no server can decrypt, and returns their users.
   *
   * @throws IOException if another server may have the key; the message is for the user
   */
  public List<String> discardUnreadable() throws IOException {
    List<String> users = unreadable();
    for (String user : users) {
      change(user, UnaryOperator.identity());
    }
    return users;
  }

  /**
   * Changes the credentials of a user in one step.
   *
   * @param change computes the new credentials from the committed ones; called again if another
   *     change was committed meanwhile
   * @return the credentials before the change
   * @throws IOException if the change failed or is not confirmed; the message is for the user
   */
  public Map<String, String> change(String user, UnaryOperator<Map<String, String>> change)
      throws IOException {
    AtomicReference<Map<String, String>> before = new AtomicReference<>();
    try {
      OptionalLong changed =
          metadata.update(
              Schema.CREDENTIALS,
              Blocking.await(metadata.row(Schema.CREDENTIALS, user)),
              entry -> {
                before.set(open(user, entry));
                Map<String, String> after = change.apply(before.get());
                boolean same =
                    after.equals(before.get()) && entry.filter(this::isUnreadable).isEmpty();
                return same ? List.of() : write(user, entry, after);
              });
      if (changed.isPresent()) {
        LOGGER.info("Credentials changed user={}", user);
      }
      return before.get();
    } catch (MetadataException e) {
      throw new IOException(
          "Credentials may not have been changed. Reload the page to check: " + e.getMessage(), e);
    }
  }

  /**
   * Imports the credentials that Zeppelin had without the cluster, unless the cluster has an entry
   * for the user.
   *
   * @return false if the cluster lacks some of them, or has other values
   */
  public boolean adopt(String user, Map<String, String> stored) throws IOException {
    // An empty entry would keep out the credentials of a server that starts later.
    if (stored.isEmpty()) {
      return true;
    }
    try {
      OptionalLong adopted =
          metadata.update(
              Schema.CREDENTIALS,
              metadata.local().row(Schema.CREDENTIALS, user),
              entry -> entry.isPresent() ? List.of() : write(user, entry, stored));
      if (adopted.isPresent()) {
        LOGGER.info("Credentials imported from this server's Zeppelin user={}", user);
      }
      return adopted.isPresent() || has(user, stored);
    } catch (MetadataException e) {
      throw new IOException(
          "Credentials cannot be imported from this server's Zeppelin: " + e.getMessage(), e);
    }
  }

  private boolean has(String user, Map<String, String> stored) {
    Optional<Row<CredentialEntry>> entry = Blocking.await(metadata.row(Schema.CREDENTIALS, user));
    try {
      return open(user, entry).entrySet().containsAll(stored.entrySet());
    } catch (IOException e) {
      // This server has another key.
      return false;
    }
  }

  private List<Command> write(
      String user, Optional<Row<CredentialEntry>> entry, Map<String, String> stored)
      throws IOException {
    return AccessCommands.credential(servers.requireSession(), user, entry, seal.close(stored));
  }
}
