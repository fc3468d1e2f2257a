// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Which JDBC settings count as using local files. */
public class SettingScopesTest {

  private static boolean isEmbedded(String url) {
    return SettingScopes.hasEmbeddedDatabase(
        Map.of("default.url", "jdbc:postgresql://localhost:5432/", "second.url", url));
  }

  @Test
  public void anEmbeddedDatabaseUsesLocalFiles() {
    for (String url :
        List.of(
            "jdbc:h2:~/sales",
            "jdbc:h2:file:///data/sales",
            "jdbc:h2:/data//sales",
            "jdbc:h2:mem:",
            "jdbc:sqlite://data/sales.db",
            "jdbc:duckdb:",
            "jdbc:derby:sales;create=true")) {
      assertTrue(url, isEmbedded(url));
    }
  }

  @Test
  public void aDatabaseServerHoldsNoNoteOnAMachine() {
    for (String url :
        List.of(
            "",
            "jdbc:h2:tcp://db/~/sales",
            "jdbc:derby://db/sales",
            "jdbc:sybase:Tds:db:5000",
            "jdbc:postgresql:///sales",
            "jdbc:hive2://db:10000",
            "jdbc:oracle:thin:@db:1521:sales",
            "jdbc:sqlserver://;serverName=db",
            "jdbc:phoenix:db:2181:/hbase")) {
      assertFalse(url, isEmbedded(url));
    }
  }
}
