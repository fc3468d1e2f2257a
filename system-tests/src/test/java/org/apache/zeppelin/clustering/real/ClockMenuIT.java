// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.UserCases.assertHas;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Test;

/** What Zeppelin's new web interface says about schedules and lock-outs, in Chromium. */
public class ClockMenuIT {

  @ClassRule public static final UserServers SHARED = SchedulesIT.SHARED;

  private static final String CRON = "0 0 2 1 1 ? 2098";
  private static final String OPEN_MENU =
      "const button = document.querySelector('[nztooltiptitle=\"Run scheduler\"]');"
          + " button?.click(); return String(Boolean(button))";
  private static final String FOCUS_FIELD =
      "const field = document.querySelector('.scheduler [nz-input]');"
          + " field?.focus(); return String(document.activeElement === field)";

  private static final String LOG_IN =
      "const form = document.querySelector('zeppelin-login');"
          + " form?.querySelectorAll('input').forEach((field, i) => {"
          + " field.value = arguments[i]; field.dispatchEvent(new Event('input')); });"
          + " form?.querySelector('button').click(); return String(Boolean(form))";
  private static final String RUN_ALL =
      "const button = document.querySelector('.ant-popover .ant-btn-primary');"
          + " (button ?? document.querySelector('[nztooltiptitle=\"Run all paragraphs\"]')).click();"
          + " return String(Boolean(button))";
  private static final String WHOLE_REASON =
      "const reason = document.querySelector('.reason');"
          + " return reason && reason.scrollWidth <= reason.clientWidth ? reason.innerText : ''";
  private static final String STOPPED = "The schedule of this note is stopped";
  private static final String LOCKED_OUT = "You are locked out";
  private static final String WRONG_PASSWORD = "don't match";

  private RealCluster ann;
  private Chromium browser;

  @Before
  public void startBrowser() throws Exception {
    Optional<String> driver = LocalProgram.find("chromedriver");
    assumeTrue("needs chromedriver", driver.isPresent());
    ann = SHARED.as("ann", "spring");
    browser = Chromium.start(driver.get(), ann);
  }

  @After
  public void closeBrowser() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  private void open(String path, String text) throws Exception {
    browser.open("about:blank");
    browser.open(ann.url(2) + path);
    ann.awaitText(path, browser::text, text);
  }

  private void awaitOnly(String text, String without) throws Exception {
    ann.await(text, browser::text, shown -> shown.contains(text) && !shown.contains(without));
  }

  @Test
  public void aTypedExpressionIsSavedWhenTheUserLeavesItsField() throws Exception {
    String note = ann.note(1, "typed schedule", "%sample echo due");
    browser.logIn(ann.url(2), "ann", "spring");
    open("/#/notebook/" + note, "echo");
    ann.awaitText("the clock", () -> browser.run(OPEN_MENU), "true");
    ann.awaitText("the field", () -> browser.run(FOCUS_FIELD), "true");

    browser.type(CRON);
    browser.run("document.activeElement.blur(); return ''");

    ann.awaitText("the schedule", () -> ann.raw(3, "/cluster/runs/" + note), CRON);
    ann.awaitText("its user", () -> ann.raw(3, "/notebook/" + note), "cronExecutingUser");
  }

  @Test
  public void aNoteSaysThatItsScheduleIsStoppedUntilTheChangeIsConfirmed() throws Exception {
    RealCluster bob = SHARED.as("bob", "autumn");
    RealCluster eve = SHARED.as("eve", "winter");
    String note = bob.note(1, "nightly", "%sample echo first");
    String path = "/notebook/" + note;
    String second = path + "/paragraph/" + bob.paragraph(1, note, "%sample echo second");
    List<String> all = List.of();
    bob.put(
        1,
        path + "/permissions",
        Map.of("owners", List.of("bob"), "writers", all, "runners", all, "readers", all));
    bob.post(1, "/notebook/cron/" + note, Map.of("cron", CRON));
    browser.logIn(ann.url(2), "bob", "autumn");
    open("/#" + path, "second");
    try {
      eve.put(3, second, Map.of("text", "%sample echo of-eve", "title", "Sales"));
      ann.awaitText(
          "the notice", browser::text, STOPPED, "eve has changed paragraph 2 (\"Sales\")");
      open("/#" + path, STOPPED);
      browser.picture("stopped-schedule");

      ann.awaitText("the question", () -> browser.run(RUN_ALL), "true");
      awaitOnly("FINISHED", STOPPED);

      bob.post(1, "/notebook/cron/" + note, Map.of("cron", "0/3 * * * * ?"));
      eve.put(3, second, Map.of("text", "%sample echo again"));
      ann.awaitText("the notice", browser::text, STOPPED);
      browser.run("location.hash = '#/'; return ''");
      awaitOnly("Welcome", STOPPED);
      open("/api/cluster/console/#runs", "nightly");
      ann.awaitText(
          "the remedy", () -> browser.run(WHOLE_REASON), "paragraph 2", "can also do that");
      browser.picture("stopped-run");
    } finally {
      bob.delete(1, "/notebook/cron/" + note);
    }
  }

  @Test
  public void thePagesNameALockOutOnlyToItsUser() throws Exception {
    String note = SHARED.as("eve", "winter").note(1, "of eve", "%sample echo mine");
    browser.logIn(ann.url(2), "eve", "winter");
    open("/#/notebook/" + note, "mine");
    try {
      ann.post(1, "/cluster/lockouts", Map.of("user", "eve"));
      ann.awaitText("the notice", browser::text, LOCKED_OUT);
      browser.run("document.querySelector('.monaco-editor textarea').focus(); return ''");
      browser.type("x");
      browser.run("document.activeElement.blur(); return ''");
      awaitOnly("This text was not saved. " + LOCKED_OUT, "login has ended");
      browser.picture("locked-out-note");

      open("/#/login", "Login");
      ann.awaitText("the form", () -> browser.run(LOG_IN, "eve", "winter"), "true");
      awaitOnly(LOCKED_OUT, WRONG_PASSWORD);
      String hidden = "return document.body.textContent";
      ann.awaitText("Zeppelin's message", () -> browser.run(hidden), WRONG_PASSWORD);
      assertFalse(browser.text().contains(WRONG_PASSWORD));
      browser.picture("locked-out-login");
      browser.run(LOG_IN, "eve", "wrong");
      awaitOnly(WRONG_PASSWORD, LOCKED_OUT);
      browser.picture("wrong-password");
    } finally {
      ann.call(1, "DELETE", "/cluster/lockouts/eve", null);
    }
    browser.run(LOG_IN, "eve", "winter");
    awaitOnly("Login Success", LOCKED_OUT);
    assertHas(ann.log(1), "User locked out user=eve");
    for (int server : List.of(1, 2, 3)) {
      assertFalse(ann.log(server).contains("has no account"));
    }
  }
}
