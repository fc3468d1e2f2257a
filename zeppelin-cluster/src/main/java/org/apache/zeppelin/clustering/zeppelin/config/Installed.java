// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The settings that install.sh has stored in Zeppelin's conf folder. Immutable. */
final class Installed {

  private static final Pattern LINE =
      Pattern.compile("(?m)^  (?:export \\w+|JAVA_OPTS\\+)='(.*)' # (zeppelin\\S+)$");
  private static final Pattern OPTION = Pattern.compile("(?m)^\"-D([^=]*)=");

  /** Empty if no script of Zeppelin has started this JVM. */
  final Optional<Path> conf = Optional.ofNullable(System.getenv("ZEPPELIN_CONF_DIR")).map(Path::of);

  /** Of {@code --set}, by key. For Zeppelin's own settings, the value is an option of Java. */
  final Map<String, String> values = new TreeMap<>();

  /** The keys of {@code --set-from}, whose values can be secret. */
  final Set<String> hidden = new TreeSet<>();

  Installed() {
    LINE.matcher(read("zeppelin-cluster-env.sh"))
        .results()
        .forEach(line -> values.put(line.group(2), line.group(1).replace("'\\''", "'")));
    OPTION
        .matcher(read("zeppelin-cluster.options"))
        .results()
        .forEach(option -> hidden.add(option.group(1)));
  }

  /** A file of the conf folder; empty if there is none. */
  String read(String name) {
    try {
      return conf.isEmpty()
          ? ""
          : new String(Files.readAllBytes(conf.get().resolve(name)), StandardCharsets.UTF_8);
    } catch (IOException e) {
      // Installed by hand, or without such settings.
      return "";
    }
  }
}
