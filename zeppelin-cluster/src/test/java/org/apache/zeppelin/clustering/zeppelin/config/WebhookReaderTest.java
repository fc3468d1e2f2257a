// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.TestConfig;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.report.RunJson;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Reads the settings of the webhook. Nothing is sent. */
public class WebhookReaderTest {

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  private final Map<String, String> settings = new HashMap<>();

  private void set(String name, String value) {
    settings.put("zeppelin.cluster.runs.webhook." + name, value);
  }

  private void write(String url) throws IOException {
    Files.writeString(home.getRoot().toPath().resolve("hook"), url);
    set("url.file", "hook");
  }

  private Config config() {
    return TestConfig.read(settings, home.getRoot().toPath());
  }

  private Optional<URI> read() {
    return config().get(Settings.RUNS_WEBHOOK_URL_FILE).map(Webhook::readUrl);
  }

  private void assertRefused(String reason) {
    String message = assertThrows(InvalidSettingException.class, this::read).getMessage();
    assertTrue(message, message.contains(reason));
    assertFalse(message, message.contains("s3cret"));
  }

  private boolean selects(Run.Trigger trigger, Run.Outcome outcome) {
    return Webhook.selects(
        config(), Run.builder("r", "A").trigger(trigger).outcome(outcome).build());
  }

  @Test
  public void thereIsNoWebhookByDefault() {
    assertEquals(Optional.empty(), read());
  }

  @Test
  public void failuresOfUnattendedRunsAreSelectedByDefault() throws IOException {
    write("https://localhost/s3cret\n");
    assertTrue(selects(Run.Trigger.SCHEDULE, Run.Outcome.FAILED));
    assertTrue(selects(Run.Trigger.SCHEDULE, Run.Outcome.MISSED));
    assertTrue(selects(Run.Trigger.SCHEDULE, Run.Outcome.WAITING));
    assertTrue(selects(Run.Trigger.SCHEDULE, Run.Outcome.OVERDUE));
    assertTrue("holds up a schedule", selects(Run.Trigger.BROWSER, Run.Outcome.OVERDUE));
    assertFalse(selects(Run.Trigger.SCHEDULE, Run.Outcome.SUCCEEDED));
    assertFalse(selects(Run.Trigger.BROWSER, Run.Outcome.FAILED));
    set("outcomes", "succeeded, skipped");
    set("triggers", "browser");
    assertTrue(selects(Run.Trigger.BROWSER, Run.Outcome.SKIPPED));
    assertFalse(selects(Run.Trigger.BROWSER, Run.Outcome.FAILED));
  }

  @Test
  public void mistakesAreNamedWithoutTheSecret() throws IOException {
    for (String url :
        List.of(
            "",
            "s3cret",
            "file:///s3cret",
            "ftp://localhost/s3cret",
            "http://localhost:99999/s3cret",
            "http://localhost/s3cret\nhttp://localhost/b")) {
      write(url);
      assertRefused("no valid URL");
    }
    set("url.file", "https://localhost/s3cret");
    assertRefused("write the URL into a file");
    set("url.file", "absent");
    assertRefused("cannot be read");
    for (String outcomes : List.of("failed,lost", "running", ",")) {
      set("outcomes", outcomes);
      assertRefused(words(EnumSet.complementOf(EnumSet.of(Run.Outcome.RUNNING))));
    }
  }

  @Test
  public void everyTriggerCanBeSelected() {
    set("triggers", "none");
    assertRefused(words(EnumSet.allOf(Run.Trigger.class)));
  }

  private static String words(Set<? extends Enum<?>> all) {
    return all.stream().map(RunJson::word).sorted().collect(Collectors.joining(","));
  }
}
