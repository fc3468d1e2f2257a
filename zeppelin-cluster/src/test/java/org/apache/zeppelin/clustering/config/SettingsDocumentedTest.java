// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import static org.apache.zeppelin.clustering.fixtures.TestFiles.assertGenerated;

import java.io.IOException;
import java.util.Map;
import org.junit.Test;

/**
 * Generates the two documents of the {@link Settings}. After a change of the table, the test writes
 * them again and fails once.
 */
public class SettingsDocumentedTest {

  private static final Map<Setting.Scope, String> SCOPES =
      Map.of(
          Setting.Scope.SAME, "all servers",
          Setting.Scope.OVERRIDABLE, "all servers; interpreter",
          Setting.Scope.PER_SERVER, "per server",
          Setting.Scope.INTERPRETER, "interpreter");

  @Test
  public void thePageHasEverySetting() throws IOException {
    StringBuilder page = new StringBuilder();
    for (Section section : Settings.SECTIONS) {
      boolean rare = section != Settings.SECTIONS.get(0) && section.rows.get(0).isOfServers();
      page.append("\n## ").append(section.title).append(rare ? " (rarely needed)" : "");
      page.append("\n\n| key | default | scope | meaning | forms |\n|---|---|---|---|---|\n");
      for (Setting<?> row : section.rows) {
        String otherwise = row.defaultText.isEmpty() ? "" : "`" + row.defaultText + "`";
        page.append(
            String.format(
                "| `%s` | %s | %s | %s | %s |\n",
                row,
                otherwise,
                SCOPES.get(row.scope),
                row.description.replace("*", "\\*"),
                withoutExamples(row.type.forms)));
      }
    }
    assertGenerated(
        "docs/settings.md", "<!-- The rest is generated from Settings.java. -->\n", page);
  }

  @Test
  public void theTemplateHasEverySettingOfAServer() throws IOException {
    StringBuilder xml = new StringBuilder();
    for (Section section : Settings.SECTIONS) {
      if (section.rows.get(0).isOfServers()) {
        xml.append("\n  <!-- ").append(section.title).append(" -->\n\n");
        section.rows.forEach(row -> xml.append(property(row)));
      }
    }
    assertGenerated(
        "conf/zeppelin-cluster-site.xml", "<configuration>\n", xml + "</configuration>\n");
  }

  /** The top of the page has the examples of times and sizes. */
  private static String withoutExamples(String forms) {
    return forms.replaceFirst(", or a (time|size) such as .+? or \\w+", " or a $1");
  }

  private static String property(Setting<?> row) {
    String description =
        "<description>"
            + (row.isSameOnAllServers() ? "" : "Per server. ")
            + row.description
            + "</description>";
    return String.format(
        "  <property>\n    <name>%s</name>\n    <value>%s</value>\n    %s\n  </property>\n",
        row, row.defaultText, description.replaceAll("(.{1,94})( |$)", "$1\n      ").trim());
  }
}
