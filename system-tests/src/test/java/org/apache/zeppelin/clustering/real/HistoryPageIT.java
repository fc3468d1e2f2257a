// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * An ordinary user undoes three slips in Chromium, through nginx. After each slip, the owner of the
 * note is killed. {@code -Dcluster.pictures=DIR} saves screenshots, such as the one in the manual.
 */
public class HistoryPageIT {
  @ClassRule public static final SharedServers SHARED = AskedChangesIT.SHARED;

  private static final String DELETED = "Before bob deleted a paragraph";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private RealCluster bob;
  private Chromium browser;
  private String url;
  private String note;

  @Test
  public void aUserGetsBackAParagraphTheResultsOfARunAndANote() throws Exception {
    Optional<String> driver = LocalProgram.find("chromedriver");
    Optional<String> nginx = LocalProgram.find("nginx");
    assumeTrue("needs chromedriver and nginx", driver.isPresent() && nginx.isPresent());
    bob = SHARED.cluster().as(3, "bob", "autumn");
    note =
        bob.note(2, "Reports/Sales", "%sample echo Sales of ${day}", "%sample echo The forecast");
    bob.permit(2, note, List.of("bob"));
    try (Balancer balancer = Balancer.nginx(nginx.get(), bob, 3, folder.newFolder().toPath());
        Chromium chromium = Chromium.start(driver.get(), bob)) {
      browser = chromium;
      url = balancer.url();
      browser.logIn(url, "bob", "autumn");
      results();
      paragraph();
      removedNote();
      purge();
      removedFolder();
    }
  }

  private void results() throws Exception {
    for (String day : List.of("Monday", "Tuesday")) {
      bob.post(1, "/notebook/job/" + note + "?blocking=true", Map.of("params", Map.of("day", day)));
    }
    int owner = kill(owner());
    browser.open(url + "/api/cluster/console/#runs");
    click("[aria-label='History of Sales']", "");
    awaitText("REST API");
    browser.picture("runs");
    click(".history tbody tr:nth-child(2) a", "Succeeded");
    awaitText("Sales of Monday");
    SHARED.startIfDown(owner);
  }

  private void paragraph() throws Exception {
    open("/#/notebook/" + note);
    awaitText("Sales of Tuesday");
    click("zeppelin-notebook-paragraph a[nz-dropdown]", "");
    click(".setting-menu li", "Remove");
    click(".ant-modal button", "OK");
    bob.await("the deletion", browser::text, text -> !text.contains("Sales of Tuesday"));
    click("button", "Head");
    // Without a reload of the page.
    awaitText(DELETED);
    int owner = kill(owner());
    browser.picture("versions");
    assertEquals(
        "a long list scrolls",
        "auto",
        browser.run(
            "return getComputedStyle(document.querySelector('.ant-dropdown-menu li em').closest('ul')).overflowY"));
    click("li", DELETED);
    awaitText("Sales of Tuesday");
    click("[nztooltiptitle='Set revision']", "");
    click(".ant-modal button", "OK");
    bob.awaitBody(owner % 3 + 1, "/notebook/" + note, "Sales of Tuesday");
    SHARED.startIfDown(owner);
  }

  private void removedNote() throws Exception {
    int owner = owner();
    click("zeppelin-notebook-action-bar button:has(.anticon-delete)", "");
    click(".ant-popover button", "OK");
    bob.await("the trash", () -> bob.notePaths(1).get(note), path -> path.startsWith("/~Trash"));
    open("/#/");
    click("[nztooltiptitle='Empty all'] i", "");
    click(".ant-popover button", "OK");
    bob.await("the removal", () -> bob.notePaths(1), all -> !all.containsKey(note));
    kill(owner);
    open("/api/cluster/console/#removed");
    awaitText("Delete for good");
    browser.picture("removed");
    click("#list button", "Restore");
    click("dialog button", "Restore the note");
    click("#done a", "Sales");
    awaitText("Sales of Tuesday");
    SHARED.startIfDown(owner);
    assertEquals("/Reports/Sales", bob.notePaths(owner).get(note));
    assertEquals(
        403,
        SHARED
            .cluster()
            .as(1, "eve", "winter")
            .call(1, "GET", "/notebook/" + note, null)
            .statusCode());
  }

  private void purge() throws Exception {
    bob.awaitBody(1, "/cluster/history/" + note, DELETED);
    browser.switchTo(browser.newTab());
    open("/api/cluster/console/#notes");
    click("#list [id='note " + note + "'] button", "Delete history");
    awaitText("What to delete");
    click("dialog button", "Cancel");
    click("button", "Delete the history of another note");
    awaitText("Path of the note");
    browser.run(
        "return document.querySelector('dialog input').value = arguments[0]",
        bob.notePaths(1).get(note));
    browser.picture("choose");
    click("dialog button", "Show its versions");
    awaitText("What to delete");
    browser.run("return document.querySelector('dialog select').value = 'all'");
    browser.picture("purge");
    click("dialog button", "Delete for good");
    awaitText("Zeppelin's log files");
    browser.picture("purged");
    click("dialog button", "Close");
    bob.awaitBody(1, "/cluster/history/" + note, "\"versions\":[]");
  }

  private void removedFolder() throws Exception {
    for (String path : List.of("Drafts/Plan", "Drafts/Old/Costs")) {
      bob.delete(1, "/notebook/" + bob.note(1, path));
    }
    open("/api/cluster/console/#removed");
    click("#list button", "Restore a folder");
    browser.run(
        "return document.querySelector('dialog input').value ="
            + " document.querySelector('dialog option[value=\"/Drafts\"]').value");
    browser.picture("folder");
    click("dialog button", "Restore the folder");
    awaitText("Restored 2 notes.");
    bob.await("the notes", () -> bob.notePaths(1), all -> all.containsValue("/Drafts/Old/Costs"));
  }

  private int owner() throws Exception {
    RealCluster admin = SHARED.cluster().as(1, "ann", "spring");
    return admin.numberOf(1, admin.owner(1, note));
  }

  private int kill(int server) throws Exception {
    bob.script("kill", String.valueOf(server));
    bob.awaitBody(server % 3 + 1, "/cluster/removed", "notes");
    return server;
  }

  /** Loads the page, also if only its fragment differs. */
  private void open(String page) throws Exception {
    browser.open("about:blank");
    browser.open(url + page);
  }

  private void awaitText(String text) throws Exception {
    bob.awaitText(text, browser::text, text);
  }

  /** Clicks the first element with this text, as soon as there is one. */
  private void click(String selector, String text) throws Exception {
    String script =
        "const found = [...document.querySelectorAll(arguments[0])]"
            + ".find(one => one.textContent.includes(arguments[1]) && !one.disabled);"
            + " found?.click(); return found ? '' : 'Page: ' + document.body.innerText";
    bob.await(selector + " " + text, () -> browser.run(script, selector, text), String::isEmpty);
  }
}
