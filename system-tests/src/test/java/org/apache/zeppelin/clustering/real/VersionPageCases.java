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
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.ErrorCollector;

/** A user looks at the versions of a note in Chromium, in both web interfaces. */
public class VersionPageCases {
  @ClassRule public static final TwoBrowsers SHARED = WebInterfacesIT.SHARED;

  private static final String NOT_SAVED = "An earlier version cannot change the note";
  private static final String GONE = "Version not available";
  private static final String PRESENT = "%sh echo present";
  private static final String MARKDOWN = "%md # Minutes\n*Agreed* by all";
  private static final String TABLE =
      "%sh printf '%%table day\\ttotal\\nMonday\\t1\\nTuesday\\t3\\n'";
  private static final String FORMS = "%sample echo ${day=Monday} ${unit=1,1|2} $${shop=North}";
  private static final String REVISIONS = "[ng-click^=visitRevision], li:has(> nz-divider + em)";

  @Rule public final ErrorCollector failures = new ErrorCollector();

  private RealCluster rest;
  private Typist user;
  private String note;
  private List<String> ids;

  @Before
  public void openBrowsers() throws Exception {
    SHARED.open();
    rest = SHARED.rest;
  }

  @Test
  public void noControlOfAPastRunChangesTheNote() {
    inBothInterfaces(
        () -> {
          create(TABLE, FORMS);
          configure(0, Map.of("title", true));
          rest.post(1, "/notebook/job/" + note + "?blocking=true", Map.of("params", Map.of()));
          String run = version("After");
          write(0, PRESENT);
          user.show(note, ids, PRESENT);
          user.awaitHeartbeats(2);
          String before = state();

          visit(run, TABLE);
          user.awaitHeartbeats(1);
          TwoBrowsers.picture(user, "run");
          assertEquals("before the first click", "", user.notices());
          user.moveToLine(0);
          user.browser.type("typed");
          String typed = user.text();
          pressShortcuts();
          callRestAsAResultCould();
          String used = String.join("\n", useAllControls(run));
          TwoBrowsers.picture(user, "used");
          String notices = user.notices();
          assertEquals(used, before, state());
          // A version can also send changes when the user leaves it.
          user.show(note, ids, PRESENT);
          user.awaitHeartbeats(1);

          assertEquals(used, before, state());
          assertEquals("the editor takes no key", TABLE, typed);
          assertTrue(notices, notices.contains(NOT_SAVED));
          assertFalse(user.notices(), user.notices().contains(NOT_SAVED));
          for (String control :
              List.of(
                  "(?i)setting",
                  "bar-chart|Bar Chart",
                  "day:? input",
                  "unit:? (nz-)?select",
                  "shop:? input")) {
            assertTrue(control + " in " + used, used.matches("(?s).*(" + control + ").*"));
          }
        });
  }

  @Test
  public void textOfTheLastMomentIsSavedAndEditsWorkAfterTheReturn() {
    inBothInterfaces(
        () -> {
          String empty = String.format(Typist.FORM, "", "");
          create("%sh echo first");
          String first = commit("first");
          write(0, empty);
          user.show(note, ids);
          for (int i = 0; i < 2; i++) {
            user.moveToLine(1);
            user.type(1);
            String text = String.format(Typist.FORM, user.typed(), "");
            visit(first, "%sh echo first");
            user.await("the save", this::savedText, text::equals);
            assertEquals("", user.notices());
            click(REVISIONS, "Head");
            user.awaitText(text);
          }
        });
  }

  @Test
  public void theChosenVersionIsShownAndRestored() {
    inBothInterfaces(
        () -> {
          create("%sh echo first");
          String first = commit("first");
          write(0, "%sh echo second");
          commit("second");
          write(0, PRESENT);
          user.show(note, ids, PRESENT);
          visit(first, "%sh echo first");
          click(REVISIONS, "second");
          user.awaitText("%sh echo second");
          awaitLabel("second");
          click("[nztooltiptitle='Set revision'], [ng-click^=setNoteRevision]", "");
          click(".ant-modal button, .bootstrap-dialog button", "OK");
          user.await("the restore", this::savedText, "%sh echo second"::equals);
          awaitLabel("Head");
          user.awaitText("%sh echo second");
        });
  }

  @Test
  public void aVersionShowsNothingOfAPresentRun() {
    inBothInterfaces(
        () -> {
          create("%sh echo old$((1+1))");
          rest.run(1, note, ids.get(0)).success();
          String old = commit("old");
          write(0, "%sh echo new$((1+2))");
          user.show(note, ids, "%sh echo new$((1+2))");
          visit(old, "%sh echo old$((1+1))");
          rest.run(1, note, ids.get(0)).success();
          user.awaitHeartbeats(2);
          String page = user.browser.text();
          assertTrue(page, page.contains("old2") && !page.contains("new3"));
        });
  }

  @Test
  public void theSourceOfADeletedMarkdownParagraphCanBeCopied() {
    inBothInterfaces(
        () -> {
          create(MARKDOWN, PRESENT);
          rest.run(1, note, ids.get(0)).success();
          configure(0, Map.of("editorHide", true));
          rest.delete(1, "/notebook/" + note + "/paragraph/" + ids.get(0));
          // As by a link of the page "Cluster", without the present note before it.
          user.ask("location.hash = '#/'");
          user.ask("(window.probe.former = true, location.reload())");
          user.await("the reload", () -> user.ask("probe.former"), "undefined"::equals);
          user.server();
          user.paragraphs = ids;
          visit(version("deleted a paragraph"), MARKDOWN);
          user.moveToLine(0);
          user.browser.press(Typist.CONTROL + "a");
          user.browser.press(Typist.CONTROL + "c");
          TwoBrowsers.picture(user, "markdown");
          assertTrue(user.browser.text(), user.browser.text().contains("Agreed by all"));
          assertEquals("", user.notices());

          click(REVISIONS, "Head");
          user.paragraphs = ids.subList(1, 2);
          user.awaitText(PRESENT);
          user.moveToLine(0);
          user.browser.press(Typist.CONTROL + "a");
          user.browser.press(Typist.CONTROL + "v");
          user.awaitText(MARKDOWN);
          user.leaveEditor();
        });
  }

  @Test
  public void aVersionThatIsGoneIsNamedAsGone() {
    inBothInterfaces(
        () -> {
          create("%sh echo first");
          String first = commit("first");
          write(0, "%sh echo second");
          String second = commit("second");
          write(0, PRESENT);
          rest.delete(1, "/cluster/history/" + note + "/" + second);
          user.show(note, ids, PRESENT);
          // The first time from the present note, and then from another version.
          for (int i = 0; i < 2; i++) {
            user.ask("location.hash = '" + address(second) + "'");
            String page = user.await("the sentence", user.browser::text, all -> all.contains(GONE));
            TwoBrowsers.picture(user, "gone");
            assertTrue(page, page.contains("This version of the note is gone"));
            assertEquals(page, 0, user.editors());
            awaitLabel("Not available");
            user.ask("window.BootstrapDialog?.closeAll()");
            click(REVISIONS, "first");
            user.awaitText("%sh echo first");
            awaitLabel("first");
            assertEquals(address(first), user.ask("location.hash"));
          }
          user.await("the end of Zeppelin's message", user::notices, String::isEmpty);
        });
  }

  private void inBothInterfaces(Office.Event check) {
    for (Typist each : SHARED.users) {
      user = each;
      failures.checkSucceeds(
          () -> {
            try {
              check.happen();
            } catch (AssertionError e) {
              TwoBrowsers.picture(user, "failure-" + note);
              throw new AssertionError(user + " in " + note, e);
            } finally {
              user.ask("location.hash = '#/'");
              user.ask("window.BootstrapDialog?.closeAll()");
            }
            return null;
          });
    }
  }

  private void create(String... texts) throws Exception {
    note = rest.note(1, "past-" + System.nanoTime(), texts);
    rest.permit(1, note, List.of("ann", "bob"));
    ids = rest.paragraphIds(1, note);
  }

  private void write(int paragraph, String text) throws Exception {
    rest.put(1, "/notebook/" + note + "/paragraph/" + ids.get(paragraph), Map.of("text", text));
  }

  private void configure(int paragraph, Map<String, Object> config) throws Exception {
    rest.put(1, "/notebook/" + note + "/paragraph/" + ids.get(paragraph) + "/config", config);
  }

  private String savedText() throws IOException, InterruptedException {
    return rest.paragraphOf(1, note, ids.get(0)).get("text").getAsString();
  }

  private String state() throws Exception {
    return rest.get(1, "/notebook/" + note)
        + "\n"
        + rest.get(1, "/notebook/" + note + "/permissions")
        + "\n"
        + rest.get(1, "/notebook/" + note + "/revision")
        + "\n"
        + rest.notePaths(1);
  }

  private String commit(String message) throws Exception {
    rest.post(1, "/notebook/" + note + "/revision", Map.of("commitMessage", message));
    return version(message);
  }

  /** The id of the newest version whose name has these words. */
  private String version(String words) throws Exception {
    String path = "/cluster/history/" + note;
    rest.awaitBody(1, path, words);
    for (JsonObject each :
        RealCluster.objects(rest.get(1, path).getAsJsonObject().get("versions"))) {
      if (each.get("message").getAsString().contains(words)) {
        return each.get("id").getAsString();
      }
    }
    throw new AssertionError("No version has the words " + words);
  }

  private String address(String version) {
    return "#/notebook/" + note + "/revision/" + version;
  }

  /** Opens a version without leaving the editor. The classic interface then asks the user. */
  private void visit(String version, String text) throws Exception {
    user.ask("location.hash = '" + address(version) + "'");
    String leave =
        "[...document.querySelectorAll('.bootstrap-dialog button')]"
            + ".find(each => each.textContent === 'Leave')?.click()";
    user.await(
        "the version",
        () -> {
          user.ask(leave);
          return user.text();
        },
        text::equals);
    user.await(
        "no dialog", () -> user.ask("document.querySelector('.bootstrap-dialog')"), "null"::equals);
  }

  /** Waits for this name on the button of the list of revisions. */
  private void awaitLabel(String name) throws Exception {
    user.await(
        "the label " + name,
        () ->
            user.ask(
                "document.querySelector('zeppelin-notebook-action-bar, #actionbar')?.innerText"),
        bar -> bar.contains(name));
  }

  /**
   * Clicks the first element with this text. The new interface has its list only while it is open.
   */
  private void click(String selector, String text) throws Exception {
    String script =
        "const found = [...document.querySelectorAll(arguments[0])]"
            + ".find(one => one.textContent.includes(arguments[1]) && !one.disabled);"
            + " found?.click(); return String(Boolean(found))";
    if (selector.equals(REVISIONS)) {
      String list = "document.querySelector('button:has(.anticon-swap) + button')";
      user.await(
          "a closed list",
          () -> user.ask(list + " && document.querySelector('.ant-dropdown-menu em')"),
          "null"::equals);
      user.ask(list + "?.click()");
    }
    user.await(
        selector + " " + text, () -> user.browser.run(script, selector, text), "true"::equals);
  }

  private void callRestAsAResultCould() throws Exception {
    String script =
        "const request = new XMLHttpRequest(); request.open('PUT', arguments[0]);"
            + " const ended = new Promise(end => request.onloadend = end); request.send();"
            + " return Promise.allSettled([ended, fetch(arguments[0], {method: 'PUT'})])"
            + ".then(() => '')";
    user.browser.run(script, "/api/notebook/" + note + "/clear");
  }

  private void pressShortcuts() throws Exception {
    user.browser.press(Typist.SHIFT + Typist.ENTER);
    for (char key : "abclmrttjkoo".toCharArray()) {
      user.browser.press(Typist.CONTROL + Typist.ALT + key);
    }
    // The last of these opens a dialog.
    for (String keys : List.of(Typist.SHIFT + "-", Typist.ALT + "e", Typist.ALT + "d")) {
      user.browser.press(Typist.CONTROL + keys);
    }
  }

  /** Returns their names. A control that leads to another page is followed by a return. */
  private List<String> useAllControls(String version) throws Exception {
    List<String> used = new ArrayList<>();
    user.browser.run(Typist.script("controls") + " return ''");
    // Menus and dialogs open with a delay, so the page is asked again after a heartbeat.
    for (int before = -1; before < used.size(); user.awaitHeartbeats(1)) {
      before = used.size();
      if (!user.ask("location.hash").equals(address(version))) {
        visit(version, TABLE);
      }
      String name = user.browser.run("return useNextControl()");
      for (; !name.isEmpty(); name = user.browser.run("return useNextControl()")) {
        used.add(name);
      }
    }
    return used;
  }
}
