// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the page "Cluster" to the menus of Zeppelin's web interfaces, and the script that looks
 * after their connection. Zeppelin inserts the value of a setting into their {@code index.html};
 * this class adds a script to this value.
 *
 * <p>The modules of the script are joined into one line, so they use only block comments and ASCII,
 * and their top-level names differ.
 */
@TouchesZeppelin("read the settings")
public final class MenuEntry {

  private static final Logger LOGGER = LoggerFactory.getLogger(MenuEntry.class);
  private static final String ADDON = "zeppelin.server.html.body.addon";
  private static final String ENVIRONMENT = "ZEPPELIN_SERVER_HTML_BODY_ADDON";

  /** Each module follows those that it imports. */
  private static final List<String> FAILOVER =
      List.of(
          "text",
          "note",
          "fields",
          "premises",
          "conflicts",
          "personal",
          "edits",
          "exchange",
          "link",
          "editors",
          "banner",
          "refusals",
          "past",
          "socket");

  private MenuEntry() {}

  /** Must be called before Zeppelin reads the setting. Keeps the value of the administrator. */
  public static void add(ZeppelinConfiguration configuration, boolean failover) {
    if (System.getenv(ENVIRONMENT) != null) {
      LOGGER.warn(
          "Zeppelin's menu has no entry for the page api/cluster/console/, and pages lose"
              + " unsent text when a server stops, because the environment variable {} is set."
              + " Set {} in zeppelin-site.xml instead",
          ENVIRONMENT,
          ADDON);
      return;
    }
    String scripts = script(Stream.of("menu.js"));
    if (failover) {
      scripts += script(FAILOVER.stream().map(name -> "page/" + name + ".js"));
    }
    // Zeppelin prefers system properties to its files, in all releases.
    System.setProperty(ADDON, new SettingReader(configuration).text(ADDON, "") + scripts);
  }

  /**
   * Joins modules into one function. The page must contain them, because they run before Zeppelin's
   * code and before a login. They are in one line, because Zeppelin 0.10 writes them to its log.
   */
  private static String script(Stream<String> files) {
    String code =
        files
            .map(MenuEntry::read)
            .collect(Collectors.joining())
            .replaceAll("(?s)/\\*[* ].*?\\*/", "")
            .replaceAll("(?m)^(import .*|export )", "")
            .replaceAll("\\s*\n\\s*", " ");
    return "<script>/*zeppelin-cluster*/(function () {'use strict';" + code + "})();</script>";
  }

  private static String read(String name) {
    try (InputStream file = MenuEntry.class.getResourceAsStream(name)) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("The jar of zeppelin-cluster cannot be read", e);
    }
  }
}
