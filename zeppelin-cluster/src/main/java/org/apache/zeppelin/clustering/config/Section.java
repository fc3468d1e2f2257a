// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.util.ArrayList;
import java.util.List;

/** The rows of {@link Settings} under one heading. Filled while that class is initialised. */
final class Section {

  final String title;
  final List<Setting<?>> rows = new ArrayList<>();

  /** A row that still needs its description. */
  interface Row<T> {
    Setting<T> text(String description);
  }

  Section(String title) {
    this.title = title;
  }

  <T> Row<T> same(String key, Type<T> type, String otherwise) {
    return row(key, Setting.Scope.SAME, type, otherwise);
  }

  <T> Row<T> overridable(String key, Type<T> type, String otherwise) {
    return row(key, Setting.Scope.OVERRIDABLE, type, otherwise);
  }

  <T> Row<T> perServer(String key, Type<T> type, String otherwise) {
    return row(key, Setting.Scope.PER_SERVER, type, otherwise);
  }

  <T> Row<T> property(String key, Type<T> type, String otherwise) {
    return row(key, Setting.Scope.INTERPRETER, type, otherwise);
  }

  private <T> Row<T> row(String key, Setting.Scope scope, Type<T> type, String otherwise) {
    return description -> {
      Setting<T> setting = new Setting<>(key, scope, type, otherwise, description);
      rows.add(setting);
      return setting;
    };
  }
}
