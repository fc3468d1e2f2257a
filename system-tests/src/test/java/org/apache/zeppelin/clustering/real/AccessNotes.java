// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.apache.zeppelin.clustering.real.AccessStage.Secret;

/** Writes the notes for {@link AccessMatrixIT} into the storage before the servers start. */
final class AccessNotes {

  private static final Gson GSON = new Gson();
  private static final String RESULTS =
      "{code:'SUCCESS',msg:[{type:'TEXT',data:'a former output'}]}";

  /** Fields that can differ between notes with the same content. */
  private static final Set<String> OF_NO_NOTE =
      Set.of(
          "id",
          "jobName",
          "dateCreated",
          "dateUpdated",
          "dateStarted",
          "dateFinished",
          "progressUpdateIntervalMs",
          "user",
          "info",
          "angularObjects",
          "interpreterGroupId");

  private AccessNotes() {}

  /** Writes the file of a note as Zeppelin does. */
  static void write(Path notebook, Secret note) throws IOException {
    JsonArray paragraphs = new JsonArray();
    for (String text :
        new String[] {"%sample echo " + AccessStage.word(note.number), "%sample echo second"}) {
      JsonObject paragraph = new JsonObject();
      paragraph.addProperty(
          "id", paragraphs.size() == 0 ? note.paragraph : note.paragraph.replace("_1", "_2"));
      paragraph.addProperty("title", AccessStage.word(note.number));
      paragraph.addProperty("text", text);
      paragraph.add("config", new JsonObject());
      paragraph.add("settings", new JsonObject());
      paragraph.addProperty("status", "FINISHED");
      paragraph.add("results", GSON.fromJson(RESULTS, JsonObject.class));
      paragraphs.add(paragraph);
    }
    JsonObject json = new JsonObject();
    json.add("paragraphs", paragraphs);
    json.addProperty("name", "n" + AccessStage.word(note.number));
    json.addProperty("id", note.id);
    json.add("config", new JsonObject());
    json.add("info", new JsonObject());
    json.addProperty("defaultInterpreterGroup", "sample");
    Path folder = notebook.resolve(note.folder);
    Files.createDirectories(folder);
    Files.writeString(
        folder.resolve("n" + AccessStage.word(note.number) + "_" + note.id + ".zpln"),
        GSON.toJson(json));
  }

  /** Creates a Git revision that contains the notes with {@link Secret#revised}. */
  static void commit(Path notebook, List<Secret> notes) throws IOException, InterruptedException {
    git(notebook, "init", "-q", "-b", "master");
    for (Secret note : notes) {
      if (note.revised) {
        git(notebook, "add", note.folder);
      }
    }
    git(
        notebook,
        "-c",
        "user.name=" + AccessStage.OWNER,
        "-c",
        "user.email=" + AccessStage.OWNER,
        "commit",
        "-qm",
        "one");
  }

  private static void git(Path notebook, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", notebook.toString()));
    command.addAll(List.of(arguments));
    Shell.run(command.toArray(new String[0]));
  }

  /** Writes the permissions of the notes. They name the owner and the user who tests the note. */
  static void own(Path conf, List<Secret> notes) throws IOException {
    JsonObject all = new JsonObject();
    notes.forEach(
        n -> all.add(n.id, GSON.toJsonTree(AccessStage.permissions(n.role.permissions()))));
    JsonObject file = new JsonObject();
    file.add("authInfo", all);
    Files.createDirectories(conf);
    Files.writeString(conf.resolve("notebook-authorization.json"), GSON.toJson(file));
  }

  /**
   * Returns the content of the note in a message. Ids, times and names are left out, so that notes
   * with the same content have the same description.
   */
  static String describe(String message, Secret note) {
    JsonElement content =
        GSON.fromJson(message, JsonObject.class).getAsJsonObject("data").get("note");
    return bare(content)
        .toString()
        .replace("/" + note.folder + "/", "/FOLDER/")
        .replace(AccessStage.word(note.number), "WORD");
  }

  private static JsonElement bare(JsonElement json) {
    if (json.isJsonArray()) {
      JsonArray bare = new JsonArray();
      json.getAsJsonArray().forEach(e -> bare.add(bare(e)));
      return bare;
    }
    if (json.isJsonObject()) {
      JsonObject bare = new JsonObject();
      json.getAsJsonObject().entrySet().stream()
          .filter(e -> !OF_NO_NOTE.contains(e.getKey()))
          .sorted(Map.Entry.comparingByKey())
          .forEach(e -> bare.add(e.getKey(), bare(e.getValue())));
      return bare;
    }
    return json.isJsonPrimitive() ? new JsonPrimitive(json.getAsString()) : json;
  }
}
