// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.words.Words;

/** Checks the module's properties in the setting of an interpreter. Pure. */
public final class InterpreterProperties {

  private InterpreterProperties() {}

  /** Says why a property does not have the effect that it seems to have; empty if it has. */
  public static Optional<String> fault(String key, String text) {
    if (text.isBlank() || !key.toLowerCase(Locale.ROOT).contains("zep")) {
      return Optional.empty();
    }
    Optional<Setting<?>> row = Settings.named(key).filter(Setting::isOfInterpreters);
    if (row.isEmpty()) {
      return UnknownSettings.warning(key, UnaryOperator.identity(), true)
          .map(sentence -> Words.printable(sentence) + ".");
    }
    try {
      row.get().parse(text, Path.of(""));
      return Optional.empty();
    } catch (InvalidSettingException e) {
      return Optional.of(e.getMessage());
    }
  }
}
