// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;
import org.apache.zeppelin.clustering.shaded.thrift.meta_data.StructMetaData;

/** Converts the values of a {@link Table} to what the log stores, and back. Immutable. */
final class ValueCodec<V> {

  final EntryValue._Fields field;
  private final Function<Object, V> decoder;
  private final Function<V, Object> encoder;

  private ValueCodec(
      EntryValue._Fields field, Function<Object, V> decoder, Function<V, Object> encoder) {
    this.field = field;
    this.decoder = decoder;
    this.encoder = encoder;
  }

  /** Stores a Thrift struct as it is. All new tables do this. */
  static <V extends TBase<?, ?>> ValueCodec<V> struct(Class<V> type) {
    for (EntryValue._Fields field : EntryValue._Fields.values()) {
      if (((StructMetaData) EntryValue.metaDataMap.get(field).valueMetaData).structClass == type) {
        return new ValueCodec<>(field, type::cast, value -> value);
      }
    }
    throw new IllegalArgumentException(
        "Add " + type.getSimpleName() + " to EntryValue in Metadata.thrift");
  }

  /** Stores a value as two texts, as the released tables below {@code lock/} do. */
  static <V> ValueCodec<V> texts(
      BiFunction<String, String, V> value, Function<V, String> first, Function<V, String> second) {
    return new ValueCodec<>(
        EntryValue._Fields.LOCK,
        stored ->
            value.apply(((LockEntry) stored).getOwner(), ((LockEntry) stored).getOwnerSession()),
        typed -> new LockEntry(first.apply(typed), second.apply(typed)));
  }

  /** Like {@link #texts}, with an empty second text. */
  static <V> ValueCodec<V> text(Function<String, V> value, Function<V, String> text) {
    return texts((first, second) -> value.apply(first), text, any -> "");
  }

  static ValueCodec<String> text() {
    return text(text -> text, text -> text);
  }

  static ValueCodec<Long> number() {
    return text(Long::valueOf, String::valueOf);
  }

  /** For a row that means something by its existence. Nobody reads the stored text. */
  static ValueCodec<Flag> flag(String stored) {
    return text(any -> Flag.SET, any -> stored);
  }

  /** Stores another type with the same bytes. */
  <T> ValueCodec<T> as(Function<V, T> read, Function<T, V> write) {
    return new ValueCodec<>(field, decoder.andThen(read), write.andThen(encoder));
  }

  V decode(EntryValue stored) {
    return decoder.apply(stored.getFieldValue(field));
  }

  EntryValue encode(V value) {
    return new EntryValue(field, encoder.apply(value));
  }
}
