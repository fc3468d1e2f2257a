// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Test;

/**
 * Generates the reference page of the tables. After a change of the {@link Schema}, the test writes
 * it again and fails once.
 */
public class SchemaDocumentedTest {

  private static final List<String> COLUMNS =
      List.of("key", "meaning", "type", "written by", "format", "ends with", "backup", "rename");

  @Test
  public void thePageHasEveryTable() throws IOException, ReflectiveOperationException {
    Map<Object, String> types = new HashMap<>();
    for (Field field : Schema.class.getFields()) {
      if (field.getType() == Table.class) {
        types.put(field.get(null), valueType(field));
      }
    }
    StringBuilder page = new StringBuilder("\n");
    page.append(line(COLUMNS)).append("|---".repeat(COLUMNS.size())).append("|\n");
    Schema.tables().forEach(table -> page.append(line(cells(table, types.get(table)))));

    TestFiles.assertGenerated(
        "docs/reference/tables.md", "<!-- The rest is generated from Schema.java. -->\n", page);
  }

  private static List<String> cells(Table<?> table, String type) {
    return List.of(
        code(table.pattern),
        table.description,
        code(type),
        table.writers.stream().map(SchemaDocumentedTest::code).collect(Collectors.joining(", ")),
        table.firstFormat == 0 ? "" : String.valueOf(table.firstFormat),
        ends(table),
        table.backup.name().toLowerCase(Locale.ROOT).replace('_', ' '),
        table.renameRule == null ? "" : table.renameRule.name);
  }

  private static String ends(Table<?> table) {
    List<String> ends = new ArrayList<>();
    if (table.sessionTie != Table.SessionTie.NEVER) {
      ends.add(table.sessionTie == Table.SessionTie.ALWAYS ? "session" : "session (some rows)");
    }
    if (table.endsWithNote) {
      ends.add("note");
    }
    return String.join(", ", ends);
  }

  private static String valueType(Field table) {
    ParameterizedType declared = (ParameterizedType) table.getGenericType();
    return declared.getActualTypeArguments()[0].getTypeName().replaceAll("\\w+\\.", "");
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
