// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Users who read. Each has a browser that shows one of many notes, and opens another one from time
 * to time.
 */
final class ReadClients {

  private static final String OPENED = "a browser shows the note that its user has opened";
  private static final String SHOWN = "notes opened by readers";
  private static final String LISTED = "at the end, all servers list all notes";
  private static final Pattern NOTE = Pattern.compile("\\{\\s*\"op\":\\s*\"NOTE\"");
  private static final int OPEN_SECONDS = 20;
  private static final long PAUSE_MILLIS = 5_000;

  /** Average number of pauses before a user opens another note. */
  private static final int STAY = 12;

  private final int browsers;
  private final ExistingNotes notes;
  private final Findings findings;
  private final HttpClient http = HttpClient.newHttpClient();

  /**
   * @param browsers number of users; 0 for none
   */
  ReadClients(int browsers, ExistingNotes notes, Findings findings) {
    this.browsers = browsers;
    this.notes = notes;
    this.findings = findings;
  }

  void start(Work work, Api api, long seed) {
    for (int each = 1; each <= browsers; each++) {
      Reader reader = new Reader(api, new Random(seed * 89 + each));
      work.repeat("reads-" + each, PAUSE_MILLIS, reader::step);
    }
  }

  /**
   * Checks what the browsers have shown, and the list of each server. To be called after the
   * faults, when all servers are online.
   */
  void check(Api api) throws InterruptedException {
    if (browsers > 0 && findings.figure(SHOWN) == 0) {
      findings.violation(OPENED, "no browser has shown any note");
    }
    for (int server : api.servers().all()) {
      Set<String> missing = new HashSet<>();
      for (int note = 0; note < notes.count(); note++) {
        missing.add(ExistingNotes.id(note));
      }
      List<JsonObject> listed = api.list(server, "/notebook");
      if (listed != null) {
        listed.forEach(each -> missing.remove(each.get("id").getAsString()));
      }
      if (!missing.isEmpty()) {
        findings.violation(LISTED, "server " + server + " does not list " + missing);
      }
    }
  }

  private final class Reader {
    private final Api api;
    private final Random random;
    private Browser browser;

    Reader(Api api, Random random) {
      this.api = api;
      this.random = random;
    }

    void step() throws IOException, InterruptedException {
      if (browser != null && !browser.broken() && random.nextInt(STAY) > 0) {
        browser.say("PING", new JsonObject());
        return;
      }
      if (browser != null) {
        browser.close();
      }
      int note = random.nextInt(notes.count());
      CountDownLatch shown = new CountDownLatch(1);
      browser =
          Browser.listen(
              http, api, 1 + random.nextInt(api.servers().count()), m -> hear(m, note, shown));
      browser.say("LIST_NOTES", new JsonObject());
      browser.say("GET_NOTE", Map.of("id", ExistingNotes.id(note)));
      findings.count(
          shown.await(OPEN_SECONDS, TimeUnit.SECONDS)
              ? SHOWN
              : "notes that did not open for readers");
    }

    private void hear(String message, int note, CountDownLatch shown) {
      if (!NOTE.matcher(message).lookingAt()) {
        return;
      }
      if (!message.contains(ExistingNotes.text(note))) {
        findings.violation(
            OPENED, "note " + ExistingNotes.id(note) + " was opened, and shown was " + message);
      }
      shown.countDown();
    }
  }
}
