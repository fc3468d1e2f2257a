// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.Test;

/** Finds the tables with users by their keys, and by the names of the fields in their values. */
public class RenameRuleTest {

  @Test
  public void eachTableWithAUserSaysWhatARenameDoes() throws IllegalAccessException {
    List<Table<?>> withUsers = new ArrayList<>();
    for (Field field : Schema.class.getFields()) {
      if (field.getType() == Table.class) {
        Table<?> table = (Table<?>) field.get(null);
        if (table.pattern.contains("<user>") || hasUser(field.getGenericType())) {
          withUsers.add(table);
        }
      }
    }
    assertTrue(
        withUsers.containsAll(List.of(Schema.CREDENTIALS, Schema.LAST_PERMISSIONS, Schema.RUNS)));
    withUsers.removeIf(table -> table.renameRule != null);
    assertEquals("tables without onRename", List.of(), withUsers);
  }

  private static boolean hasUser(Type type) {
    if (type instanceof ParameterizedType) {
      return Stream.of(((ParameterizedType) type).getActualTypeArguments())
          .anyMatch(RenameRuleTest::hasUser);
    }
    return type.getTypeName().startsWith(Schema.class.getPackageName())
        && Stream.of(((Class<?>) type).getDeclaredFields())
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .anyMatch(
                field ->
                    field.getName().matches("(?i)owners|.*(user|author|principal).*")
                        || hasUser(field.getGenericType()));
  }
}
