// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A page in Chromium with the module's script as the servers deliver it. It draws nothing, so
 * thousands of runs are cheap. Actions are collected until {@link #send}.
 */
final class RunPage {
  /** What the connection loses before it breaks. */
  enum Loss {
    NONE,
    ANSWERS,
    REQUESTS
  }

  private static final Gson GSON = new Gson();

  private final Typist typist;
  private final List<Object> actions = new ArrayList<>();
  private String note = "";

  RunPage(Typist typist, String url, String user) throws Exception {
    this.typist = typist;
    typist.browser.logIn(url, user, Office.PASSWORDS.get(user));
    String script =
        typist.browser.run(
            "return fetch('/').then(answer => answer.text()).then(html =>"
                + " [...new DOMParser().parseFromString(html, 'text/html').scripts]"
                + ".find(each => each.text.includes('CLUSTER_RECEIPT')).text)");
    typist.browser.run(Typist.script("probe") + script + Typist.script("runs") + " return ''");
    typist.await("the page", () -> typist.ask("'user' in window"), "true"::equals);
  }

  /** Waits until the page shows the note without a busy paragraph. */
  void show(String noteId) throws Exception {
    if (!note.equals(noteId)) {
      note = noteId;
      add("GET_NOTE", Map.of("id", note)).send(Loss.NONE);
    }
    typist.await(
        "the idle note " + note,
        () -> typist.ask("user.showsIdle('" + note + "')"),
        "true"::equals);
  }

  private RunPage add(String op, Map<String, ?> data) {
    actions.add(Map.of("op", op, "data", data));
    return this;
  }

  private Map<String, Object> paragraph(String id, String text, String form) {
    Map<String, Object> all = new HashMap<>(Map.of("id", id, "noteId", note, "paragraph", text));
    all.put("config", Map.of());
    all.put("params", Map.of("f", form));
    return all;
  }

  RunPage run(String id, String text, String form) {
    return add("RUN_PARAGRAPH", paragraph(id, text, form));
  }

  RunPage edit(String id, String text, String form) {
    return add("COMMIT_PARAGRAPH", paragraph(id, text, form));
  }

  /**
   * As a button of {@code %angular} that sets a variable of the paragraph, and runs it.
   *
   * @param language of the paragraph's editor
   */
  RunPage click(
      String id, String text, String language, String form, Map.Entry<String, String> variable) {
    add(
        "ANGULAR_OBJECT_CLIENT_BIND",
        Map.of(
            "noteId",
            note,
            "paragraphId",
            id,
            "name",
            variable.getKey(),
            "value",
            variable.getValue()));
    Map<String, Object> run = paragraph(id, text, form);
    run.put("config", Map.of("editorSetting", Map.of("language", language)));
    return add("RUN_PARAGRAPH", run);
  }

  RunPage cancel(String id) {
    return add("CANCEL_PARAGRAPH", Map.of("id", id));
  }

  RunPage runAll(List<String> ids, List<String> texts, String form) {
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      edit(ids.get(i), texts.get(i), form);
      all.add(paragraph(ids.get(i), texts.get(i), form));
    }
    return add("RUN_ALL_PARAGRAPHS", Map.of("noteId", note, "paragraphs", GSON.toJson(all)));
  }

  void send(Loss loss) throws IOException, InterruptedException {
    typist.browser.run(
        "user.act(JSON.parse(arguments[0]), arguments[1]); return ''",
        GSON.toJson(actions),
        loss.name());
    actions.clear();
  }

  /**
   * Performs the actions, and waits until the owner has an edit of a spare paragraph after them.
   */
  void send(Loss loss, ZeppelinClient client, String spare) throws Exception {
    String title = "sent " + System.nanoTime();
    Map<String, Object> blank = paragraph(spare, "%" + EffectCluster.SHELL + " ", "");
    blank.put("title", title);
    add("COMMIT_PARAGRAPH", blank).send(loss);
    typist.await(
        "the actions in note " + note,
        () -> client.raw(1, "/notebook/" + note + "/paragraph/" + spare),
        saved -> saved.contains(title));
  }

  /** The errors and sentences that the page has shown since the last call. */
  String takeNotices() throws IOException, InterruptedException {
    return typist.ask("user.takeNotices()");
  }
}
