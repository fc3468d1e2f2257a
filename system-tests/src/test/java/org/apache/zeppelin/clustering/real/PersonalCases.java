// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Two users work on a personalised note through different servers. Each case ends with a search of
 * all that one of them can receive for the form values and the output of the other.
 */
public class PersonalCases {
  private static final String LIVE = "PARAGRAPH_APPEND_OUTPUT";

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster ann;
  private RealCluster bob;
  private Browser ofAnn;
  private Browser ofBob;
  private String note;
  private String paragraph;
  private String code;
  private Path gate;

  @Before
  public void open() throws Exception {
    ann = SHARED.cluster().as(UsersIT.SERVERS, "ann", UsersIT.PASSWORD);
    bob = SHARED.cluster().as(UsersIT.SERVERS, "bob", UsersIT.PASSWORD);
    gate = folder.getRoot().toPath().resolve("gate");
    code = "%sample echo early\nclear\necho ${v=none}\nwait " + gate + "\necho end-${v=none}";
    note = ann.note(1, "personal-" + System.nanoTime());
    ann.permit(1, note, List.of("ann", "bob"));
    paragraph = ann.paragraph(1, note, code);
    // Otherwise Zeppelin adds one during the run.
    ann.paragraph(1, note, "%sample ");
    ofAnn = Browser.open(ann, 2, note);
    ofAnn.ask("UPDATE_PERSONALIZED_MODE", Map.of("id", note, "personalized", "true"), "NOTE");
    ofAnn.ask("GET_NOTE", Map.of("id", note), "NOTE");
    ofBob = Browser.open(bob, 1, note);
  }

  @After
  public void close() throws Exception {
    Files.writeString(gate, "");
    ofAnn.close();
    ofBob.close();
  }

  private Map<String, Object> content(String value) {
    return Map.of(
        "id",
        paragraph,
        "noteId",
        note,
        "title",
        "",
        "config",
        Map.of(),
        "paragraph",
        code,
        "params",
        Map.of("v", value));
  }

  @Test
  public void twoUsersRunOneParagraphAtOnceInOneProcess() throws Exception {
    ofAnn.say("RUN_PARAGRAPH", content("of-ann"));
    ofAnn.awaitHeard(LIVE, "of-ann");
    ofBob.say("RUN_PARAGRAPH", content("of-bob"));
    if (!ann.runsSerially()) {
      ofBob.awaitHeard(LIVE, "of-bob");
    }
    Files.writeString(gate, "");
    ofAnn.awaitHeard(LIVE, "end-of-ann");
    ofBob.awaitHeard(LIVE, "end-of-bob");
    ofAnn.awaitStatus(paragraph, "FINISHED");
    ofBob.awaitStatus(paragraph, "FINISHED");
    assertPrivate();
  }

  @Test
  public void variablesLinksAndProgressStayWithTheirUser() throws Exception {
    ann.changeBinding(UsersIT.SERVERS, "sample", "isolated", "shared");
    try {
      code = "%sample bind x ${v}\ninfo jobUrl ${v}\nprogress 2 600\necho ${v}\nwait " + gate;
      ofAnn.say("RUN_PARAGRAPH", content("of-ann"));
      ofAnn.awaitHeard("ANGULAR_OBJECT_UPDATE", "of-ann");
      ofAnn.awaitHeard("PARAS_INFO", "of-ann");
      ofAnn.awaitFirst("PROGRESS");
      ofAnn.awaitHeard(LIVE, "of-ann");
      List<JsonObject> progress = ofBob.heard("PROGRESS");
      ofBob.say("RUN_PARAGRAPH", content("of-bob"));
      ofBob.awaitHeard(LIVE, "of-bob");
      try (Browser second = Browser.open(ann, 1, note)) {
        ofAnn.bind(note, paragraph, "y", "typed-of-ann");
        second.awaitHeard("ANGULAR_OBJECT_UPDATE", "typed-of-ann");
      }
      assertPrivate();
      assertEquals(List.of(), progress);
      try (Browser later = Browser.open(ann, 1, note)) {
        later.awaitHeard("PARAGRAPH_UPDATE_OUTPUT", "of-ann");
      }
      Files.writeString(gate, "");
      ofAnn.awaitStatus(paragraph, "FINISHED");
      ofBob.awaitStatus(paragraph, "FINISHED");
    } finally {
      Files.writeString(gate, "");
      ann.changeBinding(UsersIT.SERVERS, "sample", "shared", "shared");
    }
  }

  @Test
  public void otherWaysToRunKeepValuesAndResultsPrivate() throws Exception {
    Files.writeString(gate, "");
    String path = "/notebook/" + note;
    ofAnn.ask("COMMIT_PARAGRAPH", content("set-of-ann"), "PARAGRAPH");
    assertPrivate();
    ann.post(2, "/notebook/run/" + note + "/" + paragraph, Map.of("params", Map.of("v", "of-ann")));
    ann.put(1, path + "/paragraph/" + paragraph, Map.of("text", code.replace("end-", "called-")));
    ann.run(1, "%sample call " + note + " " + paragraph).success();
    ann.awaitBody(2, path, "called-of-ann");
    assertPrivate();
    ann.post(2, "/notebook/job/" + note, Map.of("params", Map.of("v", "all-of-ann")));
    ann.awaitBody(2, path, "called-all-of-ann");
    assertPrivate();
  }

  /** Zeppelin decides this for a single paragraph: after 0.12.1, only owners change the text. */
  @Test
  public void runAllOfAWriterChangesTheSharedTextOnlyIfASingleRunDoes() throws Exception {
    List<String> both = List.of("ann", "bob");
    ann.put(
        1,
        "/notebook/" + note + "/permissions",
        Map.of("owners", List.of("ann"), "writers", both, "runners", both, "readers", both));
    String export = "/notebook/export/" + note;

    code = "%sample echo single-${v}";
    ofBob.say("RUN_PARAGRAPH", content("run"));
    ofBob.awaitHeard("PARAGRAPH", "single-run");
    boolean shared = ann.raw(2, export).contains("echo single-");

    code = "%sample echo whole-${v}";
    String paragraphs = new Gson().toJson(List.of(content("note")));
    ofBob.say("RUN_ALL_PARAGRAPHS", Map.of("noteId", note, "paragraphs", paragraphs));
    ofBob.awaitHeard("PARAGRAPH", "whole-note");
    assertEquals(shared, ann.raw(2, export).contains("echo whole-"));
  }

  private void assertPrivate() throws Exception {
    assertEquals(
        Map.of("ann", Set.of(), "bob", Set.of()),
        Map.of("ann", leaks(ann, ofAnn, 2, "of-bob"), "bob", leaks(bob, ofBob, 1, "of-ann")));
  }

  /** Returns the operations and calls that give the user this text. */
  private Set<String> leaks(RealCluster user, Browser page, int server, String text)
      throws Exception {
    Map<String, String> answers = new TreeMap<>();
    String id = "/" + note;
    for (String path :
        List.of(id, "/export" + id, id + "/paragraph/" + paragraph, "/job" + id, "/jobmanager")) {
      answers.put(path, user.call(server, "GET", "/notebook" + path, null).body());
    }
    answers.put("search", user.call(server, "GET", "/notebook/search?q=ann+bob", null).body());
    String name = "clone-" + System.nanoTime();
    Map<String, String> place = Map.of("name", name, "notePath", "/" + name);
    String clone = user.post(server, "/notebook" + id, place).getAsString();
    answers.put("clone", user.raw(server, "/notebook/export/" + clone));
    // Zeppelin then sends the shared note to all pages.
    ann.permit(1, note, List.of("ann", "bob"));
    page.say("CHECKPOINT_NOTE", Map.of("noteId", note, "commitMessage", name));
    JsonObject history =
        page.ask("LIST_REVISION_HISTORY", Map.of("noteId", note), "LIST_REVISION_HISTORY");
    for (JsonObject revision : RealCluster.objects(history.get("revisionList"))) {
      String revisionId = revision.get("id").getAsString();
      page.ask("NOTE_REVISION", Map.of("noteId", note, "revisionId", revisionId), "NOTE_REVISION");
    }
    page.messages()
        .forEach(each -> answers.merge(each.get("op").toString(), each.toString(), String::concat));
    answers.values().removeIf(answer -> !answer.contains(text));
    return new TreeSet<>(answers.keySet());
  }
}
