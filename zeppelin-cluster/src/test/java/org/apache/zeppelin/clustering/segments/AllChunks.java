// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.segments;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads all that is in the files of a note: also the chunks that no text needs. */
public final class AllChunks {
  private AllChunks() {}

  public static String of(SegmentStore store, String noteId) throws IOException {
    StringBuilder all = new StringBuilder();
    for (SegmentRef segment : store.present(noteId)) {
      store.read(
          noteId,
          segment,
          file -> {
            List<StoredChunk> chunks = file.manifest().chunks();
            for (int i = 0; i < chunks.size(); i++) {
              byte[] chunk = new byte[chunks.get(i).length()];
              file.copy(new Run(0, i, 1, chunk.length), chunk, 0);
              all.append(new String(chunk, StandardCharsets.ISO_8859_1));
            }
            return null;
          });
    }
    return all.toString();
  }
}
