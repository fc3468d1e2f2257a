// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.ws.rs.HttpMethod;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.audit.AuditRule;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.notes.saves.Change;
import org.apache.zeppelin.clustering.web.NoteRequests;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.rest.NotebookRestApi;
import org.junit.Test;

/**
 * Requires a decision about each operation of Zeppelin, and generates docs/reference/operations.md.
 * After a change of a route, a right or a save, the test writes the page again and fails once.
 */
public class OperationsPageTest {

  /** Operations of later releases. The tests run with the classes of 0.10. */
  private static final Set<String> SINCE_0_10 =
      Set.of("JOB_MANAGER_DISABLED", "CANCEL_ALL_PARAGRAPHS", "GET_PARAGRAPH");

  /** Messages that only servers send. */
  private static final Set<String> TO_BROWSERS =
      Set.of(
          "NOTE",
          "NOTES_INFO",
          "NOTE_UPDATED",
          "PARAGRAPH",
          "PARAGRAPH_ADDED",
          "PARAGRAPH_REMOVED",
          "PARAGRAPH_MOVED",
          "PROGRESS",
          "PARAGRAPH_APPEND_OUTPUT",
          "PARAGRAPH_UPDATE_OUTPUT",
          "PARAS_INFO",
          "COMPLETION_LIST",
          "AUTH_INFO",
          "ERROR_INFO",
          "SESSION_LOGOUT",
          "ANGULAR_OBJECT_UPDATE",
          "ANGULAR_OBJECT_REMOVE",
          "CONFIGURATIONS_INFO",
          "APP_APPEND_OUTPUT",
          "APP_UPDATE_OUTPUT",
          "APP_LOAD",
          "APP_STATUS_CHANGE",
          "INTERPRETER_BINDINGS",
          "INTERPRETER_SETTINGS",
          "RUN_PARAGRAPH_USING_SPELL",
          "INTERPRETER_INSTALL_STARTED",
          "INTERPRETER_INSTALL_RESULT",
          "COLLABORATIVE_MODE_STATUS",
          "NOTE_RUNNING_STATUS",
          "NOTICE",
          "CONVERTED_NOTE_NBFORMAT",
          "JOB_MANAGER_DISABLED");

  /** Calls about notes that the class {@code NotebookRestApi} of 0.10 lacks. */
  private static final Set<String> FURTHER_CALLS =
      Set.of("POST notebook/N/revision", "PUT notebook/N/revision/R", "POST helium/load/N/P");

  private static Set<String> operations() {
    Set<String> operations = new TreeSet<>(SINCE_0_10);
    Stream.of(Message.OP.values()).map(Message.OP::name).forEach(operations::add);
    return operations;
  }

  private static Set<String> calls() {
    Set<String> calls = new TreeSet<>(FURTHER_CALLS);
    for (Method method : NotebookRestApi.class.getMethods()) {
      for (Annotation annotation : method.getAnnotations()) {
        HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
        javax.ws.rs.Path path = method.getAnnotation(javax.ws.rs.Path.class);
        if (verb != null) {
          calls.add(
              (verb.value() + " notebook" + (path == null ? "" : "/" + path.value()))
                  .replace("{noteId}", "N")
                  .replace("{paragraphId}", "P")
                  .replace("{newIndex}", "I"));
        }
      }
    }
    assertTrue(calls.contains("PUT notebook/N/permissions"));
    return calls;
  }

  @Test
  public void browsersMaySendAllOperationsExceptThoseOfServers() {
    Set<String> refused = operations();
    refused.removeIf(name -> Operation.of(name).isPresent());
    assertEquals("Add new operations to Operation or TO_BROWSERS", TO_BROWSERS, refused);
  }

  @Test
  public void everyOperationHasARuleForTheAuditLog() {
    Set<String> undecided = operations();
    undecided.removeAll(TO_BROWSERS);
    undecided.removeIf(AuditRule::isDecided);
    assertEquals("Add these operations to AuditRule", Set.of(), undecided);
  }

  @Test
  public void unknownOperationsAreRejected() {
    assertEquals(Optional.empty(), Operation.of("NOTE"));
    assertEquals(Optional.empty(), Operation.of("CANCEL_EVERYTHING"));
    assertEquals(Optional.empty(), Operation.of(""));
  }

  @Test
  public void thePageIsUpToDate() throws IOException {
    StringBuilder page = new StringBuilder("\n## Websocket operations\n\n");
    page.append("| operation | handled by | note | right | changes |\n|---|---|---|---|---|\n");
    operations().forEach(name -> Operation.of(name).ifPresent(it -> page.append(row(it))));
    page.append("\n## REST calls\n\n| call, below `/api` | right | changes |\n|---|---|---|\n");
    calls().forEach(call -> page.append(row(call)));
    TestFiles.assertGenerated(
        "docs/reference/operations.md", "<!-- The rest is generated. -->\n", page);
  }

  private static String row(Operation operation) {
    Routing routing = operation.routing();
    return line(
        operation.name(),
        routing == Routing.FOLDER || routing == Routing.NONE ? "own server" : "owner",
        routing == Routing.NONE
            ? ""
            : routing.name().toLowerCase(Locale.ROOT).replace("note_id", "noteId"),
        operation.right().map(Right::verb).orElse(""),
        words(operation.change()));
  }

  private static String row(String call) {
    String method = call.substring(0, call.indexOf(' '));
    String path = call.substring(call.indexOf(' ') + 1);
    return line(
        "`" + call + "`",
        NoteRequests.possible(path) ? NoteRequests.right(method, path).verb() : "",
        words(
            NoteRequests.addsNote(method, path)
                ? Change.NEW_NOTE
                : NoteRequests.change(method, path)));
  }

  private static String words(Change change) {
    return change == Change.NOTHING
        ? ""
        : change.name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("results", "run");
  }

  private static String line(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
