// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * The content of zeppelin-site.xml. Zeppelin's own methods list only the settings that it defines.
 */
@TouchesZeppelin("find settings with unknown names")
public final class SiteSettings {

  static final NamedMember PROPERTIES =
      NamedMember.field(
          "find settings with unknown names",
          "org.apache.zeppelin.conf.ZeppelinConfiguration",
          "properties");

  private SiteSettings() {}

  /** The names of the settings that have a value. */
  public static Set<String> names(ZeppelinConfiguration configuration) {
    return ((Map<?, ?>) PROPERTIES.read(configuration))
        .keySet().stream().map(String::valueOf).collect(Collectors.toSet());
  }
}
