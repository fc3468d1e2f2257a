// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.apache.zeppelin.clustering.threads.DaemonThreads;

/**
 * A page for benchmarks that keeps only the size and the end of a long message. Two hundred {@link
 * Watcher}s would take more processor time than the servers, which real browsers do not share. Like
 * a browser, it asks for compression.
 */
final class NoteReader implements AutoCloseable {

  private static final Gson GSON = new Gson();
  private static final int PING_SECONDS = 10;

  /** Only notes have messages, or first parts of messages, that are longer. */
  private static final int SHORT_BYTES = 16_000;

  /** The name and the id of a note follow its paragraphs. */
  private static final int END_CHARS = 2_000;

  // The fields of a frame, from RFC 6455.
  private static final int FINAL = 0x80;
  private static final int MASKED = 0x80;
  private static final int OPCODE = 0x0f;
  private static final int TEXT = 1;
  private static final int LENGTH_16 = 126;
  private static final int LENGTH_64 = 127;
  private static final int HEADER_BYTES = 8;

  /** RFC 7692 leaves this out at the end of each message. */
  private static final byte[] EMPTY_BLOCK = {0, 0, -1, -1};

  private final Inflater inflater = new Inflater(true);
  private final Socket socket;
  private final DataInputStream in;
  private final JsonObject ticket;
  private final boolean scripted;
  private final PageProtocol script = new PageProtocol();
  private final byte[] buffer = new byte[4 * SHORT_BYTES];
  private volatile CompletableFuture<Long> came = new CompletableFuture<>();
  private volatile long expectedBytes;
  private volatile String expectedText;
  private long bytes;
  private String end = "";

  /** The bytes in the buffer. */
  private int filled;

  /**
   * The first character of the websocket message that is arriving; 0 until it is known to be long.
   */
  private int kind;

  NoteReader(RealCluster user, int server, boolean scripted)
      throws IOException, InterruptedException {
    URI url = URI.create(user.url(server));
    this.ticket = user.get(server, "/security/ticket").getAsJsonObject();
    this.scripted = scripted;
    this.socket = new Socket(url.getHost(), url.getPort());
    socket.setTcpNoDelay(true);
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), buffer.length));
    upgrade(url);
    if (scripted) {
      send(PageProtocol.HELLO);
    }
    DaemonThreads.start("reader", this::read);
    pingLater();
  }

  private void upgrade(URI url) throws IOException {
    String request =
        String.join(
            "\r\n",
            "GET /ws HTTP/1.1",
            "Host: " + url.getAuthority(),
            "Origin: " + url,
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
            "\r\n");
    socket.getOutputStream().write(request.getBytes(UTF_8));
    StringBuilder answer = new StringBuilder();
    while (answer.indexOf("\r\n\r\n") < 0) {
      answer.append((char) in.readUnsignedByte());
    }
    if (answer.indexOf("HTTP/1.1 101") != 0 || answer.indexOf("permessage-deflate") < 0) {
      throw new IOException("Cannot open a compressed websocket to " + url + ": " + answer);
    }
  }

  private void pingLater() {
    CompletableFuture.delayedExecutor(PING_SECONDS, TimeUnit.SECONDS)
        .execute(
            () -> {
              if (!socket.isClosed()) {
                say("PING", Map.of());
                pingLater();
              }
            });
  }

  /** The arrival time of the next long message, which must have this size and text at its end. */
  CompletableFuture<Long> next(int megabytes, String text) {
    expectedBytes = megabytes * 1_000_000L;
    expectedText = text;
    came = new CompletableFuture<>();
    return came;
  }

  void say(String op, Map<String, String> data) {
    JsonObject message = ticket.deepCopy();
    message.addProperty("op", op);
    message.add("data", GSON.toJsonTree(data));
    if (scripted && op.equals("GET_NOTE")) {
      script.mark(message);
    }
    send(message.toString());
  }

  /** Takes up to 64 kB. */
  private synchronized void send(String text) {
    byte[] payload = text.getBytes(UTF_8);
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + payload.length);
    frame.put((byte) (FINAL | TEXT)).put((byte) (MASKED | Math.min(payload.length, LENGTH_16)));
    if (payload.length >= LENGTH_16) {
      frame.putShort((short) payload.length);
    }
    // A mask of zeros changes nothing.
    frame.putInt(0).put(payload);
    try {
      socket.getOutputStream().write(frame.array(), 0, frame.position());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void read() {
    try {
      while (!socket.isClosed()) {
        readFrame();
      }
    } catch (IOException | DataFormatException e) {
      came.completeExceptionally(e);
    } finally {
      inflater.end();
      close();
    }
  }

  private void readFrame() throws IOException, DataFormatException {
    int head = in.readUnsignedByte();
    long left = in.readUnsignedByte();
    if (left >= LENGTH_16) {
      left = left == LENGTH_64 ? in.readLong() : in.readUnsignedShort();
    }
    byte[] payload = in.readNBytes(Math.toIntExact(left));
    if ((head & OPCODE) > TEXT) {
      return;
    }
    inflate(payload);
    if ((head & FINAL) != 0) {
      inflate(EMPTY_BLOCK);
      emptyBuffer();
      if (kind != 0 && kind != '+') {
        arrived();
      }
      kind = 0;
    }
  }

  private void inflate(byte[] compressed) throws DataFormatException {
    inflater.setInput(compressed);
    int count;
    do {
      count = inflater.inflate(buffer, filled, buffer.length - filled);
      filled += count;
      if (filled == buffer.length) {
        emptyBuffer();
      }
    } while (count > 0);
  }

  private void emptyBuffer() {
    boolean first = kind == 0;
    if (first && (filled > SHORT_BYTES || buffer[0] == '.')) {
      kind = buffer[0];
    }
    if (kind != 0) {
      keep(first && kind != '{', filled);
    }
    filled = 0;
  }

  /** A part for the script begins with its number and a space. */
  private void keep(boolean numbered, int count) {
    int from = Math.max(0, count - END_CHARS);
    String more = new String(buffer, from, count - from, ISO_8859_1);
    end += numbered && from == 0 ? more.substring(more.indexOf(' ') + 1) : more;
    end = end.substring(Math.max(0, end.length() - END_CHARS));
    bytes += count;
  }

  private void arrived() {
    if (bytes >= expectedBytes && end.contains(expectedText)) {
      bytes = 0;
      came.complete(System.nanoTime());
    } else {
      came.completeExceptionally(new IOException("Got " + bytes + " bytes that end in " + end));
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
