// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports notes that appear or change in Zeppelin's directory after the cluster has imported it.
 * Each change is reported once, also if it was made while the server was stopped. A file stays in
 * its place while the report names it. For one thread.
 */
public final class FormerDirectory {

  private static final Logger LOGGER = LoggerFactory.getLogger(FormerDirectory.class);

  /** A larger directory is checked less often, so that an idle server stays idle. */
  private static final int FILES_PER_PERIOD = 1_000;

  private final Path directory;
  private final Path marker;
  private final OriginalFiles files;
  private final InstallReport report;
  private final NotebookUpdates updates;

  /** Ids of the notes that the import reads again at this start, so that a repair is no news. */
  private Set<String> retried = Set.of();

  private int pauses;

  /**
   * Create this object before the import of this start begins.
   *
   * @param marker the file in the directory that was written before its import
   * @param files keep the list of the notes that were seen
   */
  public FormerDirectory(
      Path marker, OriginalFiles files, InstallReport report, NotebookUpdates updates) {
    this.updates = updates;
    this.directory = marker.getParent();
    this.marker = marker;
    this.files = files;
    this.report = report;
    try {
      retried = report.leftBehind();
    } catch (IOException e) {
      LOGGER.debug("Notes that were left behind not read", e);
    }
  }

  /**
   * Call this periodically after the import.
   *
   * @param storeId the id of the cluster's notes; a restore changes it, and all files
   */
  public void check(String storeId) {
    if (pauses > 0) {
      pauses--;
      return;
    }
    try {
      pauses =
          updates.review(foreign -> compare(".former-notes-" + storeId, foreign))
              / FILES_PER_PERIOD;
    } catch (IOException e) {
      LOGGER.debug("Former directory of notes not checked directory={}", directory, e);
    }
  }

  /** Returns the files that are neither in the report nor wait for their repair. */
  private Set<Path> compare(String list, Map<Path, Long> foreign) throws IOException {
    boolean first = !Files.exists(files.file(list));
    Set<String> seen = first ? Set.of() : Set.copyOf(Files.readAllLines(files.file(list)));
    long importMillis =
        Files.exists(marker) ? Files.getLastModifiedTime(marker).toMillis() : Long.MAX_VALUE;
    Set<String> present = new TreeSet<>();
    List<String> findings = new ArrayList<>();
    for (Path name : new TreeSet<>(foreign.keySet())) {
      Path file = directory.resolve(name);
      long millis = foreign.get(name);
      // Programs such as rsync keep the old time of a file, so the marker alone is not enough.
      String state = millis + " " + Files.size(file) + " " + file.toUri().getRawPath();
      present.add(state);
      if ((first ? millis > importMillis : !seen.contains(state))
          && !retried.contains(NotebookUpdates.id(name))) {
        findings.add(
            file
                + " is new or has changed, but the cluster does not read this directory. To replace"
                + " the cluster's note by it, copy it with its folders to another one, and run"
                + " 'zeppelin-cluster import DIRECTORY'. A removed note returns without its former"
                + " permissions.");
      }
    }
    if (first || !seen.containsAll(present)) {
      report.add(findings);
      files.write(list, String.join("\n", present).getBytes(StandardCharsets.UTF_8));
    }
    retried = Set.of();
    String reported = String.join("\n", report.lines());
    Set<String> waiting = report.leftBehind();
    return foreign.keySet().stream()
        .filter(name -> !waiting.contains(NotebookUpdates.id(name)))
        .filter(name -> !reported.contains(PublishedLines.line(name.toString())))
        .collect(Collectors.toSet());
  }
}
