// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.figures.Report;

/**
 * Measures how hundreds of connected pages open one note at the same moment, as after the failover
 * of a dashboard, while somebody edits another note of the same owner.
 */
public final class CrowdBench extends Bench {

  private static final int PAGES = 500;
  private static final int USERS = 20;
  private static final int OWNER = 1;
  private static final int WARM_UP_EDITS = 20;
  private static final long EDIT_PAUSE_MILLIS = 100;
  private static final List<String> OPTIONS = List.of("--fresh");

  private final HttpClient http = HttpClient.newHttpClient();
  private int edits;

  /** The milliseconds until the last page had the note, and those of the slowest edit meanwhile. */
  private static final class Waits {
    double opening;
    double edit;
  }

  public CrowdBench(Path dir, int rounds, Report report) {
    super(dir, rounds, report);
  }

  /** Measures a plain Zeppelin, a cluster of one server and one of three, one after the other. */
  public void run() throws Exception {
    List<Waits> plain = measure(1, true);
    for (int servers : List.of(1, SERVERS)) {
      List<Waits> cluster = measure(servers, false);
      String opening = "cluster of " + servers + ": " + PAGES + " pages open one note";
      String edit = "cluster of " + servers + ": slowest edit of another note meanwhile";
      for (int round = 0; round < rounds; round++) {
        report.add(opening, "ms", cluster.get(round).opening, PLAIN, plain.get(round).opening);
        report.add(edit, "ms", cluster.get(round).edit, PLAIN, plain.get(round).edit);
      }
      report.atMostTimes(opening, 0.5);
      report.atMost(edit, 1_000);
    }
  }

  private List<Waits> measure(int servers, boolean plain) throws Exception {
    Path home = dir.resolve(plain ? "plain" : "cluster/" + servers);
    try (RealCluster zeppelin = BenchServers.up(home, servers, plain, "", OPTIONS)) {
      List<JsonObject> tickets = new ArrayList<>();
      for (int user = 0; user < USERS; user++) {
        RealCluster login = BenchServers.user(zeppelin, servers, user);
        for (int server = 1; server <= servers; server++) {
          tickets.add(login.get(server, "/security/ticket").getAsJsonObject());
        }
      }
      Site site = new Site(BenchServers.administrator(zeppelin, servers), tickets, plain);
      List<Waits> all = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        Waits waits = site.crowd(round + 1 < rounds);
        all.add(waits);
        System.err.printf("%s: %.0f ms, an edit %.0f ms%n", home, waits.opening, waits.edit);
      }
      return all;
    }
  }

  private final class Site {
    private final RealCluster admin;
    private final List<JsonObject> tickets;
    private final boolean plain;

    /**
     * @param tickets those of the first user for each server, then those of the next one
     */
    Site(RealCluster admin, List<JsonObject> tickets, boolean plain) {
      this.admin = admin;
      this.tickets = tickets;
      this.plain = plain;
    }

    /**
     * @param again true if a round follows, which the departure of the pages must not disturb
     */
    Waits crowd(boolean again) throws Exception {
      String dashboard = publicNote();
      String other = publicNote();
      String paragraph = admin.paragraphIds(OWNER, other).get(0);
      List<Watcher> pages = new ArrayList<>();
      try (Watcher editor = connect(0);
          Watcher first = connect(0)) {
        first.open(dashboard);
        editor.acceptDelays();
        editor.open(other);
        for (int i = 0; i < WARM_UP_EDITS; i++) {
          edit(editor, other, paragraph);
        }
        while (pages.size() < PAGES) {
          pages.add(connect(pages.size()));
        }
        long begin = System.nanoTime();
        CompletableFuture<Long> last =
            pages.stream()
                .map(page -> page.opening(dashboard))
                .reduce((a, b) -> a.thenCombine(b, Math::max))
                .orElseThrow()
                .orTimeout(5, TimeUnit.MINUTES);
        Waits waits = new Waits();
        do {
          waits.edit = Math.max(waits.edit, edit(editor, other, paragraph));
          TimeUnit.MILLISECONDS.sleep(EDIT_PAUSE_MILLIS);
        } while (!last.isDone());
        waits.opening = ServedNote.millis(Watcher.at(last) - begin);

        CompletableFuture<Long> alone = first.next("COLLABORATIVE_MODE_STATUS", "\"status\":false");
        pages.forEach(Watcher::close);
        if (again) {
          // A plain Zeppelin needs minutes.
          alone.get(10, TimeUnit.MINUTES);
        }
        return waits;
      } finally {
        pages.forEach(Watcher::close);
      }
    }

    private String publicNote() throws IOException, InterruptedException {
      String id = admin.note(OWNER, "crowd-" + System.nanoTime(), "%md a small note");
      admin.permit(OWNER, id, List.of());
      return id;
    }

    private Watcher connect(int page) throws IOException, InterruptedException {
      int server = 1 + page % (tickets.size() / USERS);
      Watcher watcher = new Watcher(http, admin, server, tickets.get(page % tickets.size()));
      watcher.failOnErrors();
      if (!plain) {
        watcher.useScript();
      }
      return watcher;
    }

    private double edit(Watcher editor, String noteId, String paragraph)
        throws IOException, InterruptedException {
      String mark = "mark-" + ++edits;
      CompletableFuture<Long> shown = editor.next("\"op\":\"PARAGRAPH\"", mark);
      long begin = System.nanoTime();
      editor.edit(noteId, paragraph, mark);
      Watcher.at(shown);
      Watcher.at(editor.saved());
      return ServedNote.millis(System.nanoTime() - begin);
    }
  }
}
