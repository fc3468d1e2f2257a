// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class MenuEntryTest {

  private static final String ADDON = "zeppelin.server.html.body.addon";

  @Before
  @After
  public void clear() {
    System.clearProperty(ADDON);
  }

  @Test
  public void zeppelinInsertsTheScriptAfterTheTextOfTheAdministrator() {
    System.setProperty(ADDON, "<p>Acme, Inc.</p>");
    ZeppelinConfiguration configuration = ZeppelinConfiguration.create();
    MenuEntry.add(configuration, true);
    String addon = configuration.getHtmlBodyAddon();
    assertTrue(addon, addon.startsWith("<p>Acme, Inc.</p><script>"));
    assertTrue(addon, addon.endsWith("})();</script>"));
    assertTrue(addon, addon.contains("api/cluster/console/"));
    // A comment to the end of the line would end the script.
    assertFalse(addon, addon.contains("//") || addon.contains("\n"));
    assertTrue(addon, addon.contains("WebSocket"));
    // Zeppelin does not send the page as UTF-8.
    assertTrue(addon, addon.chars().allMatch(c -> c < 128));
  }

  @Test
  public void withoutFailoverThePageKeepsItsWebsocket() {
    ZeppelinConfiguration configuration = ZeppelinConfiguration.create();
    MenuEntry.add(configuration, false);
    assertTrue(configuration.getHtmlBodyAddon().contains("api/cluster/console/"));
    assertFalse(configuration.getHtmlBodyAddon().contains("WebSocket"));
  }
}
