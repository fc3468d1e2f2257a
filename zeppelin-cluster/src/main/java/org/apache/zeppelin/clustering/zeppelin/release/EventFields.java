// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.Optional;
import org.apache.thrift.TBase;
import org.apache.thrift.TFieldIdEnum;
import org.apache.thrift.meta_data.FieldMetaData;

/** Reads the events of processes by the names of their fields, which not all releases have. */
public final class EventFields {

  private EventFields() {}

  /** Returns empty if the event lacks the field, or has no value in it. */
  @SuppressWarnings("unchecked") // The fields are those of the event's own class.
  public static Optional<String> text(Object event, String name) {
    TBase<?, TFieldIdEnum> struct = (TBase<?, TFieldIdEnum>) event;
    return FieldMetaData.getStructMetaDataMap(struct.getClass()).keySet().stream()
        .filter(field -> field.getFieldName().equals(name))
        .findAny()
        .map(field -> (String) struct.getFieldValue(field));
  }
}
