// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.apache.zeppelin.clustering.hooks.BodyParts;
import org.apache.zeppelin.clustering.hooks.ClusterNotes;
import org.apache.zeppelin.clustering.storage.transfer.AsciiJson;
import org.apache.zeppelin.clustering.storage.transfer.FieldFilter;

/**
 * Zeppelin's answer to an export, made from a stored note that is not parsed. It is kept in a file
 * without a name, which is freed after the last part or with this object. Thread-safe.
 */
public final class ExportBody implements BodyParts {

  private static final String PERSONAL = '"' + ClusterNotes.PERSONAL_FIELD + '"';

  /** The fields that no user gets. */
  private static final List<String> PRIVATE =
      List.of("  " + PERSONAL + ":", FieldFilter.JOBS, FieldFilter.RECEIPTS);

  private static final String PERSONALISED = "\"personalizedMode\": \"true\"";

  /** In a personalised note, also the state that the processes of all users have left. */
  private static final List<String> PRIVATE_IF_PERSONALISED =
      Stream.concat(PRIVATE.stream(), Stream.of("  \"angularObjects\":", "      \"apps\":"))
          .collect(Collectors.toList());

  private final RandomAccessFile file;
  private final long bytes;

  /**
   * @param directory for a temporary file; not /tmp, which paragraphs can read
   * @throws IOException also if the personal copies of users cannot be left out
   */
  public ExportBody(Streamed stored, Charset encoding, Path directory) throws IOException {
    Path name = Files.createTempFile(directory, "zeppelin-export-", null);
    try {
      // The mode follows these fields in the text.
      if (write(name, AsciiJson.of(stored, encoding), PRIVATE)) {
        write(name, AsciiJson.of(stored, encoding), PRIVATE_IF_PERSONALISED);
      }
      this.bytes = Files.size(name);
      this.file = new RandomAccessFile(name.toFile(), "r");
    } finally {
      Files.delete(name);
    }
  }

  /** Returns true if the note is personalised. */
  private static boolean write(Path name, Streamed.Producer note, List<String> without)
      throws IOException {
    try (OutputStream out = Files.newOutputStream(name)) {
      out.write("{\"status\":\"OK\",\"message\":\"\",\"body\":\"".getBytes(UTF_8));
      Quoted body = new Quoted(out);
      FieldFilter.without(without, note).writeTo(body);
      out.write("\"}".getBytes(UTF_8));
      return body.personalised;
    }
  }

  @Override
  public long bytes() {
    return bytes;
  }

  @Override
  public int count() {
    return (int) ((bytes - 1) / PART_CHARS + 1);
  }

  @Override
  public synchronized byte[] part(int number) throws IOException {
    long start = (long) number * PART_CHARS;
    byte[] part = new byte[(int) Math.min(PART_CHARS, bytes - start)];
    file.seek(start);
    file.readFully(part);
    if (number == count() - 1) {
      file.close();
    }
    return part;
  }

  /** Writes ASCII as the content of a JSON string. */
  private static final class Quoted extends OutputStream {
    private final OutputStream out;

    /** The end of the last part, in which the name of a field can have begun. */
    private String tail = "";

    private boolean personalised;

    private Quoted(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] part, int offset, int length) throws IOException {
      String text = new String(part, offset, length, UTF_8);
      String seen = tail + text;
      if (seen.contains(PERSONAL)) {
        throw new IOException(
            "The note is not exported: its file has another layout than Zeppelin's, so the personal"
                + " results of users cannot be left out. Ask an administrator for the file");
      }
      personalised |= seen.contains(PERSONALISED);
      int longest = Math.max(PERSONAL.length(), PERSONALISED.length());
      tail = seen.substring(Math.max(0, seen.length() - longest));
      byte[] quoted = new JsonPrimitive(text).toString().getBytes(UTF_8);
      out.write(quoted, 1, quoted.length - 2);
    }
  }
}
