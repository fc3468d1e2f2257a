// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import static org.junit.Assert.assertEquals;

import java.time.Duration;
import org.junit.Test;

/** Which values of Zeppelin's own settings install.sh refuses. */
public class ZeppelinValuesTest {

  /** The values are separated by bars. */
  private static void check(String key, Class<?> type, String right, String wrong) {
    for (String value : (right + "|" + wrong).split("\\|", -1)) {
      assertEquals(
          key + "=" + value,
          ("|" + wrong + "|").contains("|" + value + "|"),
          ZeppelinValues.expected("zeppelin." + key, type, value).isPresent());
    }
  }

  @Test
  public void whatZeppelinCannotReadIsRefused() {
    check(
        "server.rpc.portRange",
        String.class,
        "7002:7199|7002:|:|",
        "7002-7199|7002|7199:7002|7002:70000");
    check("server.addr", String.class, "0.0.0.0|::|host1", "0.0.0.0:8080|\"0.0.0.0\"|http://a| a");
    check("ssl", Boolean.class, "true|FALSE|yes", "ture|1|\"true\"");
    check("server.port", Integer.class, "8080", "80a|10M|2h|8080 |80800|-1");
    check("websocket.max.text.message.size", Integer.class, "2147483647|-1", "4096000000");
    check("interpreter.connect.timeout", Duration.class, "60000|2h|1h30m|5ms", "2 hours|1d|5m1h");
    check(
        "notebook.dir",
        String.class,
        "/my notes|s3a://b/notes",
        "~/notes|$HOME/a|\"/a\"| /a|/a # ours");
    check("credentials.encryptKey", String.class, "\"0123456789 #~a\"", "short");
  }
}
