// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.logs;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;

/**
 * Reads parts of the log files of this server and of its interpreter processes. Reads no file
 * outside of Zeppelin's log directory, because an interpreter process can replace its log file by a
 * link. Thread-safe.
 */
public final class LogFiles {

  private static final int MAX_BYTES = 64 * 1024;
  private static final int TAIL_BYTES = 16 * 1024;
  private static final String OF_PROCESS = "zeppelin-interpreter-";

  private final Optional<Path> own;

  /**
   * @param own log file of this server; its directory is Zeppelin's log directory. Empty if unknown
   */
  public LogFiles(Optional<Path> own) {
    this.own = own.map(Path::toAbsolutePath);
  }

  /**
   * Reads the log file of this server.
   *
   * @param offset in bytes; negative for the end of the file
   * @throws RefusedException if the file cannot be read; the message gives the reason
   */
  public LogPart ofServer(long offset) throws RefusedException {
    return read(own(), "", offset);
  }

  /** Like {@link #ofServer}, for the log file of an interpreter process. */
  public LogPart ofProcess(Path file, long offset) throws RefusedException {
    return read(file, OF_PROCESS, offset);
  }

  private Path own() throws RefusedException {
    return own.orElseThrow(
        () ->
            new RefusedException(
                "The log file of this server is unknown. Start Zeppelin with its own script, or set"
                    + " -Dzeppelin.log.file"));
  }

  /**
   * @param prefix of the name of the file to which the path leads, or of a folder around it
   */
  private LogPart read(Path file, String prefix, long offset) throws RefusedException {
    try {
      Path real = file.toRealPath();
      Path logs = own().getParent().toRealPath();
      // A confined process has a directory of its own, and a user's name can have a slash.
      if (!real.startsWith(logs)
          || !("/" + logs.relativize(real)).contains("/" + prefix)
          || !Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS)) {
        throw new RefusedException(file + " is not a log file in Zeppelin's log directory");
      }
      try (SeekableByteChannel channel =
          Files.newByteChannel(real, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
        return read(channel, offset);
      }
    } catch (NoSuchFileException e) {
      throw new RefusedException("The log file " + file + " does not exist");
    } catch (IOException e) {
      throw new RefusedException("The log file " + file + " cannot be read: " + e.getMessage());
    }
  }

  private static LogPart read(SeekableByteChannel channel, long offset) throws IOException {
    long end = channel.size();
    long from = offset < 0 ? Math.max(0, end - TAIL_BYTES) : offset;
    if (from > end) {
      // Zeppelin has begun a new file since the caller read the last part.
      from = 0;
    }
    int length = (int) Math.min(MAX_BYTES, end - from);
    byte[] part = Channels.newInputStream(channel.position(from)).readNBytes(length);
    ByteBuffer bytes = ByteBuffer.wrap(part);
    // The part can begin with the last three bytes of a character.
    while (bytes.position() < Math.min(part.length, 3) && (part[bytes.position()] & 0xC0) == 0x80) {
      bytes.get();
    }
    CharBuffer text = CharBuffer.allocate(part.length);
    CharsetDecoder decoder =
        StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    // Leaves an incomplete last character for the next part.
    decoder.decode(bytes, text, false);
    if (text.position() == 0) {
      // Not text. Continue after it, so that a reader reaches the end.
      decoder.decode(bytes, text, true);
    }
    return new LogPart(text.flip().toString(), from + bytes.position(), end);
  }
}
