// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteRows;
import org.apache.zeppelin.clustering.metadata.raft.MetadataServer;
import org.apache.zeppelin.clustering.metadata.raft.StoredMetadata;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Applies {@link NoteRows#violations} to the metadata on the disk of a server, which may be
 * running.
 */
final class NoteCheck {

  private static final int SHOWN = 5;

  private NoteCheck() {}

  static void check(Path directory, Findings findings) {
    try {
      if (MetadataServer.storedFormat(directory).isPresent()) {
        check(StoredMetadata.readSoFar(directory).view(), findings);
      }
    } catch (IOException e) {
      // A running server deletes old files of its log.
      findings.note("The records of notes were not checked: " + e.getMessage());
    }
  }

  static void check(MetadataView view, Findings findings) {
    List<String> violations = NoteRows.violations(view);
    if (!violations.isEmpty()) {
      findings.problem(
          "The records of notes have "
              + Words.count(violations.size(), "error")
              + ": "
              + String.join(", ", Iterables.limit(violations, SHOWN)),
          "Make a backup, and report this as a defect of zeppelin-cluster");
    }
  }
}
