// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;

/** The part of {@link CommandCheck} that compares a key and its value with the {@link Schema}. */
final class KeyCheck {

  /**
   * The type of the values, by the key up to its first slash. Released replicas check no more than
   * that, and their logs have keys below {@code lock/} that no table declares.
   */
  private static final Map<String, EntryValue._Fields> KINDS =
      Schema.tables().stream()
          .map(table -> Map.entry(prefix(table.key("")), table.field()))
          .distinct()
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private KeyCheck() {}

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
    if (bytes > Table.MAX_KEY_BYTES) {
      return Optional.of(
          "a key of " + bytes + " bytes exceeds the limit of " + Table.MAX_KEY_BYTES);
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
    return Optional.ofNullable(key).map(KeyCheck::prefix).map(KINDS::get);
  }

  private static String prefix(String key) {
    return key.substring(0, key.indexOf('/') + 1);
  }
}
