// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.util.regex.Pattern;

/** A sign that the author of a text has meant something else than its characters. */
enum Doubt {
  EMPTY("^$", "the value is empty"),
  QUOTES("^[\"'`\\p{Pi}\\p{Pf}]|[\"'`\\p{Pi}\\p{Pf}]$", "the quotes are part of the value"),
  COMMENT("\\s#", "the comment is part of the value"),
  INVISIBLE("[\\p{Z}\\p{Cf}\\x{FFFD}&&[^ ]]", "the value has an invisible character"),
  DASH("[\\p{Pd}&&[^-]]", "the value has a dash instead of a hyphen"),
  VARIABLE(
      "^~|(^|/)\\$|\\$[A-Z{(]|`|\\{\\{|^%\\w+[%/]|^ZEPPELIN_HOME/|\\*",
      "~, * and variables are not replaced"),
  FOREIGN_PATH("^[\\w+.@-]+:/|\\\\", "this is not a path of this machine"),
  SWITCH("(?i)^(none|null|false|true|off|on|no|yes|disabled)$", "this is a file name"),
  SEVERAL_PATHS("[,;:] ?/|[,;]$", "this is one path, not a list"),
  SEVERAL_NAMES("^[^=]*[,;]", "this is one name, not a list"),
  OTHER_SEPARATOR(";|[^,\\s]\\s+[^,\\s]|^\\[", "only a comma separates labels"),
  NO_REMOTE(
      "(?i)^(?!(https?|ssh|git|git\\+ssh)://|file:)(\\w+://|https?:|git )|^[\\w-]+(\\.[\\w-]+)+/.",
      "the URL does not begin with https:// or ssh://");

  final String problem;
  private final Pattern sign;

  Doubt(String sign, String problem) {
    this.sign = Pattern.compile(sign);
    this.problem = problem;
  }

  boolean isIn(String text) {
    return sign.matcher(text).find();
  }
}
