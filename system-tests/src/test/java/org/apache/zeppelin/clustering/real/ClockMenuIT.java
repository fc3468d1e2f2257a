// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.util.Optional;
import org.junit.ClassRule;
import org.junit.Test;

/** A user sets a schedule in Zeppelin's new web interface, in Chromium. */
public class ClockMenuIT {

  @ClassRule public static final UserServers SHARED = SchedulesIT.SHARED;

  private static final String CRON = "0 0 2 1 1 ? 2098";
  private static final String OPEN_MENU =
      "const button = document.querySelector('[nztooltiptitle=\"Run scheduler\"]');"
          + " button?.click(); return String(Boolean(button))";
  private static final String FOCUS_FIELD =
      "const field = document.querySelector('.scheduler [nz-input]');"
          + " field?.focus(); return String(document.activeElement === field)";

  @Test
  public void aTypedExpressionIsSavedWhenTheUserLeavesItsField() throws Exception {
    Optional<String> driver = LocalProgram.find("chromedriver");
    assumeTrue("needs chromedriver", driver.isPresent());
    RealCluster ann = SHARED.as("ann", "spring");
    String note = ann.note(1, "typed schedule", "%sample echo due");
    try (Chromium browser = Chromium.start(driver.get(), ann)) {
      browser.logIn(ann.url(2), "ann", "spring");
      browser.open("about:blank");
      browser.open(ann.url(2) + "/#/notebook/" + note);
      ann.awaitText("the note", browser::text, "echo");
      ann.awaitText("the clock", () -> browser.run(OPEN_MENU), "true");
      ann.awaitText("the field", () -> browser.run(FOCUS_FIELD), "true");

      browser.type(CRON);
      browser.run("document.activeElement.blur(); return ''");

      ann.awaitText("the schedule", () -> ann.raw(3, "/cluster/runs/" + note), CRON);
      ann.awaitText("its user", () -> ann.raw(3, "/notebook/" + note), "cronExecutingUser");
    }
  }
}
