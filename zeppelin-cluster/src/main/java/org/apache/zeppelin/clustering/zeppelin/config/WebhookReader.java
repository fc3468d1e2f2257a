// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.runs.Run.Outcome;
import org.apache.zeppelin.clustering.runs.Run.Trigger;
import org.apache.zeppelin.clustering.runs.report.RunJson;
import org.apache.zeppelin.clustering.runs.report.WebhookSettings;

/**
 * Reads the settings of the webhook for runs. Its URL is in a file, because Zeppelin shows its
 * settings to users.
 */
final class WebhookReader {

  private static final String PREFIX = "zeppelin.cluster.runs.webhook.";
  private static final String FILE = PREFIX + "url.file";
  private static final int LAST_PORT = 65_535;

  private WebhookReader() {}

  /**
   * @return empty if there is no webhook
   * @throws InvalidSettingException if a setting is invalid; the message does not have the URL
   */
  static Optional<WebhookSettings> read(SettingReader reader, Path home) {
    String file = reader.text(FILE, "");
    Set<Outcome> outcomes =
        some(
            reader,
            PREFIX + "outcomes",
            "failed,missed,overdue,waiting",
            EnumSet.complementOf(EnumSet.of(Outcome.RUNNING)));
    Set<Trigger> triggers =
        some(reader, PREFIX + "triggers", "schedule,rest,cluster", EnumSet.allOf(Trigger.class));
    long timeout = reader.whole(PREFIX + "timeout.ms", 10_000, 100);
    long retry = reader.whole(PREFIX + "retry.ms", 5_000, 10);
    int attempts = reader.whole(PREFIX + "attempts.max", 6, 1);
    int queued = reader.whole(PREFIX + "queue.max", 2_000, 1);
    return file.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new WebhookSettings(
                url(home, file), outcomes, triggers, timeout, retry, attempts, queued));
  }

  private static <T extends Enum<T>> Set<T> some(
      SettingReader reader, String name, String otherwise, Set<T> all) {
    Map<String, T> known = new TreeMap<>();
    all.forEach(value -> known.put(RunJson.word(value), value));
    String text = reader.text(name, otherwise);
    Set<String> words =
        Stream.of(text.split(",", -1)).map(String::trim).collect(Collectors.toSet());
    if (!known.keySet().containsAll(words)) {
      throw SettingReader.wrong(name, text, "one or more of " + String.join(",", known.keySet()));
    }
    return words.stream().map(known::get).collect(Collectors.toSet());
  }

  private static URI url(Path home, String file) {
    if (file.contains("://")) {
      throw new InvalidSettingException(
          FILE,
          "...",
          "Zeppelin shows its settings to users, so this must not be the URL",
          "write the URL into a file, and set the path of that file");
    }
    try {
      URI url = new URI(Files.readString(home.resolve(file)).strip());
      if (url.getHost() != null
          && url.getPort() <= LAST_PORT
          && String.valueOf(url.getScheme()).matches("(?i)https?")) {
        return url;
      }
    } catch (IOException e) {
      throw new InvalidSettingException(
          FILE, file, "the file cannot be read", "create it, and let Zeppelin's user read it");
    } catch (URISyntaxException e) {
      throw noUrl(file);
    }
    throw noUrl(file);
  }

  private static InvalidSettingException noUrl(String file) {
    return new InvalidSettingException(
        FILE, file, "the file has no valid URL", "write one line such as https://host/path");
  }
}
