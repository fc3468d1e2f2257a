// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Line;
import org.apache.zeppelin.clustering.real.AccessMatrix.Row;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;

/**
 * Tests one message of a user about one note. It records the answers, all later messages while the
 * owner works with the note, and the changes of the note.
 */
final class AccessTry {

  /** Server to which the user sends the message. */
  enum Through {
    OWNER(1),
    ANOTHER(2),
    /** No server owns the note. */
    NOBODY(3);

    final int server;

    Through(int server) {
      this.server = server;
    }
  }

  /** Operation of Zeppelin's answer to a user without the required right. */
  private static final String REFUSAL = "AUTH_INFO";

  private static final Pattern WORD = Pattern.compile("zq(\\d+)qz");
  private static final int SECONDS = 120;

  final Row row;
  final AccessRole role;
  final Through through;
  final int number;
  Secret note;

  /**
   * The user's connection. For a user who cannot read the note, it stays open until all tests have
   * ended.
   */
  private Line line;

  /** Number of messages that the user had received before sending the tested one. */
  private int before;

  private String change = "";
  private String late = "";

  AccessTry(Row row, AccessRole role, Through through, int number) {
    this.row = row;
    this.role = role;
    this.through = through;
    this.number = number;
  }

  /**
   * @param untouched description of an unused note with the same content
   */
  void run(AccessStage stage, Workers workers, String untouched)
      throws IOException, InterruptedException {
    int server = Math.min(through.server, stage.servers);
    if (through != Through.NOBODY) {
      workers.owner(1).open(note.id);
    }
    line = stage.line(role.user, server);
    if (role.named()) {
      new Workers.Desk(line).open(note.id);
      before = line.count();
    }
    line.say(row.operation, row.data(values()));
    awaitAnswer();
    line.sync();
    Workers.Desk desk = workers.owner(server);
    String opened = desk.open(note.id);
    if (!Line.operation(opened).equals("NOTE")) {
      change = "the owner cannot open the note: " + opened;
    } else {
      if (opened.contains(by())) {
        change = "it contains the text of the user";
      } else if (row.place != AccessMatrix.Place.HOME
          && !AccessNotes.describe(opened, note).equals(untouched)) {
        change = difference(AccessNotes.describe(opened, note), untouched);
      }
      if (!role.may(AccessMatrix.Right.READ)) {
        try {
          desk.work(note, AccessStage.word(number));
        } catch (IOException e) {
          change += "the owner can no longer run it: " + e.getMessage();
        }
      }
    }
    line.sync();
    if (role.may(AccessMatrix.Right.READ)) {
      // Later messages matter only for users who cannot read the note.
      line.close();
    }
  }

  /**
   * Waits for the answer on which the verdict depends. {@link Line#sync} is not enough, because
   * another server may send this answer.
   */
  private void awaitAnswer() throws InterruptedException {
    boolean answered =
        row.right != AccessMatrix.Right.NOBODY
            && (role.may(row.right)
                ? !row.evidence.isEmpty() && !row.evidence.equals(AccessMatrix.CHANGE)
                : row.evidence.isEmpty());
    if (answered) {
      Set<String> ends = Set.of(row.evidence, REFUSAL, "ERROR_INFO");
      try {
        line.await(before, SECONDS, m -> ends.contains(Line.operation(m)));
      } catch (IOException e) {
        // The missing answer is reported later, with the messages that came instead.
        late = e.getMessage();
      }
    }
  }

  private static String difference(String is, String was) {
    int begin = 0;
    while (begin < Math.min(is.length(), was.length()) && is.charAt(begin) == was.charAt(begin)) {
      begin++;
    }
    int from = Math.max(0, begin - 30);
    return "'"
        + is.substring(from, Math.min(is.length(), begin + 30))
        + "' was '"
        + was.substring(from, Math.min(was.length(), begin + 30))
        + "'";
  }

  /** Returns the word that the user's message writes into the note. */
  private String by() {
    return "by" + number + "yb";
  }

  private Map<String, String> values() {
    return values(note, by());
  }

  static Map<String, String> values(Secret note, String by) {
    String word = AccessStage.word(note.number);
    return Map.of(
        "note",
        note.id,
        "folder",
        note.folder,
        "paragraph",
        note.paragraph,
        "title",
        word,
        "text",
        "%sample echo " + word,
        "by",
        by);
  }

  /** Returns the operations of the received messages. Errors are returned with their text. */
  private List<String> answers() {
    return line.after(before).stream()
        .map(
            m ->
                Line.operation(m).matches("AUTH_INFO|ERROR_INFO")
                    ? m.replaceAll("\\s+", " ")
                    : Line.operation(m))
        .distinct()
        .collect(Collectors.toList());
  }

  /** Returns true if the server executed the message, even in part. */
  private boolean passed() {
    List<String> answers =
        line.after(before).stream().map(Line::operation).collect(Collectors.toList());
    if (row.evidence.equals(AccessMatrix.CHANGE)) {
      // In Zeppelin 0.12 a note does not show every change, such as that of its folder.
      return !change.isEmpty() || role.may(row.right) && !answers.contains(REFUSAL);
    }
    return row.evidence.isEmpty() || failed()
        ? !answers.contains(REFUSAL)
        : answers.contains(row.evidence);
  }

  /**
   * Returns true if Zeppelin answered with an error without a reason. Zeppelin 0.10 does so if one
   * thread lists the notes while another one changes them. A rejection has a reason.
   */
  private boolean failed() {
    return line.after(before).stream()
        .anyMatch(m -> Line.operation(m).equals("ERROR_INFO") && !m.contains("\"info\""));
  }

  /**
   * Returns the differences from {@link AccessMatrix}.
   *
   * @param readable numbers of the notes that the user can read
   */
  List<String> wrong(Set<Integer> readable) {
    List<String> wrong = new ArrayList<>();
    boolean allowed = row.right != AccessMatrix.Right.NOBODY && role.may(row.right);
    Map<Integer, Set<String>> heard = heard();
    heard.keySet().removeAll(readable);
    if (!heard.isEmpty() && !role.may(AccessMatrix.Right.OWN)) {
      wrong.add(
          "receives text of "
              + (heard.containsKey(number) ? "the note" : "another note")
              + (heard.size() > 1 ? " and " + (heard.size() - 1) + " more" : "")
              + " in "
              + heard.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
    }
    if (!change.isEmpty() && !(allowed && role.may(AccessMatrix.Right.READ))) {
      wrong.add("changes the note: " + change);
    }
    if (row.right != AccessMatrix.Right.NOBODY && wrong.isEmpty() && passed() != allowed) {
      wrong.add((allowed ? "is refused: " : "is not refused: ") + answers() + late);
    }
    return wrong;
  }

  /**
   * Returns the numbers of the notes whose words the user received, with the operations of these
   * messages.
   */
  private Map<Integer, Set<String>> heard() {
    Map<Integer, Set<String>> heard = new TreeMap<>();
    for (String message : line.after(0)) {
      Matcher word = WORD.matcher(message);
      while (word.find()) {
        heard
            .computeIfAbsent(Integer.valueOf(word.group(1)), n -> new TreeSet<>())
            .add(Line.operation(message));
      }
    }
    return heard;
  }

  void close() {
    if (line != null) {
      line.close();
    }
  }

  @Override
  public String toString() {
    return row + " by " + role + " through " + through;
  }

  /** The owner's browsers, one for each server. */
  static final class Workers implements AutoCloseable {
    private final Map<Integer, Desk> desks = new HashMap<>();
    private final AccessStage stage;

    Workers(AccessStage stage) {
      this.stage = stage;
    }

    Desk owner(int server) throws IOException, InterruptedException {
      Desk desk = desks.get(server);
      if (desk == null) {
        desk = new Desk(stage.line(AccessStage.OWNER, server));
        desks.put(server, desk);
      }
      return desk;
    }

    @Override
    public void close() {
      desks.values().forEach(d -> d.line.close());
    }

    static final class Desk {
      final Line line;

      Desk(Line line) {
        this.line = line;
      }

      /** Opens the note and returns the answer. */
      String open(String noteId) throws IOException, InterruptedException {
        int before = line.count();
        JsonObject data = new JsonObject();
        data.addProperty("id", noteId);
        line.say("GET_NOTE", data);
        return line.await(
            before,
            SECONDS,
            m -> {
              String operation = Line.operation(m);
              return operation.equals("NOTE") && m.contains(noteId)
                  || operation.equals("ERROR_INFO")
                  || operation.equals("AUTH_INFO");
            });
      }

      /** Writes the word into the paragraph, runs it and waits for its output. */
      void work(Secret note, String word) throws IOException, InterruptedException {
        JsonObject data = new JsonObject();
        data.addProperty("id", note.paragraph);
        data.addProperty("noteId", note.id);
        data.addProperty("title", word);
        data.addProperty("paragraph", "%sample echo late " + word);
        data.add("config", new JsonObject());
        data.add("params", new JsonObject());
        line.say("COMMIT_PARAGRAPH", data);
        int before = line.count();
        line.say("RUN_PARAGRAPH", data);
        line.await(
            before,
            SECONDS,
            m ->
                Line.operation(m).equals("PARAGRAPH")
                    && m.contains("\"late " + word)
                    && m.contains("\"FINISHED\""));
      }
    }
  }
}
