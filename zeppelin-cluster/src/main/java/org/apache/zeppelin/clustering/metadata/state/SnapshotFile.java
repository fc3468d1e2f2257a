// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Lineage;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.ClientResults;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.Session;
import org.apache.zeppelin.clustering.metadata.wire.SnapshotHeader;
import org.apache.zeppelin.clustering.migration.LockRecords;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.migration.OldLogs;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;

/**
 * Writes and reads snapshots of the state. A file consists of:
 *
 * <ol>
 *   <li>eight magic bytes
 *   <li>Thrift structs, each after its length in four bytes: the header, the entries, the sessions,
 *       the clients
 *   <li>the CRC32C of everything before, in four bytes
 * </ol>
 */
public final class SnapshotFile {

  private static final byte[] MAGIC = {'Z', 'C', 'M', 'E', 'T', 'A', '\r', '\n'};

  private SnapshotFile() {}

  /** Writes the file and flushes it to disk (fsync). Replaces an existing file. */
  public static void write(MetadataState state, long term, Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      OutputStream buffered = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
      DataOutputStream out = new DataOutputStream(new CheckedOutputStream(buffered, crc));
      List<ClientResults> clients = state.clients();
      out.write(MAGIC);
      SnapshotHeader header =
          new SnapshotHeader(
              state.format().number(),
              term,
              state.index(),
              state.entryTree().size(),
              state.sessionTree().size(),
              clients.size());
      if (OldFormats.isNamed(state.format())) {
        header.setRelease(state.format().release());
      }
      if (OldLogs.hasLives(state.format())) {
        header.setLives(state.lineage().lives());
      }
      writeStruct(out, header);
      for (Entry entry : state.entryTree().values()) {
        writeStruct(out, entry);
      }
      for (Session session : state.sessionTree().values()) {
        writeStruct(out, session);
      }
      for (ClientResults client : clients) {
        writeStruct(out, client);
      }
      out.flush();
      channel.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).flip());
      channel.force(true);
    }
  }

  /**
   * Reads and verifies the file.
   *
   * @param understood the highest format that this server supports
   * @throws IOException if the file is missing or damaged; the message names the file
   * @throws MetadataException if the file has a later format; the message names the release to
   *     install
   */
  public static MetadataState read(Path file, long term, long index, int understood)
      throws IOException {
    long length = Files.size(file);
    // Verify the checksum before any content is used.
    verifySum(file, length);
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
      byte[] magic = in.readNBytes(MAGIC.length);
      require(Arrays.equals(magic, MAGIC), file, "it has no snapshot header");
      SnapshotHeader header = Codec.decode(readBytes(in, length), new SnapshotHeader());
      Format format =
          new Format(
              header.getFormat(),
              header.isSetRelease() ? header.getRelease() : OldFormats.UNNAMED.release());
      format.require(understood);
      require(
          header.getTerm() == term && header.getIndex() == index,
          file,
          "it has term " + header.getTerm() + " and index " + header.getIndex());
      List<Entry> entries = readAll(in, length, header.getEntries(), Entry::new);
      entries.replaceAll(LockRecords::entry);
      List<Session> sessions = readAll(in, length, header.getSessions(), Session::new);
      List<ClientResults> clients = readAll(in, length, header.getClients(), ClientResults::new);
      require(in.readAllBytes().length == Integer.BYTES, file, "its header has wrong counts");
      Lineage lineage = header.isSetLives() ? Lineage.of(header.getLives()) : Lineage.NONE;
      return MetadataState.of(index, format, lineage, entries, sessions, clients);
    } catch (IllegalArgumentException | EOFException e) {
      throw new IOException("Snapshot " + file + " is damaged: " + e.getMessage(), e);
    }
  }

  private static void verifySum(Path file, long length) throws IOException {
    require(length > MAGIC.length + Integer.BYTES, file, "it has only " + length + " bytes");
    CRC32C crc = new CRC32C();
    long left = length - Integer.BYTES;
    byte[] chunk = new byte[1 << 16];
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      while (left > 0) {
        int count = in.read(chunk, 0, (int) Math.min(chunk.length, left));
        require(count > 0, file, "it was truncated while it was read");
        crc.update(chunk, 0, count);
        left -= count;
      }
      require(in.readInt() == (int) crc.getValue(), file, "its checksum does not match");
    }
  }

  private static void require(boolean valid, Path file, String fault) throws IOException {
    if (!valid) {
      throw new IOException("Snapshot " + file + " is damaged: " + fault);
    }
  }

  private static void writeStruct(DataOutputStream out, TBase<?, ?> struct) throws IOException {
    byte[] bytes = Codec.encode(struct);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] readBytes(DataInputStream in, long limit) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > limit) {
      throw new IllegalArgumentException("a length of " + length + " is invalid");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  private static <T extends TBase<?, ?>> List<T> readAll(
      DataInputStream in, long limit, int count, Supplier<T> empty) throws IOException {
    List<T> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(Codec.decodeWhole(readBytes(in, limit), empty.get()));
    }
    return all;
  }
}
