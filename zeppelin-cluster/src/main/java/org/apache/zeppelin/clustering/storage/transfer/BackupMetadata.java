// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.BackupBatch;

/**
 * The file of a backup with the rows for which Zeppelin has no file, such as ended runs and API
 * tokens. Each line is a {@link BackupBatch}, encrypted like the credentials. Pure functions.
 */
final class BackupMetadata {

  static final String FILE = "cluster-metadata.jsonl";

  private BackupMetadata() {}

  /** Returns the content of the file. */
  static byte[] of(MetadataView view, CredentialsFile credentials) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (BackupBatch batch : BackupBatch.allOf(view)) {
      // Zeppelin encrypts in the encoding of its platform.
      String json = new String(NoteFiles.ascii(batch.toJson().getBytes(UTF_8)), UTF_8);
      file.write((credentials.encrypt(json) + "\n").getBytes(UTF_8));
    }
    return file.toByteArray();
  }

  /**
   * @throws IOException if a line cannot be read
   */
  static List<BackupBatch> read(byte[] file, CredentialsFile credentials) throws IOException {
    List<BackupBatch> batches = new ArrayList<>();
    for (String line : new String(file, UTF_8).lines().toArray(String[]::new)) {
      batches.add(BackupBatch.parse(line.startsWith("{") ? line : credentials.decrypt(line)));
    }
    return batches;
  }
}
