// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLDecoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.real.StorageCall.Kind;

/**
 * Speaks HTTP, with one request for each connection. Changes nothing that the client has signed.
 */
final class S3Relay extends StorageRelay {

  private final String host;
  private final int port;
  private final String root;

  /**
   * @param root the bucket and the folder of the notes
   */
  S3Relay(String host, int port, String root) throws IOException {
    this.host = host;
    this.port = port;
    this.root = root;
  }

  @Override
  void serve(Socket client) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
    OutputStream out = client.getOutputStream();
    StringBuilder lines = new StringBuilder();
    while (lines.indexOf("\r\n\r\n", lines.length() - 4) < 0) {
      lines.append((char) in.readUnsignedByte());
    }
    String head = lines.toString();
    if (!header(head, "Expect").isEmpty()) {
      out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
    }
    byte[] body = new byte[Integer.parseInt("0" + header(head, "Content-Length"))];
    in.readFully(body);
    pass(
        call(head),
        verdict -> {
          if (verdict == Verdict.PASS) {
            forward(head, body, out);
          } else if (verdict == Verdict.REFUSE) {
            out.write(error("403 Forbidden", "AccessDenied"));
          } else {
            out.write(error("500 Internal Server Error", "InternalError"));
          }
        });
  }

  private void forward(String head, byte[] body, OutputStream out) throws IOException {
    String closing =
        head.replaceAll("(?im)^(Expect|Connection):.*\r\n", "")
            .replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n");
    try (Socket storage = new Socket(host, port)) {
      storage.setTcpNoDelay(true);
      storage.getOutputStream().write(closing.getBytes(ISO_8859_1));
      storage.getOutputStream().write(body);
      out.write(storage.getInputStream().readAllBytes());
    }
  }

  private StorageCall call(String head) {
    String[] words = head.split(" ", 3);
    String file = file(words[1]);
    String source = header(head, "x-amz-copy-source");
    int server = portIn(header(head, "User-Agent"));
    if (!source.isEmpty()) {
      return new StorageCall(Kind.RENAME, file(source), file, server);
    }
    return new StorageCall(kind(words[0], file), file, "", server);
  }

  private static Kind kind(String method, String file) {
    switch (method) {
      case "GET":
        return file.isEmpty() ? Kind.LIST : Kind.READ;
      case "PUT":
        return Kind.WRITE;
      case "DELETE":
        return Kind.DELETE;
      default:
        return Kind.OTHER;
    }
  }

  private String file(String address) {
    String path = URLDecoder.decode(address.replaceFirst("\\?.*", ""), UTF_8);
    path = path.startsWith("/") ? path : "/" + path;
    return path.startsWith(root) ? path.substring(root.length()) : "";
  }

  private static String header(String head, String name) {
    Matcher line = Pattern.compile("(?im)^" + name + ": *(.*)$").matcher(head);
    return line.find() ? line.group(1) : "";
  }

  private static byte[] error(String status, String code) {
    String body = "<Error><Code>" + code + "</Code><Message>" + code + "</Message></Error>";
    return String.join(
            "\r\n",
            "HTTP/1.1 " + status,
            "Content-Type: application/xml",
            "Content-Length: " + body.length(),
            "Connection: close",
            "",
            body)
        .getBytes(ISO_8859_1);
  }
}
