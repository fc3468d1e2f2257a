// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InterpreterProperties;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.zeppelin.config.CronExpressions;
import org.quartz.CronExpression;

/** Finds the module's properties of an interpreter that would have no effect, or another one. */
@TouchesZeppelin("write and read interpreter settings")
final class PropertyCheck {

  private PropertyCheck() {}

  /** Returns a sentence for each such property. */
  static List<String> faults(SettingJson setting) {
    List<String> faults = new ArrayList<>();
    setting
        .properties()
        .forEach(
            (key, property) -> {
              String text = property == null ? "" : Objects.toString(property.getValue(), "");
              InterpreterProperties.fault(key, text)
                  .or(() -> cronFault(key, text))
                  .ifPresent(fault -> faults.add("Interpreter " + setting.name() + ": " + fault));
            });
    return faults;
  }

  private static Optional<String> cronFault(String key, String text) {
    if (!key.equals(Settings.WARM_AT.key())
        || text.isBlank()
        || (CronExpression.isValidExpression(text) && CronExpressions.whyEndless(text).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new InvalidSettingException(
                key,
                text,
                "invalid value",
                "use a cron expression that begins with the seconds, such as 0 45 7 ? * MON-FRI")
            .getMessage());
  }
}
