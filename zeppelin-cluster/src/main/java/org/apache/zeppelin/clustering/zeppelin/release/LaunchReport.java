// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;

/**
 * Reports which launch a process is, and whether the server that gets its events still works.
 *
 * <p>This class runs in the interpreter process. The process asks its server itself, because a
 * clone of a cluster may have no route to the original. Zeppelin's client for events has no
 * timeout, and its Thrift classes are relocated, so this class writes the call.
 */
@TouchesZeppelin("ask a process for its launch and its manager")
public final class LaunchReport {

  /** The call to the event server, and its argument. */
  public static final String METHOD = "getResource";

  public static final String QUESTION = "zeppelin-cluster: manager";

  private static final int CONNECT_MILLIS = 1_000;
  private static final int ANSWER_MILLIS = 2_000;
  private static final int MOST_BYTES = 64;
  private static final Pattern PARENT = Pattern.compile("(?m)^PPid:\\s+([0-9]+)$");

  // Thrift's binary protocol.
  private static final int CALL = 0x80010001;
  private static final int REPLY = 0x80010002;
  private static final byte STRING = 11;
  private static final byte STOP = 0;

  private LaunchReport() {}

  /** Its own pid, and on Linux those of its ancestors. Java 8 has no ProcessHandle. */
  static String pids() {
    String pid = ManagementFactory.getRuntimeMXBean().getName().split("@", 2)[0];
    StringBuilder all = new StringBuilder(pid);
    for (pid = parent(pid); !pid.equals("0"); pid = parent(pid)) {
      all.append(' ').append(pid);
    }
    return all.toString();
  }

  private static String parent(String pid) {
    try {
      byte[] status = Files.readAllBytes(Paths.get("/proc", pid, "status"));
      Matcher parent = PARENT.matcher(new String(status, StandardCharsets.ISO_8859_1));
      return parent.find() ? parent.group(1) : "0";
    } catch (IOException unknown) {
      return "0";
    }
  }

  /**
   * Returns the sign of the server that gets the events; empty if it gives none.
   *
   * @param host unless empty, replaces that of this server
   * @param port likewise
   */
  static String manager(Thread server, String host, String port) {
    return sign(
        host.isEmpty() ? String.valueOf(ProcessServer.EVENT_HOST.read(server)) : host,
        port.isEmpty() ? (Integer) ProcessServer.EVENT_PORT.read(server) : Integer.valueOf(port));
  }

  private static String sign(String host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      DataOutputStream out =
          new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      out.writeInt(CALL);
      write(out, METHOD);
      out.writeInt(1);
      out.writeByte(STRING);
      out.writeShort(1);
      write(out, QUESTION);
      out.writeByte(STOP);
      out.flush();
      DataInputStream in = new DataInputStream(socket.getInputStream());
      boolean success =
          in.readInt() == REPLY
              && read(in).equals(METHOD)
              && in.readInt() == 1
              && in.readByte() == STRING
              && in.readShort() == 0;
      String sign = success ? read(in) : "";
      return sign.matches("[0-9a-f]+") && in.readByte() == STOP ? sign : "";
    } catch (IOException e) {
      return "";
    }
  }

  private static void write(DataOutputStream out, String ascii) throws IOException {
    out.writeInt(ascii.length());
    out.writeBytes(ascii);
  }

  private static String read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MOST_BYTES) {
      throw new IOException("The answer has a text of " + length + " bytes");
    }
    byte[] text = new byte[length];
    in.readFully(text);
    return new String(text, StandardCharsets.US_ASCII);
  }
}
