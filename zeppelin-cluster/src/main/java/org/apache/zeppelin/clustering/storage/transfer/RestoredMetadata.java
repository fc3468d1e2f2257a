// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.BackupBatch;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

/** Passes the entries of {@link BackupMetadata} to a new cluster. For one thread. */
public final class RestoredMetadata {

  /** Not the name in the backup: only {@code restore} may bring tokens back. */
  static final String FILE = "cluster-restored.jsonl";

  private final Metadata metadata;
  private final Path file;

  /** Uses the file that {@code restore} has left beside interpreter.json, if there is one. */
  public RestoredMetadata(Metadata metadata, Path conf) {
    this.metadata = metadata;
    this.file = conf.resolve(FILE);
  }

  /** Returns the content of the file, which is not encrypted. */
  static byte[] content(List<BackupBatch> batches) {
    return batches.stream()
        .map(batch -> batch.toJson() + "\n")
        .collect(Collectors.joining())
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Commits the entries that the cluster lacks, and deletes the file. Blocks. After a failure, the
   * next call repeats no committed line, so a token that was revoked meanwhile does not return.
   */
  public void commit() throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      long number = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        commitLine(number, BackupBatch.parse(line));
      }
    } catch (IOException e) {
      throw new IOException(
          "Cannot restore runs, logins and tokens: "
              + e.getMessage()
              + ". To go on without them, and without the pause of a rehearsal, delete "
              + file,
          e);
    }
    Files.deleteIfExists(file);
  }

  private void commitLine(long number, BackupBatch batch) throws IOException {
    MetadataView view = metadata.latest();

    if (number <= view.value(Schema.RESTORE_PROGRESS).orElse(0L)) {
      return;
    }

    List<Command> commands = new ArrayList<>();
    commands.add(Schema.RESTORE_PROGRESS.set(view.version(Schema.RESTORE_PROGRESS), number));
    commands.addAll(batch.createMissing(view));
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK) {
      throw new IOException("line " + number + " was not committed (" + result.getCode() + ")");
    }
  }
}
