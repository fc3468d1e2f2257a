// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists what the cluster did not take over from this server, one sentence in each line of a file.
 * The metadata has the first lines, so that every server can show them. An administrator ends the
 * warning by renaming the file. Thread safe.
 */
public final class InstallReport {

  private static final Logger LOGGER = LoggerFactory.getLogger(InstallReport.class);
  private static final String NAME = "report.txt";
  private static final String WAS_MEMBER = ".was-member";
  private static final String COMPARED = ".compared-";

  /** Each line has the id of a note, a space, and its line of the report. */
  private static final String LEFT_BEHIND = ".left-behind";

  private final OriginalFiles files;

  public InstallReport(OriginalFiles files) {
    this.files = files;
  }

  public Path file() {
    return files.file(NAME);
  }

  /** Returns no lines if there is no report. */
  public List<String> lines() throws IOException {
    return read(NAME);
  }

  private List<String> read(String name) throws IOException {
    try {
      return new String(Files.readAllBytes(files.file(name)), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank())
          .collect(Collectors.toCollection(ArrayList::new));
    } catch (NoSuchFileException e) {
      return new ArrayList<>();
    }
  }

  private void write(String name, Collection<String> lines) throws IOException {
    String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    files.write(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the sentences that the report lacks, and writes it to disk. */
  public synchronized void add(Collection<String> sentences) throws IOException {
    if (sentences.isEmpty()) {
      return;
    }
    Set<String> lines = new LinkedHashSet<>(lines());
    boolean changed = false;
    for (String sentence : sentences) {
      String line = PublishedLines.line(sentence);
      if (lines.add(line)) {
        LOGGER.warn("Not taken over by the cluster report={} reason={}", file(), line);
        changed = true;
      }
    }
    if (changed) {
      write(NAME, lines);
    }
  }

  /**
   * Reports a note whose file cannot be read, unless this was done before. The note stays in {@link
   * #leftBehind}, also if the report is renamed.
   *
   * @param noteId its id in the cluster
   */
  public synchronized void leaveBehind(String noteId, String sentence) throws IOException {
    if (!leftBehind().contains(noteId)) {
      add(List.of(sentence));
      List<String> notes = read(LEFT_BEHIND);
      notes.add(noteId + " " + PublishedLines.line(sentence));
      write(LEFT_BEHIND, notes);
    }
  }

  /** The ids of the notes that wait for the repair of their files. */
  public Set<String> leftBehind() throws IOException {
    return read(LEFT_BEHIND).stream()
        .map(note -> note.split(" ", 2)[0])
        .collect(Collectors.toSet());
  }

  /** Removes notes from {@link #leftBehind}, and their sentences from the report. */
  public synchronized void settle(Collection<String> noteIds) throws IOException {
    if (noteIds.isEmpty()) {
      return;
    }
    List<String> lines = lines();
    List<String> waiting = new ArrayList<>();
    boolean changed = false;
    for (String note : read(LEFT_BEHIND)) {
      String[] idAndLine = note.split(" ", 2);
      if (noteIds.contains(idAndLine[0])) {
        changed |= lines.remove(idAndLine[1]);
      } else {
        waiting.add(note);
      }
    }
    if (changed) {
      write(NAME, lines);
    }
    write(LEFT_BEHIND, waiting);
  }

  /**
   * Call this at the start of a server that has metadata, before its files are kept. If an earlier
   * release has made it a member, the cluster has its values already, and no conflict is reported.
   */
  public void startsAsMember() throws IOException {
    if (!Files.exists(file().getParent())) {
      files.write(WAS_MEMBER, new byte[0]);
    }
  }

  /** True if an earlier release has made this server a member. */
  public boolean wasMember() {
    return Files.exists(files.file(WAS_MEMBER));
  }

  /**
   * Adds the conflicts of the first comparison of one of Zeppelin's files with the cluster. At
   * later starts, a difference only means that the file is out of date.
   *
   * @param name of the file
   * @param subjects what differs, such as {@code Interpreter spark}
   */
  public synchronized void conflicts(String name, Collection<String> subjects) throws IOException {
    if (wasCompared(name)) {
      return;
    }
    add(
        subjects.stream()
            .sorted()
            .map(
                subject ->
                    subject
                        + ": the cluster already had other values, and keeps them. Those of this"
                        + " server are in "
                        + files.file(name)
                        + ".")
            .collect(Collectors.toList()));
    files.write(COMPARED + name, new byte[0]);
  }

  /** False until the cluster has first taken the values of this file of Zeppelin. */
  public boolean wasCompared(String name) {
    return Files.exists(files.file(COMPARED + name)) || wasMember();
  }

  /** Commits the report if it has changed. After a failure, the next call tries again. */
  public void publish(Metadata metadata) {
    try {
      PublishedLines.REPORT.publish(metadata, file().toString(), lines());
    } catch (IOException e) {
      LOGGER.debug("Report not published file={}", file(), e);
    }
  }
}
