// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.access;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.HadLoginsEntry;
import org.apache.zeppelin.clustering.metadata.wire.RightSettingsEntry;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Grants a right only if the settings of all members grant it. Each member commits its values, so
 * they also count while it is down. Thread safe; only {@link #publish} blocks.
 */
public final class StricterSettings {

  public static final String PUBLIC = "zeppelin.notebook.public";
  public static final String OWNER_ROLE = "zeppelin.notebook.default.owner.username";
  public static final String CRON_FOLDERS = "zeppelin.notebook.cron.folders";

  /** Its value is {@link #PRESENT}, or missing. */
  public static final String LOGINS = "conf/shiro.ini";

  public static final String PRESENT = "present";
  public static final String REMEDY = "Set the same value on all servers, and restart them";

  private static final String FILE = "differing-rights.txt";

  private final Metadata metadata;
  private final Map<String, String> own;
  private final boolean anonymous;

  /**
   * @param own this server's values for the constants of this class, and for the admin role
   * @param anonymous whether the administrator has given up the logins that the cluster had
   */
  public StricterSettings(Metadata metadata, Map<String, String> own, boolean anonymous) {
    this.anonymous = anonymous;
    this.metadata = metadata;
    this.own = Map.copyOf(own);
  }

  private Set<String> values(String key) {
    Set<String> values = new TreeSet<>(Set.of(own.get(key)));
    for (Row<RightSettingsEntry> row : metadata.local().rows(Schema.RIGHT_SETTINGS)) {
      if (!row.id().equals(metadata.serverId()) && row.value().getSettings().containsKey(key)) {
        values.add(row.value().getSettings().get(key));
      }
    }
    return values;
  }

  public boolean makesNotesPublic() {
    return !values(PUBLIC).contains("false");
  }

  /** False if the servers name different owners of all notes. Nobody is that owner then. */
  public boolean agreesOnOwner() {
    return values(OWNER_ROLE).size() == 1;
  }

  /** An administrator needs all of these roles. */
  public Set<String> adminRoles() {
    return values(Settings.ADMIN_ROLE.key());
  }

  /** True if a note with this path may run on a schedule. */
  public boolean schedules(String path) {
    return values(CRON_FOLDERS).stream()
        .allMatch(
            folders ->
                folders.isBlank()
                    || Splitter.on(',').omitEmptyStrings().splitToList(folders).stream()
                        .anyMatch(path::startsWith));
  }

  /** Why this server must serve nobody; empty if it may. The text names no other server. */
  public Optional<String> missingLogins() {
    if (own.get(LOGINS).equals(PRESENT) || !requiresLogins(metadata.local())) {
      return Optional.empty();
    }
    return Optional.of(
        "This server has no conf/shiro.ini, but the cluster requires a login. Copy the file to this"
            + " server, and restart it. To open all notes to everybody instead, set "
            + Settings.ANONYMOUS
            + "=true on all servers");
  }

  /** True if a member has logins, or the cluster or its backup had them. */
  public static boolean requiresLogins(MetadataView view) {
    return view.has(Schema.HAD_LOGINS) || hasMemberWithLogins(view);
  }

  private static boolean hasMemberWithLogins(MetadataView view) {
    return view.rows(Schema.RIGHT_SETTINGS).stream()
        .anyMatch(row -> PRESENT.equals(row.value().getSettings().get(LOGINS)));
  }

  /**
   * Returns a sentence without its period for each setting in which the members differ, by its key.
   *
   * @param names gives the name of a server for its id
   */
  public static Map<String, String> differences(MetadataView view, UnaryOperator<String> names) {
    Map<String, Map<String, List<String>>> servers = new TreeMap<>();
    for (Row<RightSettingsEntry> row : view.rows(Schema.RIGHT_SETTINGS)) {
      row.value()
          .getSettings()
          .forEach(
              (key, value) ->
                  servers
                      .computeIfAbsent(key, any -> new TreeMap<>())
                      .computeIfAbsent(
                          value.isEmpty() ? "not set" : value, any -> new ArrayList<>())
                      .add(names.apply(row.id())));
    }
    servers.values().removeIf(values -> values.size() < 2);
    Map<String, String> sentences = new TreeMap<>();
    servers.forEach((key, values) -> sentences.put(key, sentence(key, values)));
    return sentences;
  }

  private static String sentence(String key, Map<String, List<String>> servers) {
    return Words.printable(
        servers.entrySet().stream()
            .map(value -> value.getKey() + " on " + String.join(", ", value.getValue()))
            .collect(Collectors.joining("; ", key + " is ", "")));
  }

  /**
   * Commits this server's values, and writes the differences to a file for {@code doctor}, which
   * has no login. The leader deletes the values of previous members.
   *
   * @param directory the value of zeppelin.cluster.dir
   */
  public void publish(Path directory) throws IOException {
    MetadataView view = metadata.local();
    if (!view.supports(Schema.RIGHT_SETTINGS)) {
      return;
    }
    List<Command> commands = new ArrayList<>();
    boolean logins = hasMemberWithLogins(view);
    if (logins && !view.has(Schema.HAD_LOGINS)) {
      if (view.supports(Schema.HAD_LOGINS)) {
        commands.add(Schema.HAD_LOGINS.put(new HadLoginsEntry()));
      } else if (!anonymous && !PRESENT.equals(own.get(LOGINS))) {
        // Until the format is raised, only the former values show that the cluster had logins.
        return;
      }
    } else if (!logins && anonymous && view.has(Schema.HAD_LOGINS)) {
      commands.add(Schema.HAD_LOGINS.remove());
    }
    RightSettingsEntry entry = new RightSettingsEntry(new TreeMap<>(own));
    if (view.value(Schema.RIGHT_SETTINGS, metadata.serverId()).filter(entry::equals).isEmpty()) {
      commands.add(Schema.RIGHT_SETTINGS.put(metadata.serverId(), entry));
    }
    MetadataStatus status = metadata.status();
    for (String server : view.versions(Schema.RIGHT_SETTINGS).keySet()) {
      if (status.leading() && !status.servers().contains(server)) {
        commands.add(Schema.RIGHT_SETTINGS.remove(server));
      }
    }
    if (!commands.isEmpty()) {
      Blocking.await(metadata.commit(commands));
      return;
    }
    List<String> lines = List.copyOf(differences(view, UnaryOperator.identity()).values());
    if (!lines.equals(lastDifferences(directory))) {
      byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
      new DurableFiles().replace(directory.resolve(FILE), text);
    }
  }

  /** The differences that the server with this directory has seen last. */
  public static List<String> lastDifferences(Path directory) throws IOException {
    try {
      return Files.readAllLines(directory.resolve(FILE));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }
}
