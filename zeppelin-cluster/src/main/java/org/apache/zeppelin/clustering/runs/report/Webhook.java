// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts runs as JSON to the URL of an administrator, on a thread of its own. Thread safe.
 *
 * <p>The queue is in memory. A run can arrive twice if an answer is lost. The messages of the HTTP
 * client's exceptions can quote the URL, so they are not logged.
 */
public final class Webhook implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Webhook.class);
  private static final int LAST_PORT = 65_535;
  private static final Gson GSON = new Gson();

  private final Config settings;

  /** Can hold a secret: it belongs in no log line and no message. */
  private final URI url;

  private final Function<String, Optional<String>> paths;
  private final HttpClient http;
  private final Semaphore room;
  private final ScheduledExecutorService sender = DaemonThreads.scheduler("cluster-webhook");
  private final AtomicLong failures = new AtomicLong();

  /**
   * @param url from {@link #readUrl}
   * @param paths returns the path of a note
   */
  public Webhook(Config settings, URI url, Function<String, Optional<String>> paths) {
    this.settings = settings;
    this.url = url;
    this.paths = paths;
    this.room = new Semaphore(settings.get(Settings.RUNS_WEBHOOK_QUEUE_MAX));
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofMillis(settings.get(Settings.RUNS_WEBHOOK_TIMEOUT_MS)))
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
  }

  /**
   * Reads the URL, which is in a file because Zeppelin shows its settings to users.
   *
   * @throws InvalidSettingException if the file is unusable; the message does not have the URL
   */
  public static URI readUrl(Path file) {
    Setting<?> setting = Settings.RUNS_WEBHOOK_URL_FILE;
    InvalidSettingException noUrl =
        new InvalidSettingException(
            setting,
            file.toString(),
            "the file has no valid URL",
            "write one line such as https://host/path");
    try {
      URI url = new URI(SavedText.read(file).strip());
      if (url.getHost() == null
          || url.getPort() > LAST_PORT
          || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
        throw noUrl;
      }
      return url;
    } catch (IOException e) {
      throw new InvalidSettingException(
          setting,
          file.toString(),
          "the file cannot be read",
          "create it, and let Zeppelin's user read it");
    } catch (URISyntaxException e) {
      throw noUrl;
    }
  }

  /** Returns whether the webhook reports this run. */
  public static boolean selects(Config settings, Run run) {
    Set<String> triggers = settings.get(Settings.RUNS_WEBHOOK_TRIGGERS);
    // Such a run is overdue only if it holds up a schedule.
    boolean blocks = run.outcome() == Run.Outcome.OVERDUE && !run.isUnattended();
    return settings.get(Settings.RUNS_WEBHOOK_OUTCOMES).contains(RunJson.word(run.outcome()))
        && (triggers.contains(RunJson.word(run.trigger()))
            || (blocks && triggers.contains(RunJson.word(Run.Trigger.SCHEDULE))));
  }

  /** Queues a run if the settings select it. Neither blocks nor throws. */
  public void report(Run run) {
    if (!selects(settings, run)) {
      return;
    }
    if (room.tryAcquire()) {
      // Receivers can rely on "end" in every post. For a late run, it is the time of the report.
      long end = run.outcome().isEnd() ? run.endMillis() : System.currentTimeMillis();
      schedule(run.toBuilder().endMillis(end).build(), 1, 0);
    } else {
      lost(run, "the queue is full (zeppelin.cluster.runs.webhook.queue.max)");
    }
  }

  /** The number of runs that were given up without a delivery. */
  public long failures() {
    return failures.get();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // An attempt handles its own failure.
  private void schedule(Run run, int attempt, long pauseMillis) {
    try {
      sender.schedule(() -> attempt(run, attempt), pauseMillis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      giveUp(run, "this server stops");
    }
  }

  private void attempt(Run run, int attempt) {
    String problem;
    boolean passing = true;
    try {
      int status = post(run);
      if (status / 100 == 2) {
        room.release();
        return;
      }
      problem = "the receiver answers with status " + status;
      passing = status >= 500 || status == 408 || status == 429;
    } catch (IOException | RuntimeException e) {
      problem = reason(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    if (passing && attempt < settings.get(Settings.RUNS_WEBHOOK_ATTEMPTS_MAX)) {
      schedule(
          run,
          attempt + 1,
          (long) Math.scalb((double) settings.get(Settings.RUNS_WEBHOOK_RETRY_MS), attempt - 1));
    } else {
      giveUp(run, problem + " in attempt " + attempt);
    }
  }

  private int post(Run run) throws IOException, InterruptedException {
    JsonObject json = RunJson.of(run, true);
    if (!run.outcome().isEnd()) {
      // Receivers drop a repeated id, but must get the end of this run too.
      json.addProperty("id", run.id() + "-" + RunJson.word(run.outcome()));
    }
    json.addProperty("cluster", settings.get(Settings.NAME));
    Optional<String> path = paths.apply(run.noteId());
    path.ifPresent(known -> json.addProperty("path", known));
    json.addProperty("text", text(run, path.orElse(run.noteId())));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .timeout(Duration.ofMillis(settings.get(Settings.RUNS_WEBHOOK_TIMEOUT_MS)))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(GSON.toJson(json)));
    if (url.getUserInfo() != null) {
      byte[] login = url.getUserInfo().getBytes(StandardCharsets.UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    // The timeout ends with the headers, so the body is not read: it could be endless.
    HttpResponse<InputStream> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    response.body().close();
    return response.statusCode();
  }

  /** The line that a chat shows. */
  private String text(Run run, String note) {
    return "Run "
        + RunJson.word(run.outcome())
        + ": note "
        + literal(note)
        + " in cluster "
        + literal(settings.get(Settings.NAME))
        + (run.error().isEmpty() ? "" : ": " + literal(run.error()));
  }

  /** A code span disables Markdown. Slack's mentions and links also need its three escapes. */
  private static String literal(String text) {
    String line = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ").replace('`', '\'').strip();
    return "`" + line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "`";
  }

  private static String reason(Exception e) {
    if (e instanceof HttpTimeoutException) {
      return "the receiver does not answer in time (zeppelin.cluster.runs.webhook.timeout.ms)";
    }
    if (e instanceof ConnectException) {
      return "the receiver refuses the connection or has an unknown name";
    }
    return e instanceof SSLException
        ? "the TLS handshake fails, or Java does not trust the certificate"
        : "the receiver closes the connection or sends no valid answer";
  }

  private void giveUp(Run run, String reason) {
    room.release();
    lost(run, reason);
  }

  private void lost(Run run, String reason) {
    LOGGER.warn("Webhook not delivered {} reason={}", run, reason);
    failures.incrementAndGet();
  }

  /** Sends what is due for up to 5 s, and repeats nothing. */
  @Override
  public void close() {
    sender.shutdown();
    DaemonThreads.await(sender);
    sender.shutdownNow();
    int left = settings.get(Settings.RUNS_WEBHOOK_QUEUE_MAX) - room.availablePermits();
    if (left > 0) {
      LOGGER.warn("Webhook not delivered runs={} reason=this server stops", left);
    }
  }
}
