// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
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

  /**
   * Commits the entries that the cluster lacks, and deletes the file. Blocks. After a failure, the
   * next call repeats no committed line, so a token that was revoked meanwhile does not return.
   */
  public void commit() throws IOException {
    if (!Files.exists(file)) {
      return;
    }
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      int number = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        commitLine(number, BackupMetadata.parse(line));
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

  private void commitLine(int number, Map<String, EntryValue> values) throws IOException {
    MetadataView view = metadata.latest();

    String done =
        view.read(Keys.RESTORED, entry -> entry.getValue().getLock().getOwner()).orElse("0");
    if (number <= Integer.parseInt(done)) {
      return;
    }

    List<Command> commands = new ArrayList<>();
    EntryValue progress = EntryValue.lock(new LockEntry(String.valueOf(number), ""));
    commands.add(EntryCommands.set(Keys.RESTORED, view.version(Keys.RESTORED), progress));
    values.forEach(
        (key, value) -> {
          if (view.version(key) == 0) {
            commands.add(EntryCommands.set(key, 0, value));
          }
        });
    Result result = Blocking.await(metadata.commit(commands));
    if (result.getCode() != ResultCode.OK) {
      throw new IOException("line " + number + " was not committed (" + result.getCode() + ")");
    }
  }
}
