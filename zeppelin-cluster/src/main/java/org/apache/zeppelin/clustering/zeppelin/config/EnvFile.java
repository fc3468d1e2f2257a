// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;

/** Finds the lines of zeppelin-env.sh that a shell does not read as their author expects. Pure. */
final class EnvFile {

  static final String NAME = "zeppelin-env.sh";

  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^\ufeff?\\h*(?:export\\h+)?(ZEPPELIN_CLUSTER_\\w+)(\\h*=.*)");

  /** A value without quotes ends at the first space. A comment or another variable can follow. */
  private static final Pattern CUT =
      Pattern.compile("\\h+=|=[^\\s\"'`$(\\\\;&|]*\\h+(?![#;&|>\\\\]|\\w+=|[A-Z_]{4})\\S");

  private EnvFile() {}

  /**
   * Returns sentences without the final full stop.
   *
   * @param present the names of the environment variables that the file has resulted in
   */
  static List<String> problems(String text, Set<String> present) {
    Set<String> known =
        Settings.ofServers().stream()
            .map(each -> Setting.variable(each.key()))
            .collect(Collectors.toSet());
    return ASSIGNMENT
        .matcher(text)
        .results()
        .filter(line -> known.contains(line.group(1)) && isLost(line, text, present))
        .map(
            line ->
                String.format(
                    "%1$s does not give %2$s the value that it shows. Write export %2$s='VALUE', and save"
                        + " the file without a byte order mark",
                    NAME, line.group(1)))
        .collect(Collectors.toList());
  }

  /** A variable that is exported can still be missing, because a condition has skipped its line. */
  private static boolean isLost(MatchResult line, String text, Set<String> present) {
    Pattern exported =
        Pattern.compile("(?m)^[^#\ufeff\n]*\\bexport\\b.*\\b" + line.group(1) + "\\b");
    return CUT.matcher(line.group(2)).lookingAt()
        || !(present.contains(line.group(1)) || exported.matcher(text).find());
  }
}
