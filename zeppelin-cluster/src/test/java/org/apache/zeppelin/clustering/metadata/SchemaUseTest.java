// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.BeforeClass;
import org.junit.Test;

/** Compares all main code with the declarations in {@link Schema}. */
public class SchemaUseTest {

  private static final Pattern WRITING_CALL =
      Pattern.compile("metadata/Table\\.(put|set|remove)\\(");

  private static final Pattern DIRECT_WRITE =
      Pattern.compile("\\bSchema\\.([A-Z_]+)\\s*(?:\\.|::)(?:put|set|remove)\\b");

  /** A table as the argument of a method that creates no command for it. */
  private static final Pattern READ =
      Pattern.compile(
          "\\b(rows?|value|has|versions?|supports|update|on(New)?Rows|isIn|id|before|after|changes"
              + "|changedSince)\\(\\s*(\\w+, )?Schema\\.[A-Z_]+");

  private static final Pattern PASSED_ON =
      Pattern.compile("\\bSchema\\.([A-Z_]+)\\b(?!\\s*(\\.|::))");

  private static final String RAW_TYPE =
      "metadata.wire.(Entry|EntryValue|LockEntry|(Put|Delete|CompareAndSet|RequireEntry)Command)\\b";

  private static final Pattern RAW_NAME =
      Pattern.compile(RAW_TYPE + "|\"lock/|import static .*\\.Schema\\.");

  /** A call with a raw type, or with a key in place of a table. */
  private static final Pattern RAW_CALL =
      Pattern.compile(
          RAW_TYPE
              + "|metadata/Table\\.(key|hasKey|id)\\(|metadata/Schema\\.tableOf"
              + "|metadata/(\\w+/)?\\w*Metadata(View|State)?\\.(get|list|version|changedSince)"
              + "\\((Lmetadata/MetadataView;)?Ljava/lang/String;");

  private static List<MainFile> files;

  @BeforeClass
  public static void read() throws IOException {
    files = MainFile.all();
  }

  @Test
  public void onlyTheDeclaredPackagesWriteATable() throws ReflectiveOperationException {
    Set<String> undeclared = actualWrites();
    undeclared.removeAll(declaredWrites());

    assertEquals("Call the package in writtenBy(), or add yours", Set.of(), undeclared);
  }

  /** The state machine and the other parts of the metadata also write with raw keys. */
  @Test
  public void eachDeclaredFeatureWritesItsTable() throws ReflectiveOperationException {
    Set<String> unused = declaredWrites();
    unused.removeAll(actualWrites());
    unused.removeIf(write -> write.startsWith("metadata"));

    assertEquals("Remove these from writtenBy()", Set.of(), unused);
  }

  @Test
  public void rawKeysAndEntriesEndInTheMetadata() {
    Set<String> uses = new TreeSet<>();
    for (MainFile file : files) {
      if (isFeature(file)) {
        Stream.concat(
                RAW_NAME.matcher(file.code).results().map(MatchResult::group),
                calls(file, RAW_CALL))
            .forEach(raw -> uses.add(file.name + " has " + raw));
      }
    }

    assertEquals("Use a table of Schema", Set.of(), uses);
  }

  private static Set<String> declaredWrites() throws ReflectiveOperationException {
    Set<String> writes = new TreeSet<>();
    for (Field field : Schema.class.getFields()) {
      if (field.getType() == Table.class) {
        Table<?> table = (Table<?>) field.get(null);
        table.writers.forEach(writer -> writes.add(writer + " writes " + field.getName()));
      }
    }
    return writes;
  }

  /**
   * A package that writes through a variable counts as a writer of each table that it assigns or
   * passes on, also as the result of {@link NoteRows#permissionTable}.
   */
  private static Set<String> actualWrites() {
    Set<String> indirect =
        files.stream()
            .filter(file -> isFeature(file) && writesThroughAVariable(file))
            .map(MainFile::packageName)
            .collect(Collectors.toSet());
    Set<String> writes = new TreeSet<>();
    for (MainFile file : files) {
      Stream<MatchResult> tables = DIRECT_WRITE.matcher(file.code).results();
      if (indirect.contains(file.packageName())) {
        String withoutReads =
            READ.matcher(file.code)
                .replaceAll("")
                .replace("NoteRows.permissionTable", "Schema.PERMISSIONS, Schema.AWAITED_NOTES");
        tables = Stream.concat(tables, PASSED_ON.matcher(withoutReads).results());
      }
      tables.forEach(table -> writes.add(file.packageName() + " writes " + table.group(1)));
    }
    return writes;
  }

  private static boolean writesThroughAVariable(MainFile file) {
    return calls(file, WRITING_CALL).count() > DIRECT_WRITE.matcher(file.code).results().count();
  }

  private static Stream<String> calls(MainFile file, Pattern wanted) {
    return file.calls.stream().filter(wanted.asPredicate());
  }

  private static boolean isFeature(MainFile file) {
    return !file.name.startsWith("metadata/") && !file.name.startsWith("migration/");
  }
}
