// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;

/**
 * Speaks Hadoop's RPC without SASL, in front of the NameNode. A frame has its length, and then
 * Protocol Buffers, each with its length: the number of the call, the method, and the arguments.
 */
final class HdfsRelay extends StorageRelay {

  private static final int GREETING_BYTES = 7;

  private static final Map<String, Kind> KINDS =
      Map.of(
          "getListing", Kind.LIST,
          "getBlockLocations", Kind.READ,
          "create", Kind.WRITE,
          "rename", Kind.RENAME,
          "delete", Kind.DELETE);

  private final String host;
  private final int port;
  private final String root;

  /**
   * @param root the folder of the notes
   */
  HdfsRelay(String host, int port, String root) throws IOException {
    this.host = host;
    this.port = port;
    this.root = root;
  }

  @Override
  void serve(Socket client) throws IOException {
    List<CompletableFuture<Void>> open = new ArrayList<>();
    try (Socket storage = connect()) {
      storage.setTcpNoDelay(true);
      storage.getOutputStream().write(client.getInputStream().readNBytes(GREETING_BYTES));
      byte[] context = read(client);
      write(storage, context);
      int server = portIn(new String(context, ISO_8859_1));
      Connection connection = new Connection(client, storage, server);
      try {
        while (true) {
          byte[] frame = read(client);
          open.removeIf(CompletableFuture::isDone);
          open.add(inBackground(() -> connection.handle(frame)));
        }
      } finally {
        // A held call outlives its client.
        open.forEach(call -> call.exceptionally(broken -> null).join());
      }
    }
  }

  /** The client sees only the end of its connection, so the output must have the cause. */
  private Socket connect() throws IOException {
    try {
      return new Socket(host, port);
    } catch (IOException e) {
      System.out.println("The relay cannot reach the NameNode: " + e);
      throw e;
    }
  }

  private final class Connection {
    private final Socket client;
    private final Socket storage;
    private final int server;
    private final Map<Integer, CompletableFuture<byte[]>> answers = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> end;

    Connection(Socket client, Socket storage, int server) {
      this.client = client;
      this.storage = storage;
      this.server = server;
      end = inBackground(this::receive).exceptionally(broken -> null);
    }

    private void receive() throws IOException {
      try (client) {
        while (true) {
          byte[] frame = read(storage);
          CompletableFuture<byte[]> answer =
              answers.remove(number(field(part(ByteBuffer.wrap(frame)), 1)));
          if (answer != null) {
            answer.complete(frame);
          }
        }
      } catch (IOException e) {
        if (!storage.isClosed()) {
          System.out.println("The NameNode has closed a connection of the relay: " + e);
        }
        throw e;
      }
    }

    void handle(byte[] frame) throws IOException {
      ByteBuffer parts = ByteBuffer.wrap(frame);
      // The request has the number in zigzag encoding, and the answer without it.
      int id = number(field(part(parts), 3)) >>> 1;
      if (!parts.hasRemaining()) {
        // A ping.
        write(storage, frame);
        return;
      }
      Kind kind = KINDS.getOrDefault(text(part(parts), 1), Kind.OTHER);
      ByteBuffer arguments = part(parts);
      String file = kind == Kind.OTHER ? "" : file(text(arguments, 1));
      String target = kind == Kind.RENAME ? file(text(arguments, 2)) : "";
      pass(
          new StorageCall(kind, file, target, server),
          verdict ->
              write(client, verdict == Verdict.PASS ? forward(id, frame) : error(id, verdict)));
    }

    private byte[] forward(int id, byte[] frame) throws IOException {
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      answers.put(id, answer);
      write(storage, frame);
      CompletableFuture.anyOf(answer, end).join();
      return answer.getNow(error(id, Verdict.FAIL));
    }
  }

  private String file(String path) {
    return path.startsWith(root) ? path.substring(root.length()) : "";
  }

  private static byte[] error(int id, Verdict verdict) {
    boolean denied = verdict == Verdict.REFUSE;
    String type =
        denied ? "org.apache.hadoop.security.AccessControlException" : "java.io.IOException";
    ByteArrayOutputStream header = new ByteArrayOutputStream();
    // Fields 1 and 2 are the call and the status ERROR; 4 and 5 are the exception.
    for (int value : new int[] {1 << 3, id, 2 << 3, 1, (4 << 3) | 2}) {
      putNumber(header, value);
    }
    putPart(header, type.getBytes(UTF_8));
    putNumber(header, (5 << 3) | 2);
    putPart(header, (denied ? "Permission denied" : "Internal error").getBytes(UTF_8));
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    putPart(frame, header.toByteArray());
    return frame.toByteArray();
  }

  private static byte[] read(Socket from) throws IOException {
    DataInputStream in = new DataInputStream(from.getInputStream());
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return frame;
  }

  private static void write(Socket to, byte[] frame) throws IOException {
    byte[] all = ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array();
    synchronized (to) {
      to.getOutputStream().write(all);
    }
  }

  private static String text(ByteBuffer message, int wanted) {
    return UTF_8.decode(part(field(message, wanted))).toString();
  }

  /** The rest of the message from the value of a field. Earlier fields are numbers or texts. */
  private static ByteBuffer field(ByteBuffer message, int wanted) {
    ByteBuffer rest = message.duplicate();
    for (int tag = number(rest); tag >> 3 != wanted; tag = number(rest)) {
      if ((tag & 7) == 0) {
        number(rest);
      } else {
        part(rest);
      }
    }
    return rest;
  }

  private static ByteBuffer part(ByteBuffer in) {
    int length = number(in);
    ByteBuffer part = in.slice().limit(length);
    in.position(in.position() + length);
    return part;
  }

  private static int number(ByteBuffer in) {
    int value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  private static void putPart(ByteArrayOutputStream out, byte[] bytes) {
    putNumber(out, bytes.length);
    out.writeBytes(bytes);
  }

  private static void putNumber(ByteArrayOutputStream out, int value) {
    int rest = value;
    for (; rest > 0x7f; rest >>>= 7) {
      out.write((rest & 0x7f) | 0x80);
    }
    out.write(rest);
  }
}
