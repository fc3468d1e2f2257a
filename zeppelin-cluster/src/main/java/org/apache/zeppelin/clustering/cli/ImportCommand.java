// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.cli.ImportFiles.NoteFile;
import org.apache.zeppelin.clustering.cli.client.ClusterClient;
import org.apache.zeppelin.clustering.cli.client.CommandException;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.web.ClusterActions;
import org.apache.zeppelin.clustering.words.Words;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a file, or the files of a directory, to the cluster, one request for each note. */
@Command(
    name = "import",
    description = {
      "Adds or updates notes from .zpln, .json and .ipynb files.",
      "The former text of a note stays as a version.",
      "In DIRECTORY, team/Plan_2A94M5J1Z.zpln is the note /team/Plan with the id 2A94M5J1Z. A file"
          + " without an id in its name is the note with its path. The FILE work/lab.ipynb is the"
          + " note /lab.",
      "A .json or .ipynb file adds a private note, and replaces only the note that it has added."
          + " The plan for each note goes to standard error."
    })
final class ImportCommand extends ClusterCommand {

  private static final Json FAILED = Json.object("result", "failed");

  @Parameters(paramLabel = "FILE|DIRECTORY", description = "on this machine")
  private Path source;

  @Option(names = "--dry-run", description = "only show what would change")
  private boolean dryRun;

  @Option(names = "--replace", description = "let a FILE or a backup replace changed notes")
  private boolean replace;

  private ImportFiles found;

  /** The size of the largest file that the server accepts. */
  private long maxBytes;

  /** True if a note has not received the schedule of its file. */
  private boolean incomplete;

  @Override
  int run(ClusterClient client) throws CommandException, InterruptedException {
    try {
      found = new ImportFiles(source);
    } catch (IOException e) {
      String reason = e instanceof FileSystemException ? e.toString() : e.getMessage();
      throw new CommandException(ExitStatus.USAGE, "Cannot import " + source + ": " + reason);
    }
    List<NoteFile> files = found.files;
    Map<String, String> failures = found.failures;
    found.skipped.forEach(this::saySkipped);
    if (files.isEmpty() && failures.isEmpty()) {
      throw new CommandException(ExitStatus.USAGE, source + " has no .zpln, .json or .ipynb note");
    }
    // Fails once, instead of once for each file, if this user or this cluster cannot import.
    maxBytes = client.post("import", Json.object("dryRun", "true")).body().get("maxBytes").number();
    Map<String, Integer> results = new HashMap<>();
    for (int i = 0; i < files.size(); i++) {
      NoteFile each = files.get(i);
      Json answer = importFile(client, each);
      String result = answer.get("result").text();
      results.merge(result, 1, Integer::sum);
      err().println(Words.printable((i + 1) + "/" + files.size() + " " + result + " " + each.name));
      PlanLines.print(answer, err());
    }
    failures.forEach((name, reason) -> say(name + " is not imported: " + reason + "."));
    say(
        (dryRun ? "Dry run, nothing was changed: " : "")
            + (results.getOrDefault("added", 0) + " added, ")
            + (results.getOrDefault("updated", 0) + " updated, ")
            + (results.getOrDefault("unchanged", 0) + " unchanged, ")
            + (failures.size() + " failed."));
    return failures.isEmpty() && !incomplete ? ExitStatus.OK : ExitStatus.PROBLEM;
  }

  private void saySkipped(String name, String reason) {
    err().println(Words.printable(name + " is skipped: " + reason + "."));
    err().flush();
  }

  private Json importFile(ClusterClient client, NoteFile note)
      throws CommandException, InterruptedException {
    try {
      Json answer = send(client, note);
      incomplete |= answer.get("incomplete").isTrue() && !mayBeStray(note);
      return answer;
    } catch (CommandException e) {
      if (e.exitStatus() != ExitStatus.REFUSED && e.exitStatus() != ExitStatus.PROBLEM) {
        throw new CommandException(
            e.exitStatus(), "The import has stopped at " + note.name + ": " + e.getMessage());
      }
      if (e.exitStatus() == ExitStatus.REFUSED && mayBeStray(note) && !hasNote(client, note)) {
        found.failures.remove(note.name);
        saySkipped(note.name, e.getMessage());
        return Json.object("result", "skipped");
      }
      found.failures.put(note.name, e.getMessage());
      return FAILED;
    }
  }

  /** Drafts and data must not fail a script that deploys the .zpln files next to them. */
  private boolean mayBeStray(NoteFile note) {
    return note.isFound() && found.hasZpln();
  }

  /** False if the server confirms that this file has never added its note. */
  private boolean hasNote(ClusterClient client, NoteFile note) throws InterruptedException {
    try {
      return !post(client, note, "{\"paragraphs\":[]}", true).get("result").text().equals("added");
    } catch (CommandException e) {
      return e.exitStatus() != ExitStatus.REFUSED;
    }
  }

  private Json send(ClusterClient client, NoteFile note)
      throws CommandException, InterruptedException {
    String text = read(note);
    if ((note.copy || note.lacksFolder()) && !replace) {
      Json plan = post(client, note, text, true);
      String result = plan.get("result").text();
      String path = plan.get("path").text();
      String move = plan.get("plan").get("path").text();
      if (!note.copy && !List.of("", "kept", path).contains(move)) {
        throw refused("The file would rename a note (path: " + move + "). Use --replace for that");
      }
      if (result.equals("updated") && (note.copy || note.id.isEmpty())) {
        throw refused(
            note.copy
                ? "The note has changed since the backup. Use --replace to reset it"
                : "A single file has no folder, so it would replace the note "
                    + path
                    + ". Use --replace for that. For a note in a folder, import the directory"
                    + " that contains the folder");
      }
      if (dryRun || result.equals("unchanged")) {
        return plan;
      }
    }
    return post(client, note, text, dryRun);
  }

  private String read(NoteFile note) throws CommandException {
    if (maxBytes > 0 && note.file.toFile().length() > maxBytes) {
      throw refused(ClusterActions.tooLarge(maxBytes));
    }
    if (found.failures.containsKey(note.name)) {
      throw refused(found.failures.get(note.name));
    }
    try {
      return SavedText.decode(note.file);
    } catch (CharacterCodingException e) {
      throw refused("The file is not in UTF-8");
    } catch (IOException e) {
      throw refused("The file cannot be read (" + e + ")");
    }
  }

  private Json post(ClusterClient client, NoteFile note, String text, boolean dry)
      throws CommandException, InterruptedException {
    Json request =
        Json.object("id", note.id)
            .with("path", note.path)
            .with("format", note.format)
            .with("formerId", note.formerId())
            .with("dryRun", String.valueOf(dry));
    Json content = Json.object("text", text);
    if (note.isFound()) {
      request = request.with("found", content);
    } else if (note.downloaded && !note.copy) {
      request = request.with("backup", content.with("locked", "true"));
    } else if (note.permissions.isPresent()) {
      Json permissions = note.permissions.get().get(note.id);
      request =
          request.with(
              "backup",
              content.with("permissions", permissions).with("copy", String.valueOf(note.copy)));
    } else {
      request = request.with("text", text);
    }
    return client.post("import", request).body();
  }

  private static CommandException refused(String reason) {
    return new CommandException(ExitStatus.REFUSED, reason);
  }
}
