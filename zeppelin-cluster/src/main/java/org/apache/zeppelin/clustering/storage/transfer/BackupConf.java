// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.CredentialEntry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;

/** Converts the metadata to the files in Zeppelin's directory conf. Pure functions. */
final class BackupConf {

  static final String PERMISSIONS = "notebook-authorization.json";
  static final String INTERPRETERS = "interpreter.json";
  static final String CREDENTIALS = "credentials.json";
  static final String HELIUM = "helium.json";
  static final List<String> FILES = List.of(PERMISSIONS, INTERPRETERS, CREDENTIALS, HELIUM);

  /** A field of interpreter.json that Zeppelin ignores. */
  static final String REMOVED = "removedInterpreters";

  /** For a note that is being removed. Zeppelin would make a note without an entry public. */
  private static final List<String> NOBODY = List.of("nobody: the backup has no permissions");

  private static final PermissionEntry DENIED = new PermissionEntry(NOBODY, NOBODY, NOBODY, NOBODY);
  private static final String AETHER = "org.eclipse.aether.util.repository.";
  private static final Gson GSON = new Gson();

  private BackupConf() {}

  static byte[] permissions(MetadataView view, Collection<String> noteIds) {
    Map<String, Map<String, List<String>>> permissions = new TreeMap<>();
    for (String noteId : noteIds) {
      PermissionEntry names = view.value(Schema.PERMISSIONS, noteId).orElse(DENIED);
      permissions.put(
          noteId,
          Map.of(
              "owners", names.getOwners(),
              "readers", names.getReaders(),
              "writers", names.getWriters(),
              "runners", names.getRunners()));
    }
    return NoteFiles.json(Map.of("authInfo", permissions));
  }

  /**
   * Returns all files except that of the permissions, by name.
   *
   * @param lacks gets a clause for each user whose credentials cannot be read
   */
  static Map<String, byte[]> settings(
      MetadataView view, CredentialsFile credentials, List<String> lacks) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put(INTERPRETERS, interpreters(view));
    helium(view).ifPresent(content -> files.put(HELIUM, content));
    Map<String, Object> users = new TreeMap<>();
    for (Row<CredentialEntry> entry : view.rows(Schema.CREDENTIALS)) {
      String user = entry.id();
      try {
        String json = credentials.open(user, entry.value());
        users.put(user, Map.of("userCredentials", GSON.fromJson(json, JsonObject.class)));
      } catch (IOException e) {
        lacks.add(e.getMessage());
      }
    }
    String json = new String(NoteFiles.json(Map.of("credentialsMap", users)), UTF_8);
    files.put(CREDENTIALS, credentials.encrypt(json).getBytes(UTF_8));
    return files;
  }

  static byte[] interpreters(MetadataView view) {
    JsonObject settings = new JsonObject();
    List<String> removed = new ArrayList<>();
    for (Row<SettingEntry> entry : view.rows(Schema.SETTINGS)) {
      String id = entry.id();
      parse(entry.value().getJson())
          .ifPresentOrElse(json -> settings.add(id, json), () -> removed.add(id));
    }
    JsonArray repositories = new JsonArray();
    for (Row<SettingEntry> entry : view.rows(Schema.REPOSITORIES)) {
      parse(entry.value().getJson()).ifPresent(json -> repositories.add(forAllReleases(json)));
    }
    return NoteFiles.json(
        Map.of(
            "interpreterSettings",
            settings,
            "interpreterRepositories",
            repositories,
            REMOVED,
            removed));
  }

  /** Empty if no server has used Helium. */
  static Optional<byte[]> helium(MetadataView view) {
    return view.row(Schema.HELIUM)
        .flatMap(entry -> parse(entry.value().getJson()))
        .map(NoteFiles::json);
  }

  /** A removed entry has no JSON. */
  private static Optional<JsonObject> parse(String json) {
    return Optional.ofNullable(GSON.fromJson(json, JsonObject.class));
  }

  /** Zeppelin 0.12 reads the stored fields. Earlier releases read those that this adds. */
  private static JsonObject forAllReleases(JsonObject repository) {
    JsonElement policy =
        GSON.toJsonTree(Map.of("enabled", true, "updatePolicy", "daily", "checksumPolicy", "warn"));
    repository.addProperty("type", "default");
    repository.add("releasePolicy", policy);
    repository.add("snapshotPolicy", policy);
    repository.add("mirroredRepositories", new JsonArray());
    repository.add("authentication", login(repository, "username", "password"));
    if (has(repository, "proxyHost") && has(repository, "proxyPort")) {
      JsonObject proxy = new JsonObject();
      proxy.add("type", repository.get("proxyProtocol"));
      proxy.add("host", repository.get("proxyHost"));
      proxy.add("port", repository.get("proxyPort"));
      proxy.add("auth", login(repository, "proxyLogin", "proxyPassword"));
      repository.add("proxy", proxy);
    }
    return repository;
  }

  /** Returns null if there is none. */
  private static JsonElement login(JsonObject repository, String user, String password) {
    if (!has(repository, user) || !has(repository, password)) {
      return null;
    }
    List<Object> parts =
        List.of(part("username", repository.get(user)), part("password", repository.get(password)));
    return GSON.toJsonTree(
        Map.of("type", AETHER + "ChainedAuthentication", "data", Map.of("authentications", parts)));
  }

  private static Object part(String key, JsonElement value) {
    return Map.of(
        "type", AETHER + "StringAuthentication", "data", Map.of("key", key, "value", value));
  }

  private static boolean has(JsonObject json, String field) {
    return json.has(field)
        && json.get(field).isJsonPrimitive()
        && !json.get(field).getAsString().isEmpty();
  }
}
