// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.words.Words;

/** Refuses the value of a setting. The message says what is wrong and what to change. */
public final class InvalidSettingException extends StartRefusedException {

  private final String key;

  /**
   * @param setting a {@link Setting}, or the key of one of Zeppelin's settings
   * @param problem what is wrong with the value
   * @param mend what to change
   */
  public InvalidSettingException(Object setting, String value, String problem, String mend) {
    this(setting.toString(), setting + "=" + value + ": " + problem + "; " + mend + ".");
  }

  private InvalidSettingException(String key, String message) {
    super(Words.printable(message));
    this.key = key;
  }

  public String key() {
    return key;
  }

  /** Returns this error with the place where the value is set. */
  InvalidSettingException at(String place) {
    return new InvalidSettingException(key, getMessage() + " It is set in " + place + ".");
  }
}
