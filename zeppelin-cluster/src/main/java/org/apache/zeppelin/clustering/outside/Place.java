// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.outside;

import java.util.Locale;

/** Where a cluster writes its notes outside its servers. The words are stored in the metadata. */
public enum Place {
  MIRROR("the Git mirror"),
  COPY("the copy in zeppelin.notebook.storage");

  private final String phrase;

  Place(String phrase) {
    this.phrase = phrase;
  }

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  public static Place of(String word) {
    for (Place place : values()) {
      if (place.word().equalsIgnoreCase(word)) {
        return place;
      }
    }
    throw new IllegalArgumentException("Name mirror or copy, not '" + word + "'");
  }

  /** The name in commands and keys. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name inside a sentence. */
  public String phrase() {
    return phrase;
  }
}
