// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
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
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.TokenEntry;

/**
 * Rows of a backup that a restore commits together. {@link Table#inBackup} decides which tables a
 * backup has. The stored form is a JSON object with the encoded values by key. Immutable.
 */
public final class BackupBatch {

  /** Half of the smallest message that the settings allow. */
  private static final int MAX_BYTES = 32_768;

  private final Map<String, EntryValue> values = new TreeMap<>();

  private BackupBatch() {}

  /** Returns a batch without rows. */
  public static BackupBatch empty() {
    return new BackupBatch();
  }

  /** Returns a batch with the only row of a table. */
  public static <V> BackupBatch of(Table<V> table, V value) {
    BackupBatch batch = new BackupBatch();
    PutCommand put = table.put(value).getPut();
    batch.values.put(put.getKey(), put.getValue());
    return batch;
  }

  /** Returns all rows that a backup carries, in the order in which they must be committed. */
  public static List<BackupBatch> allOf(MetadataView view) {
    List<BackupBatch> batches = new ArrayList<>();
    for (List<String> round : rounds(view)) {
      BackupBatch batch = new BackupBatch();
      int bytes = 0;
      for (String key : round) {
        EntryValue value = forNewCluster(view, key);
        int size = key.getBytes(StandardCharsets.UTF_8).length + text(value).length();
        if (bytes > 0 && bytes + size > MAX_BYTES) {
          batches.add(batch);
          batch = new BackupBatch();
          bytes = 0;
        }
        batch.values.put(key, value);
        bytes += size;
      }
      batches.add(batch);
    }
    return batches;
  }

  /** Groups the keys that can share a commit: the first run of all notes, then the second. */
  private static Collection<List<String>> rounds(MetadataView view) {
    Map<String, Integer> counts = new HashMap<>();
    Map<Integer, List<String>> rounds = new TreeMap<>();
    for (Table<?> table : Schema.tables()) {
      boolean ordered = table.inBackup() == Table.Backup.CARRIED_IN_ORDER;
      if (ordered || table.inBackup() == Table.Backup.CARRIED) {
        List<? extends Row<?>> rows = view.rows(table);
        rows.removeIf(row -> row.session() != null);
        rows.sort(Comparator.comparingLong(Row::version));
        for (Row<?> row : rows) {
          String key = table.key(row.id());
          String list = key.substring(0, key.lastIndexOf('/'));
          int round = ordered ? counts.merge(list, 1, Integer::sum) : 1;
          rounds.computeIfAbsent(round, any -> new ArrayList<>()).add(key);
        }
      }
    }
    return rounds.values();
  }

  private static EntryValue forNewCluster(MetadataView view, String key) {
    EntryValue value = view.get(key).orElseThrow().getValue().deepCopy();
    if (value.isSetToken()) {
      // The new cluster has had no recovery. A token that a recovery has ended must stay invalid.
      TokenEntry token = value.getToken();
      token.setRecovery(token.getRecovery().equals(RecoveryMark.suffix(view)) ? "" : "ended");
    }
    return value;
  }

  /** Reads the stored form. Leaves out the kinds of records that only earlier releases use. */
  public static BackupBatch parse(String json) throws IOException {
    BackupBatch batch = new BackupBatch();
    try {
      new Gson()
          .fromJson(json, JsonObject.class)
          .entrySet()
          .forEach(
              each -> {
                byte[] bytes = Base64.getDecoder().decode(each.getValue().getAsString());
                batch.values.put(each.getKey(), Codec.decodeWhole(bytes, new EntryValue()));
              });
    } catch (RuntimeException e) {
      throw new IOException("a line is damaged, or a later release has written it", e);
    }
    if (!batch.values.values().stream().allMatch(EntryValue::isSet)) {
      throw new IOException("a later release has written it");
    }
    batch.values.keySet().removeIf(key -> Schema.tableOf(key).isEmpty());
    return batch;
  }

  /** Returns the stored form, in one line. */
  public String toJson() {
    JsonObject json = new JsonObject();
    values.forEach((key, value) -> json.addProperty(key, text(value)));
    return json.toString();
  }

  private static String text(EntryValue value) {
    return Base64.getEncoder().encodeToString(Codec.encode(value));
  }

  public boolean has(Table<?> table) {
    return values.keySet().stream().anyMatch(table::hasKey);
  }

  public BackupBatch without(Table<?> table) {
    BackupBatch rest = new BackupBatch();
    rest.values.putAll(values);
    rest.values.keySet().removeIf(table::hasKey);
    return rest;
  }

  /** Returns the commands that create the rows which the view lacks. */
  public List<Command> createMissing(MetadataView view) {
    return values.keySet().stream()
        .filter(key -> view.version(key) == 0)
        .map(
            key ->
                Command.compareAndSet(new CompareAndSetCommand(key, 0).setValue(values.get(key))))
        .collect(Collectors.toList());
  }
}
