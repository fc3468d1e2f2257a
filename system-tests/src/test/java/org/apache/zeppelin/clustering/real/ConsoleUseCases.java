// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/**
 * What people look for on the page "Cluster", and whether they find it. Ann is an administrator.
 * Bob and Eve share a process, but no note.
 */
public class ConsoleUseCases {

  private static final String PAGE = "/api/cluster/console/";
  private static final String PROCESS = "/cluster/processes/sample-shared_process";
  private static final String LIST = "return document.querySelector('#list')?.innerText ?? ''";

  /** The confirmations that the user can see without scrolling. */
  private static final String CONFIRMED =
      "return [...document.querySelectorAll('[role=status]:not(.sr)')].filter(one =>"
          + " one.getBoundingClientRect().top >= 0 && one.getBoundingClientRect().bottom <= innerHeight)"
          + ".map(one => one.innerText).join()";

  /** Uses Zeppelin's form. The Zeppelin of the build has no form and no menu. */
  private static final String LOG_IN =
      "if (document.querySelector('h1')?.textContent === 'Zeppelin is running') {"
          + " return fetch('/api/login', {method: 'POST', body: new URLSearchParams('userName=bob&password=autumn')})"
          + ".then(() => { setTimeout(() => document.body.innerHTML = '<li><a href=\"#/jobmanager\">Job</a></li>');"
          + " return 'sent'; }); }"
          + " const form = document.querySelector('zeppelin-login');"
          + " if (!form?.querySelector('button')) return location.href + ' ' + document.body.innerText;"
          + " form.querySelectorAll('input').forEach((field, i) => {"
          + " field.value = ['bob', 'autumn'][i]; field.dispatchEvent(new Event('input')); });"
          + " form.querySelector('button').click(); return 'sent'";

  @ClassRule public static final UserServers SHARED = HealthIT.SHARED;

  private RealCluster ann;
  private RealCluster bob;

  @Before
  public void logIn() throws Exception {
    ann = SHARED.as("ann", "spring");
    bob = SHARED.as("bob", "autumn");
  }

  private String await(Chromium browser, String script, Predicate<String> fits) throws Exception {
    return ann.await(script, () -> browser.run(script), fits);
  }

  private void press(Chromium browser, String button) throws Exception {
    ann.await(button, () -> browser.run(ConsoleCases.PRESS, button), "true"::equals);
  }

  private void awaitFound(Chromium browser, String filter, String text) throws Exception {
    String type =
        "const field = document.querySelector('[type=search]'); field.value = arguments[0];"
            + " field.dispatchEvent(new Event('input')); return ''";
    browser.run(type, "in no row");
    await(browser, LIST, list -> list.contains("Nothing here contains"));
    browser.run(type, filter);
    await(browser, LIST, list -> list.contains(text) && !list.contains("Nothing here contains"));
  }

  private static void lowerWindow(Chromium browser) throws Exception {
    browser.devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", 1280, "height", 250, "deviceScaleFactor", 1, "mobile", false));
  }

  @Test
  public void aSharedProcessIsListedForItsUsersWithoutTheNotesOfOthers() throws Exception {
    UserServers.endSampleProcesses(ann);
    RealCluster eve = SHARED.as("eve", "winter");
    String secret = eve.note(1, "Staff/Dismissals");
    eve.permit(1, secret, List.of("eve"));
    eve.runIn(1, secret, "%sample echo first").success();
    assertEquals(404, bob.call(2, "POST", PROCESS + "/keep", null).statusCode());
    bob.runIn(2, bob.note(2, "Reports/Turnover"), "%sample echo second").success();

    try (Chromium browser = ConsoleCases.page(3, "bob", "autumn")) {
      await(browser, LIST, list -> list.matches("(?s).*sample for all users.*Turnover.*"));
      String status = bob.raw(3, "/cluster/status");
      assertFalse(status, status.contains("Dismissals") || status.contains(secret));
      assertEquals(403, bob.call(2, "POST", PROCESS + "/stop", null).statusCode());
      bob.post(2, PROCESS + "/keep", null);
    }
    try (Chromium browser = ConsoleCases.page(1, "ann", "spring")) {
      await(browser, LIST, list -> list.matches("(?s).*bob.*eve.*") && list.contains("Turnover"));
      awaitFound(browser, "/Staff/Dismissals", "sample for all users");
      press(browser, "Stop");
      ConsoleCases.awaitText(browser, "bob and eve lose the variables");
      press(browser, "Stop sample");
      await(browser, CONFIRMED, text -> text.contains("was stopped"));
    }
  }

  @Test
  public void aHealthyProcessLogsNoErrorAndItsStopIsNoLoss() throws Exception {
    UserServers.endSampleProcesses(ann);
    ann.run(1, "%sample echo hi").success();
    int other = ann.manager(1, "sample") % 3 + 1;
    ann.post(1, PROCESS + "/move", Map.of("server", ann.id(other)));
    ann.run(2, "%sample echo again").success();
    String log = ann.get(1, PROCESS + "/log").getAsJsonObject().get("text").getAsString();
    ann.post(1, PROCESS + "/stop", null);
    String events = ann.awaitBody(1, "/cluster/events", "ann has stopped");

    assertTrue(
        log, log.contains("Reconnect to this interpreter process") && !log.contains("ERROR"));
    assertFalse(events, events.contains("was lost. Administrator"));
  }

  private String failedRun(String path) throws Exception {
    String note = bob.note(1, path, "%sample echo 1", "%sample throw no such table", "%sample pid");
    bob.post(1, "/cluster/runs/" + note, null);
    bob.awaitBody(1, "/cluster/runs/" + note, "\"failure\"", "\"version\"");
    return note;
  }

  @Test
  public void theFilterFindsWhatTheRowOfARunShows() throws Exception {
    failedRun("Finance/Quarterly/Revenue");
    try (Chromium browser = ConsoleCases.page(2, "bob", "autumn")) {
      press(browser, "Runs");
      for (String shown :
          List.of("Finance / Quarterly", "/Finance/Quarterly/Revenue", "failed", "no such table")) {
        awaitFound(browser, shown, "Revenue");
      }
    }
  }

  @Test
  public void theFailedParagraphOfARunOpensInTheVersionOfThatRun() throws Exception {
    String note = failedRun("Nightly load");
    String version =
        bob.get(1, "/cluster/runs/" + note)
            .getAsJsonObject()
            .getAsJsonObject("last")
            .get("version")
            .getAsString();
    try (Chromium browser = ConsoleCases.page(2, "bob", "autumn")) {
      press(browser, "Runs");
      String link =
          "return [...document.querySelectorAll('[id=\"runs "
              + note
              + "\"] a')].find(a => a.textContent === 'paragraph 2 of 3')?.hash ?? ''";
      assertEquals(
          String.format(
              "#/notebook/%s/revision/%s?paragraph=%s",
              note, version, bob.paragraphIds(1, note).get(1)),
          await(browser, link, hash -> !hash.isEmpty()));
    }
  }

  private Chromium pageWithRemoved(String path) throws Exception {
    bob.delete(1, "/notebook/" + bob.note(1, path, "%sample echo old"));
    Chromium browser = ConsoleCases.page(2, "bob", "autumn");
    browser.open("about:blank");
    browser.open(bob.url(2) + PAGE + "#removed");
    return browser;
  }

  @Test
  public void aRestoreIsConfirmedInTheView() throws Exception {
    try (Chromium browser = pageWithRemoved("Drafts/Offer")) {
      await(browser, LIST, list -> list.contains("Offer"));
      lowerWindow(browser);
      press(browser, "Restore");
      press(browser, "Restore the note");
      await(browser, CONFIRMED, text -> text.contains("Offer is back"));
    }
  }

  @Test
  public void aRestoreNamesTheNewPathIfTheFormerIsTaken() throws Exception {
    try (Chromium browser = pageWithRemoved("Drafts/Taken")) {
      bob.note(2, "Drafts/Taken");
      browser.open("about:blank");
      browser.open(bob.url(2) + PAGE + "#removed");
      await(browser, LIST, list -> list.contains("Taken"));
      press(browser, "Restore");
      bob.awaitText("the question", browser::text, "comes back as /Drafts/Taken_");
      press(browser, "Restore the note");
      await(browser, CONFIRMED, text -> text.contains("is back as /Drafts/Taken_"));
    }
  }

  @Test
  public void aDeletionForGoodNamesThePath() throws Exception {
    String question = "return document.querySelector('dialog h2')?.innerText ?? ''";
    try (Chromium browser = pageWithRemoved("Archive/2020/Plan")) {
      await(browser, LIST, list -> list.contains("Plan"));
      press(browser, "Delete for good");
      assertEquals("Delete /Archive/2020/Plan for good?", browser.run(question));
      press(browser, "Cancel");
      awaitFound(browser, "Archive / 2020", "Plan");

      try (Browser open = Browser.open(bob, 1, bob.note(1, "Archive/2021/Plan"))) {
        press(browser, "Open notes");
        awaitFound(browser, "Archive/2021", "Plan");
        press(browser, "Delete history");
        await(browser, question, "Delete history of /Archive/2021/Plan"::equals);
        assertEquals(List.of(), open.heard("ERROR_INFO"));
      }
    }
  }

  private void logInAndAwaitRuns(Chromium browser) throws Exception {
    await(browser, LOG_IN, "sent"::equals);
    await(
        browser,
        "return location.pathname + ' ' + document.querySelector('[aria-selected=true]')?.id",
        (PAGE + " tab-runs")::equals);
  }

  @Test
  public void aLoginLeadsBackToTheTabOfABookmark() throws Exception {
    try (Chromium browser = Chromium.start(LocalProgram.require("chromedriver"), bob)) {
      browser.open(bob.url(1) + PAGE + "#runs");
      logInAndAwaitRuns(browser);
    }
  }

  @Test
  public void aLoginLeadsBackToThePageOnWhichTheLastOneEnded() throws Exception {
    try (Chromium browser = ConsoleCases.page(1, "eve", "winter")) {
      press(browser, "Runs");
      browser.devTools("Network.clearBrowserCookies", Map.of());
      await(
          browser,
          "const link = document.querySelector('.health a'); link?.click(); return String(!!link)",
          "true"::equals);
      logInAndAwaitRuns(browser);
    }
  }

  @Test
  public void aServerThatBringsTheMajorityBackIsNotCalledDown() throws Exception {
    String second = ann.id(2);
    JsonElement before = ann.server(1, 2).get("startTime");
    Set<String> titles = new LinkedHashSet<>();
    ann.script("kill", "2");
    // Its session ends only while there is a majority.
    ann.awaitHealth(1, second + " does not answer");
    ann.script("kill", "3");
    FutureTask<String> start = new FutureTask<>(() -> ann.script("start", "2"));
    try {
      ann.awaitHealth(1, "Nothing can be saved");
      Instant outage = Instant.now();
      new Thread(start).start();
      ann.await(
          "the next session of the server",
          () -> {
            JsonObject status = ann.get(1, "/cluster/status").getAsJsonObject();
            if (status.get("majority").getAsBoolean()) {
              ZeppelinClient.objects(status.get("health"))
                  .forEach(statement -> titles.add(statement.get("title").getAsString()));
            }
            return ZeppelinClient.objects(status.get("servers"));
          },
          all ->
              all.stream()
                  .filter(server -> server.get("id").getAsString().equals(second))
                  .anyMatch(it -> it.has("startTime") && !before.equals(it.get("startTime"))));
      start.get();
      ann.awaitState(3, "OFFLINE");
      JsonElement servers = ann.get(1, "/cluster/status").getAsJsonObject().get("servers");
      String third = ann.id(3);
      JsonObject lost =
          ZeppelinClient.objects(servers).stream()
              .filter(server -> server.get("id").getAsString().equals(third))
              .findAny()
              .orElseThrow();
      assertFalse(lost.toString(), Instant.parse(lost.get("since").getAsString()).isAfter(outage));
    } finally {
      ann.script("start", "3");
      ann.awaitOnline(3);
    }
    assertFalse(
        titles.toString(),
        titles.stream().anyMatch(title -> title.contains(second) && title.contains("not answer")));
  }
}
