// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.ws.rs.HttpMethod;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.audit.AuditRule;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.web.NoteRequests;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.rest.NotebookRestApi;
import org.junit.Before;
import org.junit.Test;

/** Compares the operations in {@code docs/design/operations-table.md} with the code. */
public class OperationsPageTest {

  /** Operations of later releases. The tests run with the classes of 0.10. */
  private static final Set<String> SINCE_0_10 =
      Set.of("JOB_MANAGER_DISABLED", "CANCEL_ALL_PARAGRAPHS");

  private String page;
  private final Map<String, String> handled = new TreeMap<>();

  @Before
  public void read() throws IOException {
    page = Files.readString(Path.of("..", "docs", "design", "operations-table.md"));
    for (String line : page.split("\n")) {
      String[] cells = line.split("\\|");
      // The first release can follow in parentheses.
      String operation = cells.length > 5 ? cells[1].trim().split(" ")[0] : "";
      if (operation.matches("[A-Z_]+")) {
        handled.put(
            operation,
            String.join(" ", cells[2].trim(), cells[3].trim(), cells[4].trim()).trim()
                + ", changes "
                + cells[5].trim());
      }
    }
  }

  private static Set<String> operations() {
    Set<String> operations = new TreeSet<>(SINCE_0_10);
    Stream.of(Message.OP.values()).map(Message.OP::name).forEach(operations::add);
    return operations;
  }

  @Test
  public void everyZeppelinOperationIsOnThePage() {
    for (String operation : operations()) {
      assertTrue(
          operation + " is not on the page", page.matches("(?s).*\\b" + operation + "\\b.*"));
    }
  }

  @Test
  public void tableMatchesTheCode() {
    assertTrue(handled.size() > 50);
    for (String operation : operations()) {
      assertEquals(
          operation,
          Optional.ofNullable(handled.get(operation)),
          Operation.of(operation).map(OperationsPageTest::words));
    }
    assertTrue(handled.keySet().toString(), operations().containsAll(handled.keySet()));
  }

  @Test
  public void everyOperationHasARuleForTheAuditLog() {
    Set<String> undecided = new TreeSet<>(handled.keySet());
    undecided.removeIf(AuditRule::isDecided);
    assertEquals("Add these operations to AuditRule", Set.of(), undecided);
  }

  @Test
  public void everyRestCallThatChangesANoteIsOnThePageWithItsChange() {
    Map<String, String> calls = new TreeMap<>();
    Pattern quoted = Pattern.compile("`([A-Z]+ [^`]+)`");
    page.lines()
        .map(line -> line.split("\\|", -1))
        .filter(cells -> cells.length == 5)
        .forEach(
            cells ->
                quoted
                    .matcher(cells[3])
                    .results()
                    .forEach(call -> calls.put(call.group(1), cells[1].trim())));
    assertTrue(calls.size() > 20);
    Set<String> all = new TreeSet<>(calls.keySet());
    for (Method method : NotebookRestApi.class.getMethods()) {
      for (Annotation annotation : method.getAnnotations()) {
        HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
        javax.ws.rs.Path path = method.getAnnotation(javax.ws.rs.Path.class);
        if (verb != null) {
          all.add(
              (verb.value() + " notebook" + (path == null ? "" : "/" + path.value()))
                  .replace("{noteId}", "N")
                  .replace("{paragraphId}", "P")
                  .replace("{newIndex}", "I"));
        }
      }
    }
    assertTrue(all.contains("PUT notebook/N/permissions"));
    for (String call : all) {
      String[] parts = call.split(" ", 2);
      Change change =
          NoteRequests.addsNote(parts[0], parts[1])
              ? Change.NEW_NOTE
              : NoteRequests.change(parts[0], parts[1]);
      assertEquals(call, calls.getOrDefault(call, ""), words(change));
    }
  }

  private static String words(Change change) {
    return change == Change.NOTHING
        ? ""
        : change.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("results", "run");
  }

  @Test
  public void unknownOperationsAreRejected() {
    assertEquals(Optional.empty(), Operation.of("NOTE"));
    assertEquals(Optional.empty(), Operation.of("CANCEL_EVERYTHING"));
    assertEquals(Optional.empty(), Operation.of(""));
  }

  private static String words(Operation operation) {
    String note = operation.routing().name().toLowerCase(Locale.ROOT);
    return String.join(
                " ",
                operation.routing() == Routing.FOLDER || operation.routing() == Routing.NONE
                    ? "own server"
                    : "owner",
                operation.routing() == Routing.NONE ? "" : note.replace("note_id", "noteId"),
                operation.right().map(Right::verb).orElse(""))
            .trim()
        + ", changes "
        + words(operation.change());
  }
}
