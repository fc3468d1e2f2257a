// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Line;
import org.apache.zeppelin.clustering.real.AccessMatrix.Row;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;
import org.apache.zeppelin.clustering.real.AccessTry.Workers;

/**
 * Checks that users without a login or a right receive nothing about a note on which others work.
 */
final class AccessOnlookers {

  /** User who can read a note until the login or the right ends. */
  static final String GUEST = "gus";

  private static final Map<String, List<String>> WITH_GUEST = Map.of("readers", List.of(GUEST));

  private final AccessStage stage;
  private final Workers workers;

  AccessOnlookers(AccessStage stage, Workers workers) {
    this.stage = stage;
    this.workers = workers;
  }

  private Secret note(int number, Map<String, List<String>> others)
      throws IOException, InterruptedException {
    Secret note = stage.make(number, AccessMatrix.Place.FOLDER, others);
    workers.owner(1).open(note.id);
    return note;
  }

  /**
   * Sends every operation with invalid tickets. The note must not change, and no answer may contain
   * data.
   */
  void visit(int number, List<String> operations) throws IOException, InterruptedException {
    Secret note = note(number, Map.of());
    String untouched = AccessNotes.describe(workers.owner(1).open(note.id), note);
    for (int server : List.of(1, 2)) {
      for (String principal : List.of("", "anonymous", AccessStage.OWNER)) {
        try (Line line = stage.line(AccessRole.STRANGER.user, server)) {
          sayAll(line, operations, note, ticket(principal));
          assertEquals(principal + " on server " + server, Set.of(), heard(line, 0, server));
        }
      }
    }
    String opened = workers.owner(1).open(note.id);
    assertEquals(untouched, AccessNotes.describe(opened, note));
  }

  private static JsonObject ticket(String principal) {
    JsonObject ticket = new JsonObject();
    ticket.addProperty("principal", principal);
    ticket.addProperty("ticket", "anonymous");
    ticket.addProperty("roles", "[\"admin\"]");
    return ticket;
  }

  private static void sayAll(Line line, List<String> operations, Secret note, JsonObject ticket) {
    Map<String, String> values = AccessTry.values(note, "visitor");
    for (String operation : operations) {
      for (Row row : AccessMatrix.of(operation)) {
        line.say(row.operation, row.data(values), ticket);
      }
    }
  }

  /**
   * Lets the server send its users the list of notes. Returns the operations that the line has got
   * by then, without refusals and the first {@code count} messages.
   */
  private Set<String> heard(Line line, int count, int server)
      throws IOException, InterruptedException {
    line.syncWithoutLogin();
    sendLists(server);
    String refusal = line.syncWithoutLogin();
    return line.after(count).stream()
        .filter(message -> !message.equals(refusal))
        .map(Line::operation)
        .filter(operation -> !operation.equals("SESSION_LOGOUT"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void sendLists(int server) throws IOException, InterruptedException {
    Line owner = workers.owner(server).line;
    owner.sync();
    int before = owner.count();
    String id = stage.as(AccessStage.OWNER).note(server, "listed " + UUID.randomUUID());
    owner.await(before, 60, m -> Line.operation(m).equals("NOTES_INFO") && m.contains(id));
  }

  /**
   * Logs a user out while the browser stays connected. It must receive nothing more about the note.
   */
  void logOut(int number, List<String> operations) throws IOException, InterruptedException {
    Secret note = note(number, WITH_GUEST);
    String untouched = AccessNotes.describe(workers.owner(1).open(note.id), note);
    for (int server : List.of(1, 2)) {
      RealCluster guest = stage.login(GUEST);
      JsonObject ticket = guest.get(server, "/security/ticket").getAsJsonObject();
      try (Line line = stage.line(server, ticket)) {
        new Workers.Desk(line).open(note.id);
        int before = line.count();
        guest.call(server, "POST", "/login/logout", null);
        line.say("GET_NOTE", AccessMatrix.of("GET_NOTE").get(0).data(AccessTry.values(note, "")));
        line.await(before, 60, m -> Line.operation(m).equals("SESSION_LOGOUT"));
        // A list from before the logout can still be on its way.
        sendLists(server);
        line.syncWithoutLogin();
        int out = line.count();
        sayAll(line, operations, note, ticket);
        assertEquals(untouched, AccessNotes.describe(workers.owner(1).open(note.id), note));
        workers.owner(1).work(note, AccessStage.word(number));
        untouched = AccessNotes.describe(workers.owner(1).open(note.id), note);
        assertEquals("after the logout on server " + server, Set.of(), heard(line, out, server));
      }
    }
  }

  /** Revokes the right to read a note while the user has it open. */
  void revoke(int number) throws IOException, InterruptedException {
    Secret note = note(number, WITH_GUEST);
    List<Line> lines = new ArrayList<>();
    try {
      for (int server : List.of(1, 2)) {
        Line line = stage.line(GUEST, server);
        lines.add(line);
        new Workers.Desk(line).open(note.id);
      }
      List<Integer> before = lines.stream().map(Line::count).collect(Collectors.toList());
      stage.permit(note.id, Map.of());
      for (int i = 0; i < lines.size(); i++) {
        lines.get(i).await(before.get(i), 60, AccessOnlookers::isDialog);
        // A list from before the change has the word in a path, and can come after the dialog.
        lines
            .get(i)
            .await(
                before.get(i),
                60,
                m ->
                    Line.operation(m).equals("NOTES_INFO")
                        && !m.contains(AccessStage.word(number)));
      }
      List<Integer> told = lines.stream().map(Line::count).collect(Collectors.toList());
      stage.permit(note.id, Map.of());
      for (int edit = 0; edit < 2; edit++) {
        workers.owner(1).work(note, AccessStage.word(number));
      }
      for (int i = 0; i < lines.size(); i++) {
        Line line = lines.get(i);
        line.say("PING", new JsonObject());
        line.sync();
        String where = "server " + (i + 1) + ": ";
        assertEquals(
            where + line.after(before.get(i)),
            1,
            line.after(before.get(i)).stream().filter(AccessOnlookers::isDialog).count());
        assertFalse(
            where + line.after(told.get(i)),
            line.after(told.get(i)).toString().contains(AccessStage.word(number)));
      }
    } finally {
      lines.forEach(Line::close);
    }
  }

  private static boolean isDialog(String message) {
    return Line.operation(message).matches("ERROR_INFO|AUTH_INFO|SESSION_LOGOUT|NOTICE");
  }

  /** Moves a note to another server while a user without rights sends messages about it. */
  void move(int number) throws IOException, InterruptedException {
    Secret note = note(number, Map.of());
    RealCluster chief = stage.as(AccessRole.ADMINISTRATOR.user);
    String former = chief.owner(1, note.id);
    Map<String, String> values = AccessTry.values(note, "mover");
    List<Line> lines = new ArrayList<>();
    try {
      for (int server = 1; server <= stage.servers; server++) {
        lines.add(stage.line(AccessRole.STRANGER.user, server));
      }
      String drain = "/cluster/servers/" + former + "/drain";
      chief.post(1, drain, Map.of("processes", "stay"));
      boolean moved = false;
      for (int round = 0; !moved; round++) {
        assertTrue(former + " still owns the note", round < 1_000);
        moved = !List.of("", former).contains(chief.owner(1, note.id));
        for (Line line : lines) {
          for (String operation : List.of("GET_NOTE", "COMMIT_PARAGRAPH", "RUN_PARAGRAPH")) {
            line.say(operation, AccessMatrix.of(operation).get(0).data(values));
          }
          line.sync();
        }
        workers.owner(2).open(note.id);
      }
      assertFalse(workers.owner(2).open(note.id).contains("mover"));
      workers.owner(2).work(note, AccessStage.word(number));
      for (Line line : lines) {
        line.sync();
        assertFalse(line.after(0).toString().contains(AccessStage.word(number)));
      }
      chief.delete(1, drain);
      chief.awaitOnline(stage.servers);
    } finally {
      lines.forEach(Line::close);
    }
  }
}
