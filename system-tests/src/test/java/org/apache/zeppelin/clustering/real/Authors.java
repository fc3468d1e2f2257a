// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sixty users who each edit and run a note of their own, with pauses of 1 to 5 s. */
final class Authors implements AutoCloseable {

  private static final int PARAGRAPHS = 10;
  private static final int RUN_EVERY = 4;
  private static final int TIMEOUT_SECONDS = 10;
  private static final String PARAGRAPH = "\"op\":\"PARAGRAPH\"";

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Author> all = new ArrayList<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private volatile double speed = 1;
  private Actions actions = new Actions();

  /** Each user logs in, and creates and opens a note. Then all users begin. */
  void start(RealCluster cluster, int servers) throws IOException, InterruptedException {
    Random random = new Random(1);
    for (int i = 0; i < BenchServers.PEOPLE; i++) {
      RealCluster user = BenchServers.user(cluster, servers, i);
      int creator = 1 + random.nextInt(servers);
      String note = user.note(creator, "team/author-" + i);
      List<String> paragraphs = new ArrayList<>();
      while (paragraphs.size() < PARAGRAPHS) {
        paragraphs.add(user.paragraph(creator, note, ShortText.CODE.text("nothing")));
      }
      int server = 1 + random.nextInt(servers);
      JsonObject ticket = user.get(server, "/security/ticket").getAsJsonObject();
      Watcher page = new Watcher(http, cluster, server, ticket);
      all.add(new Author(page, note, paragraphs, new Random(random.nextLong())));
      page.failOnErrors();
      if (servers > 1) {
        page.useScript();
      }
      page.open(note);
    }
    all.forEach(author -> new Thread(author::work, "author-" + author.note).start());
  }

  /** Divides the next pauses by this number. */
  void speed(double times) {
    speed = times;
  }

  /** Returns the actions that have ended since the last call. */
  synchronized Actions take() {
    Actions taken = actions;
    actions = new Actions();
    return taken;
  }

  private synchronized void completed(boolean run, long nanos) {
    (run ? actions.runs : actions.edits).add(nanos);
  }

  private synchronized void failed(boolean run, Exception failure) {
    int count = failure instanceof TimeoutException ? ++actions.timedOut : ++actions.failed;
    if (count == 1 && end.getCount() > 0) {
      System.err.println((run ? "A run" : "An edit") + " failed: " + failure);
    }
  }

  @Override
  public void close() {
    end.countDown();
    all.forEach(author -> author.page.close());
  }

  /** The nanoseconds of completed actions, and the numbers of the others. */
  static final class Actions {
    final List<Long> edits = new ArrayList<>();
    final List<Long> runs = new ArrayList<>();
    int failed;
    int timedOut;
  }

  private final class Author {
    final Watcher page;
    final String note;
    final List<String> paragraphs;
    final Random random;

    Author(Watcher page, String note, List<String> paragraphs, Random random) {
      this.page = page;
      this.note = note;
      this.paragraphs = paragraphs;
      this.random = random;
    }

    void work() {
      int number = random.nextInt(RUN_EVERY);
      try {
        while (!end.await(
            Math.round((1_000 + random.nextInt(4_000)) / speed), TimeUnit.MILLISECONDS)) {
          number++;
          act(number % RUN_EVERY == 0, "mark" + number + "x");
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    void act(boolean run, String mark) throws InterruptedException {
      // A run of the last paragraph would add another one.
      String paragraph = paragraphs.get(random.nextInt(PARAGRAPHS - 1));
      CompletableFuture<Long> shown =
          run
              ? page.next(PARAGRAPH, "\"FINISHED\"", ShortText.CODE.shown(mark))
              : page.next(PARAGRAPH, mark);
      long begin = System.nanoTime();
      try {
        if (run) {
          page.run(note, paragraph, ShortText.CODE.text(mark));
        } else {
          page.edit(note, paragraph, ShortText.CODE.text(mark));
        }
        long nanos = shown.get(TIMEOUT_SECONDS, TimeUnit.SECONDS) - begin;
        page.saved().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        completed(run, nanos);
      } catch (ExecutionException | TimeoutException | CompletionException e) {
        shown.cancel(false);
        failed(run, e);
        reopen(run);
      }
    }

    /** After a failure, the owner may have another text, or refuse the round. */
    void reopen(boolean run) throws InterruptedException {
      try {
        page.open(note);
      } catch (IOException | CompletionException e) {
        failed(run, e);
      }
    }
  }
}
