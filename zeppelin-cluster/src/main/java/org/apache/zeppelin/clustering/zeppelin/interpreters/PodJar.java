// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.thrift.LibraryMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the small jar into pods. Their start script downloads the libraries of the interpreter
 * from a server, which lists the jar among them.
 */
@TouchesZeppelin("offer the small jar to the start script of a pod")
public final class PodJar {

  /**
   * The script saves a library in {@code /tmp/local-repo/SETTING}. One level up, the jar has the
   * same path in all pods.
   */
  private static final String LIBRARY = "../" + ProcessJars.SMALL;

  static final Path IN_POD = Path.of("/tmp/local-repo", ProcessJars.SMALL);

  private static final Logger LOGGER = LoggerFactory.getLogger(PodJar.class);

  private PodJar() {}

  public static List<LibraryMetadata> addTo(List<LibraryMetadata> libraries) {
    List<LibraryMetadata> all = new ArrayList<>(libraries);
    content()
        .ifPresent(
            bytes -> {
              CRC32 checksum = new CRC32();
              checksum.update(bytes);
              all.add(new LibraryMetadata(LIBRARY, checksum.getValue()));
            });
    return all;
  }

  /** The answer to a call of the event server; empty unless the call downloads the jar. */
  public static Optional<ByteBuffer> download(String method, Object[] arguments) {
    return method.equals("getLibrary") && LIBRARY.equals(arguments[1])
        ? content().map(ByteBuffer::wrap)
        : Optional.empty();
  }

  private static Optional<byte[]> content() {
    Optional<Path> jar = ProcessJars.small();
    try {
      return jar.isEmpty() ? Optional.empty() : Optional.of(Files.readAllBytes(jar.get()));
    } catch (IOException e) {
      LOGGER.warn("Jar not offered to a pod file={}: {}", jar.get(), e.toString());
      return Optional.empty();
    }
  }
}
