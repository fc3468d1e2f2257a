// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.apache.log4j.Appender;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.spi.LoggingEvent;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.records.Flag;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.metadata.records.RunState;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.runs.ErrorLine;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Sends runs to a receiver on the loopback address. */
public class WebhookTest {

  private static final int SILENT = -1;
  private static final int BROKEN = -2;
  private static final int ENDLESS = -3;
  private static final int ATTEMPTS = 3;
  private static final int QUEUE = 2;
  private static final long LONG_MILLIS = 60_000;
  private static final String TEXT = "</script> \"a\\b\" \u001b[31m \u00e4\u4e2d";

  private final FakeRuns runs = new FakeRuns();
  private final Queue<Integer> answers = new ConcurrentLinkedQueue<>();
  private final BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> heads = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
  private final Logger logger = Logger.getLogger(Outbox.class);
  private HttpServer receiver;
  private InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private Config settings;
  private int queue = QUEUE;

  /** Decides about a request for which no answer is queued. */
  private volatile IntSupplier usualAnswer = () -> 204;

  /** The server that ends the runs, and its threads. */
  private Outbox webhook;

  private ManualReconciler work;

  @Before
  public void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::receive);
    receiver.start();
    logger.setLevel(Level.ALL);
    Appender appender = mock(Appender.class);
    doAnswer(call -> log.add(line(call.getArgument(0)))).when(appender).doAppend(any());
    logger.addAppender(appender);
  }

  @After
  public void stop() {
    receiver.stop(0);
    logger.removeAllAppenders();
    logger.setLevel(null);
    assertFalse(log.toString(), log.toString().contains("s3cret"));
  }

  private void receive(HttpExchange exchange) throws IOException {
    int status = Optional.ofNullable(answers.poll()).orElseGet(usualAnswer::getAsInt);
    heads.add(
        String.join(
            " ",
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            exchange.getRequestHeaders().getFirst("Content-Type"),
            exchange.getRequestHeaders().getFirst("Authorization")));
    bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    if (status == ENDLESS) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().flush();
    } else if (status != SILENT) {
      if (status != BROKEN) {
        exchange.getResponseHeaders().add("Retry-After", "30");
        exchange.getResponseHeaders().add("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, -1);
      }
      exchange.close();
    }
  }

  private void open(long timeoutMillis, Integer... statuses) {
    answers.addAll(List.of(statuses));
    settings =
        Config.DEFAULTS
            .with(Settings.NAME, "east")
            .with(Settings.RUNS_WEBHOOK_OUTCOMES, Set.of("failed", "overdue"))
            .with(Settings.RUNS_WEBHOOK_TRIGGERS, Set.of("schedule"))
            .with(Settings.RUNS_WEBHOOK_TIMEOUT_MS, Math.toIntExact(timeoutMillis))
            .with(Settings.RUNS_WEBHOOK_ATTEMPTS_MAX, ATTEMPTS)
            .with(Settings.RUNS_WEBHOOK_QUEUE_MAX, queue);
    metadata.addNote("A", "/" + TEXT);
    permit(List.of());
    work = new ManualReconciler();
    webhook = server(InMemoryMetadata.SESSION, work);
    runs.addListener(
        run -> {
          metadata.apply(webhook.commands(run).toArray(new Command[0]));
          webhook.ended(run);
        });
  }

  private void permit(List<String> users) {
    metadata.apply(
        EntryCommands.found("A", 0, "/A"),
        Schema.PERMISSIONS.put("A", new PermissionEntry(List.of("ann"), users, users, users)));
  }

  private Outbox server(String session, ManualReconciler threads) {
    Servers servers = mock(Servers.class);
    when(servers.reconciler()).thenReturn(threads.reconciler);
    when(servers.operations()).thenReturn(threads.health);
    when(servers.session()).then(call -> metadata.local().session(session).map(Session::getId));
    URI url =
        URI.create(
            "http://ann:s3cret@127.0.0.1:" + receiver.getAddress().getPort() + "/s3cret?t=s3cret");
    Outbox outbox =
        new Outbox(metadata, servers, settings, new Webhook(settings, url, "http://host1:8080"));
    outbox.start();
    return outbox;
  }

  /** Starts a further server, and returns its threads. */
  private ManualReconciler join(String name) {
    metadata.apply(Commands.open(name, name));
    ManualReconciler threads = new ManualReconciler();
    server(name, threads);
    return threads;
  }

  private void assertNothingIsLeft() {
    work.pass(LONG_MILLIS);
    assertEquals(List.of(), List.copyOf(bodies));
    assertEquals(List.of(), metadata.local().rows(Schema.WEBHOOK_MESSAGES));
  }

  private String next(BlockingQueue<String> queue) throws InterruptedException {
    work.pass(LONG_MILLIS);
    String item = queue.poll(20, TimeUnit.SECONDS);
    assertNotNull("nothing has arrived", item);
    return item;
  }

  private JsonObject received() throws InterruptedException {
    return new Gson().fromJson(next(bodies), JsonObject.class);
  }

  private void assertGivenUp(String reason) throws InterruptedException {
    String line = next(log);
    assertTrue(line, line.contains(reason));
    assertFalse(line, line.contains("s3cret"));
  }

  @Test
  public void aSelectedRunArrivesWithTheTextOfItsUser() throws Exception {
    open(LONG_MILLIS);
    runs.end("A", Run.Outcome.SUCCEEDED);
    runs.end(runs.next("A").outcome(Run.Outcome.FAILED).trigger(Run.Trigger.BROWSER));
    runs.end(runs.next("A").outcome(Run.Outcome.FAILED).error(TEXT).failedParagraph("p2"));
    JsonObject run = received();
    assertEquals("r3", run.get("id").getAsString());
    assertEquals("failed", run.get("outcome").getAsString());
    assertEquals("east", run.get("cluster").getAsString());
    assertEquals("http://host1:8080/#/notebook/A", run.get("link").getAsString());
    assertEquals("p2", run.get("failedParagraph").getAsString());
    assertEquals(TEXT, run.get("error").getAsString());
    assertEquals("/" + TEXT, run.get("path").getAsString());
    assertEquals("POST /s3cret?t=s3cret application/json Basic YW5uOnMzY3JldA==", next(heads));
  }

  @Test
  public void theLineForAChatHasNoMarkupOfUsers() throws Exception {
    open(LONG_MILLIS);
    runs.end(runs.next("A").outcome(Run.Outcome.FAILED).error("` <!channel>\n*a* &lt;"));
    assertEquals(
        "Run failed: note `/&lt;/script&gt; \"a\\b\"  [31m \u00e4\u4e2d` in cluster `east`:"
            + " `' &lt;!channel&gt; *a* &amp;lt;`",
        received().get("text").getAsString());
  }

  @Test
  public void aPrivateNoteGetsALinkInPlaceOfItsTexts() throws Exception {
    open(LONG_MILLIS);
    permit(List.of("ann"));
    settings = settings.with(Settings.RUNS_WEBHOOK_LINK_URL, "https://example.com/z/");
    webhook = server(InMemoryMetadata.SESSION, work);
    runs.end(
        runs.next("A")
            .outcome(Run.Outcome.FAILED)
            .error("salary")
            .warning("salary")
            .parameterWarning("salary"));
    JsonObject run = received();
    assertFalse(run.toString(), run.toString().contains("salary"));
    assertEquals("/" + TEXT, run.get("path").getAsString());
    assertEquals("https://example.com/z/#/notebook/A", run.get("link").getAsString());
    assertTrue(run.get("text").getAsString().endsWith("` https://example.com/z/#/notebook/A"));
  }

  @Test
  public void whatAShellHasPrintedStaysInItsNote() throws Exception {
    open(LONG_MILLIS);
    for (String printed : List.of("+ login salary", "salary ".repeat(100))) {
      RunState state = new RunState(runs.next("A").build());
      state.failed("p", ErrorLine.of(List.of("loading\n" + printed + "\n", "ExitValue: 7")));
      runs.end(state.run.toBuilder().outcome(Run.Outcome.FAILED));
      JsonObject run = received();
      assertFalse(run.toString(), run.toString().contains("salary"));
      assertEquals("ExitValue: 7", run.get("error").getAsString());
      assertTrue(run.get("text").getAsString().endsWith("` http://host1:8080/#/notebook/A"));
    }
  }

  @Test
  public void passingErrorsAreRepeatedUntilOneAttemptSucceeds() throws Exception {
    open(LONG_MILLIS, BROKEN, 408);
    runs.end("A", Run.Outcome.FAILED);
    JsonObject first = received();
    assertEquals(first, received());
    assertEquals(first, received());
    assertNothingIsLeft();
    assertEquals(0, webhook.failures());
    assertEquals(List.of(), List.copyOf(log));
  }

  @Test
  public void allMessagesReachAReceiverWithARateLimit() {
    queue = 200;
    open(LONG_MILLIS);
    AtomicLong next = new AtomicLong();
    AtomicInteger accepted = new AtomicInteger();
    usualAnswer =
        () -> {
          if (work.millis() < next.get()) {
            return 429;
          }
          if (accepted.incrementAndGet() % 4 == 0) {
            next.set(work.millis() + 30_000);
          }
          return 204;
        };
    for (int run = 1; run < queue; run++) {
      runs.end("A", Run.Outcome.FAILED);
    }
    webhook.late(runs.next("A").outcome(Run.Outcome.OVERDUE).build());
    work.pass(50 * 30_000);

    assertEquals(queue, accepted.get());
    assertEquals("one refusal for each pause", queue + 49, bodies.size());
    assertEquals(0, webhook.failures());
    assertEquals(List.of(), work.health.failing());
  }

  @Test
  public void healthNamesAReceiverThatRefusesUntilItAcceptsAMessage() {
    open(LONG_MILLIS, 404);
    runs.end("A", Run.Outcome.FAILED);
    work.pass(TimeUnit.HOURS.toMillis(1));
    String failing = work.health.failing().toString();
    assertTrue(failing, failing.contains("webhook") && failing.contains("status 404"));
    assertFalse(failing, failing.contains("s3cret"));

    runs.end("A", Run.Outcome.FAILED);
    work.run();
    assertEquals(List.of(), work.health.failing());
  }

  @Test
  public void healthNamesAReceiverThatOnlyAsksForPauses() {
    open(LONG_MILLIS);
    usualAnswer = () -> 429;
    runs.end("A", Run.Outcome.FAILED);
    work.pass(LONG_MILLIS);
    assertEquals(List.of(), work.health.failing());
    work.pass(10 * LONG_MILLIS);
    assertTrue(work.health.failing().toString().contains("status 429"));
    assertEquals(0, webhook.failures());
  }

  @Test
  public void attemptsAreLimitedAndFreeTheirPlaceInTheQueue() throws Exception {
    open(LONG_MILLIS);
    for (int run = 1; run <= QUEUE + 1; run++) {
      answers.addAll(List.of(500, 408, 503));
      runs.end("A", Run.Outcome.FAILED);
      assertGivenUp("status 503 in attempt 3");
      assertEquals(run * ATTEMPTS, bodies.size());
    }
    assertEquals(QUEUE + 1, webhook.failures());
  }

  @Test
  public void redirectsAndRefusalsAreNeitherFollowedNorRepeated() throws Exception {
    open(LONG_MILLIS);
    for (int status : new int[] {302, 307, 404}) {
      answers.add(status);
      runs.end("A", Run.Outcome.FAILED);
      assertGivenUp("status " + status + " in attempt 1");
    }
    assertEquals(heads.toString(), 3, heads.size());
  }

  @Test
  public void aSilentReceiverIsGivenUp() throws Exception {
    open(100, SILENT, SILENT, SILENT);
    runs.end("A", Run.Outcome.FAILED);
    assertGivenUp("does not answer in time");
  }

  @Test
  public void anEndlessAnswerDelaysNoFurtherRun() throws Exception {
    open(LONG_MILLIS, ENDLESS);
    runs.end("A", Run.Outcome.FAILED, Run.Outcome.FAILED);
    assertEquals("r1", received().get("id").getAsString());
    assertEquals("r2", received().get("id").getAsString());
  }

  @Test
  public void runsEndWhileTheQueueIsFull() throws Exception {
    open(LONG_MILLIS);
    for (int run = 0; run < QUEUE + 5; run++) {
      runs.end("A", Run.Outcome.FAILED);
    }
    assertEquals(5, webhook.failures());
    assertGivenUp("the queue is full");
    assertEquals("r1", received().get("id").getAsString());
  }

  @Test
  public void thePausesBetweenAttemptsDouble() {
    open(LONG_MILLIS, 503, 503);
    runs.end("A", Run.Outcome.FAILED);
    long first = settings.get(Settings.RUNS_WEBHOOK_RETRY_MS);
    List<Integer> posts = new ArrayList<>();
    for (long pause : List.of(first - 1, 1L, 2 * first - 1, 1L)) {
      work.pass(pause);
      posts.add(bodies.size());
    }
    assertEquals(List.of(1, 2, 2, 3), posts);
  }

  @Test
  public void oneOtherServerSendsTheMessagesOfALostOne() throws Exception {
    open(LONG_MILLIS, 503);
    List<ManualReconciler> others = List.of(join("second"), join("third"));
    runs.end("A", Run.Outcome.FAILED, Run.Outcome.FAILED);
    others.forEach(threads -> threads.pass(LONG_MILLIS));
    assertEquals("the sender lives", 0, bodies.size());

    metadata.apply(Commands.expire(InMemoryMetadata.SESSION));
    work.pass(LONG_MILLIS);
    assertEquals("the sender has no session", 0, bodies.size());
    others.get(0).pass(1_000);
    others.get(1).pass(LONG_MILLIS);
    assertEquals("the second server waits for its next attempt", 2, bodies.size());
    others.get(0).pass(LONG_MILLIS);

    for (String id : List.of("r1", "r2", "r1")) {
      assertEquals(id, received().get("id").getAsString());
    }
    assertNothingIsLeft();
  }

  @Test
  public void aRunThatEndsAfterTheWebhookWasClosedIsSentAfterTheRestart() throws Exception {
    open(LONG_MILLIS);
    work.reconciler.close();
    runs.end("A", Run.Outcome.FAILED);
    metadata.apply(Commands.expire(InMemoryMetadata.SESSION));
    work = join("restarted");
    assertEquals("r1", received().get("id").getAsString());
    assertNothingIsLeft();
  }

  @Test
  public void aDeliveredMessageIsNotRepeatedWhileItsRowCannotBeDeleted() throws Exception {
    open(LONG_MILLIS);
    runs.end("A", Run.Outcome.FAILED);
    metadata.beforeNextCommit(
        commands -> {
          throw new MetadataException("no majority");
        });
    assertEquals("r1", received().get("id").getAsString());
    assertNothingIsLeft();
  }

  @Test
  public void aRehearsalKeepsNoMessageForLater() {
    open(LONG_MILLIS);
    metadata.apply(Schema.REHEARSAL.put(Flag.SET));
    runs.end("A", Run.Outcome.FAILED);
    webhook.late(runs.next("A").outcome(Run.Outcome.OVERDUE).build());
    metadata.apply(Schema.REHEARSAL.remove());
    assertNothingIsLeft();
  }

  @Test
  public void anOverdueRunAndItsEndArriveWithDifferentIds() throws Exception {
    open(LONG_MILLIS);
    Run.Builder run = runs.next("A");
    webhook.late(run.outcome(Run.Outcome.OVERDUE).build());
    JsonObject late = received();
    assertEquals("r1-overdue", late.get("id").getAsString());
    assertTrue("a late run has an end like all others", late.has("end"));
    runs.end(run.outcome(Run.Outcome.FAILED));
    JsonObject ended = received();
    assertEquals("r1", ended.get("id").getAsString());
    assertEquals("1970-01-01T00:00:01.500Z", ended.get("end").getAsString());
  }

  private static String line(LoggingEvent event) {
    return event.getRenderedMessage() + " " + event.getThrowableInformation();
  }
}
