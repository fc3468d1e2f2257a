// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;
import org.apache.zeppelin.clustering.shaded.thrift.TFieldIdEnum;
import org.apache.zeppelin.clustering.shaded.thrift.TUnion;
import org.apache.zeppelin.clustering.shaded.thrift.meta_data.FieldMetaData;

/**
 * Gives equal Thrift structs the same digest in every JVM. Neither their bytes nor their {@code
 * toString} can serve: both follow the order of a hash table, which depends on whether the struct
 * was decoded or copied. {@code toString} also shortens binary fields.
 */
@ForJava11
final class Digests {

  private Digests() {}

  static String of(TBase<?, ?> struct) {
    try {
      byte[] text = text(struct).getBytes(StandardCharsets.UTF_8);
      return Long.toHexString(
          new BigInteger(MessageDigest.getInstance("SHA-256").digest(text)).longValue());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String text(Object value) {
    if (value instanceof TUnion) {
      TUnion<?, ?> union = (TUnion<?, ?>) value;
      return union.getSetField() + text(union.getFieldValue());
    }
    if (value instanceof TBase) {
      return fields((TBase<?, ?>) value);
    }
    if (value instanceof Map) {
      Stream<String> pairs =
          ((Map<?, ?>) value)
              .entrySet().stream().map(pair -> text(pair.getKey()) + text(pair.getValue()));
      return joined(pairs.sorted());
    }
    if (value instanceof Collection) {
      Stream<String> elements = ((Collection<?>) value).stream().map(Digests::text);
      return joined(value instanceof Set ? elements.sorted() : elements);
    }
    String plain =
        value instanceof byte[]
            ? Base64.getEncoder().encodeToString((byte[]) value)
            : String.valueOf(value);
    return "(" + plain.length() + ":" + plain + ")";
  }

  @SuppressWarnings("unchecked")
  private static <T extends TBase<T, F>, F extends TFieldIdEnum> String fields(TBase<T, F> struct) {
    return joined(
        FieldMetaData.getStructMetaDataMap((Class<T>) struct.getClass()).keySet().stream()
            .filter(struct::isSet)
            .map(field -> field + text(struct.getFieldValue(field))));
  }

  private static String joined(Stream<String> parts) {
    return parts.collect(Collectors.joining(",", "[", "]"));
  }
}
