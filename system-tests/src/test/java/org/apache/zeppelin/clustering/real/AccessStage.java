// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.client.Line;

/**
 * Servers, users and notes for {@link AccessMatrixIT}.
 *
 * <p>Each note has a unique word in its name, titles and texts. The word shows which note a message
 * comes from.
 */
final class AccessStage implements AutoCloseable {

  static final String OWNER = AccessRole.OWNER.user;
  private static final List<String> RIGHTS = List.of("owners", "writers", "runners", "readers");

  private static final int IDLE_MILLIS = 1_000;

  final int servers;
  final HttpClient http = HttpClient.newHttpClient();
  private final RealCluster cluster;
  private final boolean plain;
  private final Map<String, RealCluster> users = new HashMap<>();
  private final Map<String, JsonObject> tickets = new ConcurrentHashMap<>();

  private AccessStage(RealCluster cluster, int servers, boolean plain) {
    this.cluster = cluster;
    this.servers = servers;
    this.plain = plain;
  }

  /**
   * @param plain true for one server without the module
   * @param others users besides those of {@link AccessRole}
   */
  static AccessStage open(
      Path dir, boolean plain, List<String> others, List<Secret> notes, Secret homeNote)
      throws IOException, InterruptedException {
    Path shiro = dir.resolve("shiro.ini");
    List<String> names = new ArrayList<>(others);
    for (AccessRole role : AccessRole.values()) {
      names.add(role.user);
    }
    Files.writeString(shiro, logins(names));
    Path home = dir.resolve("cluster");
    Path notebook =
        Files.createDirectories(plain ? home.resolve("notebook") : RealCluster.notebook(home));
    List<Secret> stored = new ArrayList<>(notes);
    stored.add(homeNote);
    int servers = plain ? 1 : 3;
    for (Secret note : stored) {
      AccessNotes.write(notebook, note);
    }
    AccessNotes.commit(notebook, notes);
    for (int server = 1; server <= servers; server++) {
      AccessNotes.own(home.resolve("n" + server + "/conf"), stored);
    }
    List<String> options = new ArrayList<>(List.of("--shiro", shiro.toString()));
    if (plain) {
      options.add("--plain");
    }
    options.addAll(List.of("--set", "zeppelin.notebook.homescreen=" + homeNote.id));
    options.addAll(List.of("--set", "zeppelin.notebook.public=false"));
    options.addAll(List.of("--set", "zeppelin.jobmanager.enable=true"));
    options.addAll(List.of("--set", "zeppelin.notebook.cron.enable=true"));
    options.addAll(
        List.of(
            "--set", "zeppelin.notebook.default.owner.username=role-" + AccessRole.KEEPER.user));
    options.addAll(List.of("--set", AccessSecrets.CONFIGURATION));
    options.addAll(List.of("--set", "zeppelin.cluster.note.idle.ms=" + IDLE_MILLIS));
    RealCluster cluster =
        Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS, Unusual.LONG_ELECTIONS)
            .up(home, servers, options.toArray(new String[0]));
    AccessStage stage = new AccessStage(cluster, servers, plain);
    try {
      for (String name : names) {
        stage.users.put(name, cluster.as(servers, name, "secret"));
      }
    } catch (IOException | RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return stage;
  }

  private static String logins(List<String> names) {
    List<String> lines = new ArrayList<>(List.of("[users]"));
    for (String name : names) {
      boolean administers = name.equals(AccessRole.ADMINISTRATOR.user);
      lines.add(name + " = secret, role-" + name + (administers ? ", admin" : ""));
    }
    lines.add(Logins.MAIN);
    lines.add("[roles]");
    names.forEach(n -> lines.add("role-" + n + " = *"));
    lines.add("admin = *");
    // The rules that docs/logins.md gives.
    lines.addAll(List.of("[urls]", "/api/version = anon"));
    lines.add("/api/interpreter/setting/restart/** = authc");
    for (String part : List.of("interpreter", "notebook-repositories", "configurations", "admin")) {
      lines.add("/api/" + part + "/** = authc, roles[admin]");
    }
    lines.addAll(List.of("/** = authc", ""));
    return String.join("\n", lines);
  }

  private static String folder(int number, AccessMatrix.Place place) {
    return (place.trash() ? "~Trash/" : "") + "f" + word(number);
  }

  /**
   * Describes a note that is in the storage when the servers start.
   *
   * @param role role of the user whom the permissions name besides the owner
   */
  static Secret stored(int number, AccessMatrix.Place place, AccessRole role) {
    return new Secret(
        number,
        String.format("2SECRET%04d", number),
        folder(number, place),
        String.format("paragraph_1600000000000_%09d", number),
        place == AccessMatrix.Place.REVISED,
        role);
  }

  /** Returns the unique word of a note. */
  static String word(int number) {
    return "zq" + number + "qz";
  }

  RealCluster as(String user) {
    return users.get(user);
  }

  /** Returns a client without a login. */
  RealCluster visitor() {
    return cluster;
  }

  Line line(String user, int server) throws IOException, InterruptedException {
    String key = user + "@" + server;
    JsonObject ticket = tickets.get(key);
    if (ticket == null) {
      ticket = as(user).get(server, "/security/ticket").getAsJsonObject();
      tickets.put(key, ticket);
    }
    return line(server, ticket);
  }

  /** Connects a browser that uses this ticket. */
  Line line(int server, JsonObject ticket) throws IOException {
    return new Line(http, cluster.url(server), ticket);
  }

  /** Logs a user in again, which creates another session. */
  RealCluster login(String user) throws IOException, InterruptedException {
    return cluster.as(servers, user, "secret");
  }

  /**
   * Creates a note through server 1.
   *
   * @param others users besides the owner, by their list in Zeppelin's permissions
   */
  Secret make(int number, AccessMatrix.Place place, Map<String, List<String>> others)
      throws IOException, InterruptedException {
    String folder = folder(number, place);
    JsonObject body = new JsonObject();
    body.addProperty("name", folder + "/n" + word(number));
    body.addProperty("notePath", "/" + folder + "/n" + word(number));
    JsonArray paragraphs = new JsonArray();
    for (String text : new String[] {"%sample echo " + word(number), "%sample echo second"}) {
      JsonObject paragraph = new JsonObject();
      paragraph.addProperty("title", word(number));
      paragraph.addProperty("text", text);
      paragraphs.add(paragraph);
    }
    body.add("paragraphs", paragraphs);
    body.addProperty("defaultInterpreterGroup", "sample");
    RealCluster owner = as(OWNER);
    String id = owner.post(1, "/notebook", body).getAsString();
    permit(id, others);
    return new Secret(
        number, id, folder, owner.paragraphIds(1, id).get(0), false, AccessRole.OWNER);
  }

  void permit(String noteId, Map<String, List<String>> others)
      throws IOException, InterruptedException {
    as(OWNER).put(1, "/notebook/" + noteId + "/permissions", permissions(others));
  }

  static Map<String, List<String>> permissions(Map<String, List<String>> others) {
    Map<String, List<String>> all = new HashMap<>();
    for (String right : RIGHTS) {
      List<String> names = new ArrayList<>(List.of(OWNER));
      names.addAll(others.getOrDefault(right, List.of()));
      all.put(right, names);
    }
    return all;
  }

  /** Waits until no server owns any of the notes. */
  void awaitUnowned(Set<String> noteIds) throws IOException, InterruptedException {
    if (plain) {
      return;
    }
    for (int server = 1; server <= servers; server++) {
      int asked = server;
      cluster.await(
          "release of the notes",
          () -> {
            List<String> owned = new ArrayList<>();
            for (JsonElement note : as(OWNER).get(asked, "/cluster/notes").getAsJsonArray()) {
              String id = note.getAsJsonObject().get("id").getAsString();
              if (noteIds.contains(id)) {
                owned.add(id);
              }
            }
            return owned;
          },
          List::isEmpty);
    }
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }

  /** Private note. Users without rights must not receive its word. */
  static final class Secret {
    final int number;
    final String id;
    final String folder;
    final String paragraph;
    final boolean revised;
    final AccessRole role;

    Secret(
        int number, String id, String folder, String paragraph, boolean revised, AccessRole role) {
      this.number = number;
      this.id = id;
      this.folder = folder;
      this.paragraph = paragraph;
      this.revised = revised;
      this.role = role;
    }
  }
}
