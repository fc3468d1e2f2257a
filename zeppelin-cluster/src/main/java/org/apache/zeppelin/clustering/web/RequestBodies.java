// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.words.Words;

/** Reads the body of each REST call, and checks its limits before anything parses it. */
public final class RequestBodies {

  /** Room for all that a call has besides a file or parameters. */
  private static final long SPARE_BYTES = 1 << 20;

  /** A client can write each character of two bytes as an escape of six. */
  private static final long ESCAPES = 3;

  private static final long MAX_ARRAY_BYTES = 1 << 30;

  /** These routes take no note, and some of their calls need no login. */
  private static final Set<String> SMALL = Set.of("cluster", "login", "version");

  private final int fileBytes;
  private final int parameterBytes;
  private final LongSupplier noteBytes;

  /**
   * @param fileBytes the limit of an imported file
   * @param parameterBytes the limit of the parameters of a run
   * @param noteBytes the size of the largest note that all heaps allow
   */
  public RequestBodies(int fileBytes, int parameterBytes, LongSupplier noteBytes) {
    this.fileBytes = fileBytes;
    this.parameterBytes = parameterBytes;
    this.noteBytes = noteBytes;
  }

  /**
   * @param path the part after {@code /api/}, still URL-encoded
   * @param declared the length in the header; negative if there is none
   * @throws IllegalArgumentException if the body is beyond a limit, with a message for the user
   */
  public byte[] read(String path, long declared, InputStream body) throws IOException {
    List<String> route = List.of(NoteRequests.parts(path));
    boolean imports = route.equals(List.of("cluster", "import"));
    boolean small = SMALL.contains(route.get(0));
    long allowed =
        small
            ? ESCAPES * (imports ? fileBytes : parameterBytes) + SPARE_BYTES
            : noteBytes.getAsLong();
    int limit = (int) Math.min(allowed, MAX_ARRAY_BYTES);
    byte[] bytes = body.readNBytes(declared > limit ? 0 : limit);
    // Reads to the end, because a client that is still sending would not receive the refusal.
    if (body.transferTo(OutputStream.nullOutputStream()) > 0) {
      throw new IllegalArgumentException(
          imports
              ? ClusterActions.tooLarge(fileBytes)
              : "The request body is larger than "
                  + Words.size(limit)
                  + (small ? "" : ". Remove results from the note, or raise -Xmx on all servers"));
    }
    if (JsonDepth.tooDeep(bytes)) {
      throw new IllegalArgumentException(
          "The request body nests deeper than " + JsonDepth.MAX + " levels");
    }
    return bytes;
  }
}
