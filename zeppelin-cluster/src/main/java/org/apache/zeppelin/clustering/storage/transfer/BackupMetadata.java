// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import com.google.common.collect.Maps;
import com.google.common.primitives.Bytes;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.RecoveryMark;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;

/**
 * Converts the entries for which Zeppelin has no file, such as ended runs and API tokens, to a file
 * of a backup. It has all entries except the kinds that are listed here. Pure functions.
 *
 * <p>Each line is one commit of the restore: a JSON object with values by key, encrypted like the
 * credentials.
 */
final class BackupMetadata {

  static final String FILE = "cluster-metadata.jsonl";

  /** A new cluster creates these entries from the other files of the backup. */
  private static final List<String> IN_OTHER_FILES =
      List.of(
          Keys.CONTENT_PREFIX,
          Keys.PATH_PREFIX,
          Keys.PERMISSION_PREFIX,
          Keys.CREDENTIAL_PREFIX,
          Keys.SETTING_PREFIX,
          Keys.REPOSITORY_PREFIX,
          Keys.HELIUM_PACKAGES,
          "lock/opened/",
          "lock/scheduled/",
          "lock/scheduled-until");

  private static final List<String> TRANSIENT =
      List.of(
          // The former servers and their disks.
          Keys.SERVER_PREFIX,
          Keys.NOTE_STORE,
          Keys.FILE_PREFIX,
          Keys.TICKET_PREFIX,
          Keys.STORAGE_LISTED,
          Keys.RESTORED,
          "lock/identity",
          "lock/recovered",
          "lock/report/",
          "lock/settings/",
          "lock/unshared-logins/",
          "lock/note-limit/",
          "lock/leader",
          "lock/zeppelin-line",
          "lock/refused-token/",
          "lock/imported/",
          "lock/change/",
          "lock/backup/",
          "lock/mirror",
          "lock/copy",
          "lock/copy-writer",
          "lock/copy-leaving/",
          Keys.COPIED_PREFIX,
          Keys.COPY_REMOVED_PREFIX,
          "lock/place/",
          "lock/rehearsal",
          // Their work in progress.
          Keys.NOTE_PREFIX,
          Keys.DRAFT_PREFIX,
          Keys.FIRING_PREFIX,
          "lock/run/",
          "lock/run-plan/",
          "lock/jobs-listed",
          // Their interpreter processes.
          Keys.PROCESS_PREFIX,
          Keys.PROCESS_END_PREFIX,
          Keys.PROCESS_USERS_PREFIX,
          Keys.APPLICATION_PREFIX,
          Keys.APPLICATIONS_USED,
          Keys.CONF_PREFIX,
          Keys.IDLE_NOTICE_PREFIX,
          Keys.WARM_PREFIX,
          Keys.WARM_UP_PREFIX,
          Keys.WARM_OFFER_PREFIX);

  /** Users see these entries in the order of their commits. */
  private static final List<String> ORDERED = List.of("lock/ran/", Keys.TOKEN_PREFIX);

  /** Half of the smallest message that the settings allow. */
  private static final int LINE_BYTES = 32_768;

  private BackupMetadata() {}

  /** Returns whether the file has the entries of this key or prefix. */
  static boolean carries(String key) {
    return Stream.concat(IN_OTHER_FILES.stream(), TRANSIENT.stream())
        .noneMatch(kind -> kind.endsWith("/") ? key.startsWith(kind) : key.equals(kind));
  }

  /** Returns the content of the file. */
  static byte[] of(MetadataView view, CredentialsFile credentials) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (List<String> round : rounds(view)) {
      Map<String, String> values = new TreeMap<>();
      int bytes = 0;
      for (String key : round) {
        String value = text(value(view, key));
        int size = key.getBytes(StandardCharsets.UTF_8).length + value.length();
        if (bytes > 0 && bytes + size > LINE_BYTES) {
          file.write(line(values, credentials));
          values.clear();
          bytes = 0;
        }
        values.put(key, value);
        bytes += size;
      }
      file.write(line(values, credentials));
    }
    return file.toByteArray();
  }

  /** Groups the keys that can share a commit: the first run of all notes, then the second. */
  private static Collection<List<String>> rounds(MetadataView view) {
    Map<String, Long> versions = view.versions("");
    List<String> keys = new ArrayList<>(versions.keySet());
    keys.removeIf(key -> !carries(key) || view.read(key, Entry::isSetSession).orElseThrow());
    keys.sort(Comparator.comparing(versions::get));

    Map<String, Integer> counts = new HashMap<>();
    Map<Integer, List<String>> rounds = new TreeMap<>();
    for (String key : keys) {
      String list = key.substring(0, key.lastIndexOf('/'));
      int round =
          ORDERED.stream().anyMatch(key::startsWith) ? counts.merge(list, 1, Integer::sum) : 1;
      rounds.computeIfAbsent(round, any -> new ArrayList<>()).add(key);
    }
    return rounds.values();
  }

  private static EntryValue value(MetadataView view, String key) {
    EntryValue value = view.get(key).orElseThrow().getValue();
    if (value.isSetToken()) {
      // The new cluster has had no recovery. A token that a recovery has ended must stay invalid.
      TokenEntry token = value.getToken();
      token.setRecovery(token.getRecovery().equals(RecoveryMark.suffix(view)) ? "" : "ended");
    }
    return value;
  }

  private static byte[] line(Map<String, String> values, CredentialsFile credentials)
      throws IOException {
    String json = new String(NoteFiles.json(values), StandardCharsets.UTF_8);
    return (credentials.encrypt(json) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns the file without encryption.
   *
   * @throws IOException if a line cannot be read
   */
  static byte[] decrypted(byte[] file, CredentialsFile credentials) throws IOException {
    ByteArrayOutputStream clear = new ByteArrayOutputStream();
    for (String line : new String(file, StandardCharsets.UTF_8).lines().toArray(String[]::new)) {
      String json = line.startsWith("{") ? line : credentials.decrypt(line);
      parse(json);
      clear.write((json + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return clear.toByteArray();
  }

  /** Whether a result of {@link #decrypted} has a login or an API token. */
  static boolean admitsUsers(byte[] clear) {
    String text = new String(clear, StandardCharsets.UTF_8);
    return text.contains('"' + Keys.LOGIN_PREFIX) || text.contains('"' + Keys.TOKEN_PREFIX);
  }

  /** Returns a result of {@link #decrypted} without its logins and API tokens. */
  static byte[] withoutLogins(byte[] clear) {
    StringBuilder rest = new StringBuilder();
    for (String line : new String(clear, StandardCharsets.UTF_8).lines().toArray(String[]::new)) {
      JsonObject values = new Gson().fromJson(line, JsonObject.class);
      values
          .entrySet()
          .removeIf(
              each ->
                  Stream.of(Keys.LOGIN_PREFIX, Keys.TOKEN_PREFIX)
                      .anyMatch(each.getKey()::startsWith));
      rest.append(values).append('\n');
    }
    return rest.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Returns a result of {@link #decrypted} with a first line that has these entries. */
  static byte[] withFirst(Map<String, EntryValue> entries, byte[] clear) {
    byte[] line =
        NoteFiles.json(new TreeMap<>(Maps.transformValues(entries, BackupMetadata::text)));
    return Bytes.concat(line, new byte[] {'\n'}, clear);
  }

  private static String text(EntryValue value) {
    return Base64.getEncoder().encodeToString(Codec.encode(value));
  }

  /** Returns the values in a decrypted line, by key. */
  static Map<String, EntryValue> parse(String line) throws IOException {
    Map<String, EntryValue> values = new TreeMap<>();
    try {
      new Gson()
          .fromJson(line, JsonObject.class)
          .entrySet()
          .forEach(
              each -> {
                byte[] bytes = Base64.getDecoder().decode(each.getValue().getAsString());
                values.put(each.getKey(), Codec.decodeWhole(bytes, new EntryValue()));
              });
    } catch (RuntimeException e) {
      throw new IOException("a line is damaged, or a later release has written it", e);
    }
    return values;
  }
}
