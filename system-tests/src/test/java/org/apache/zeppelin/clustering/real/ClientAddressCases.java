// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The audit log has the address of a client that claims another one. */
public class ClientAddressCases {

  /** The load balancers have the address 127.0.0.1. */
  private static final String CLIENT = "127.0.0.2";

  private static final List<String> CLAIMS =
      List.of(
          "",
          "X-Forwarded-For: 127.0.0.66\r\n",
          "X-Forwarded-For: 127.0.0.66, 127.0.0.67\r\nX-Forwarded-For: 127.0.0.68\r\n",
          "Forwarded: for=127.0.0.66\r\n");

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void atAServer() throws Exception {
    assertRealAddress(SHARED.cluster().url(1));
  }

  @Test
  public void behindNginx() throws Exception {
    try (Balancer front =
        Balancer.nginx(
            LocalProgram.require("nginx"),
            SHARED.cluster(),
            UsersIT.SERVERS,
            folder.getRoot().toPath(),
            ClientAddressCases::withoutThirdServer)) {
      assertRealAddress(front.url());
    }
  }

  @Test
  public void behindHaproxy() throws Exception {
    try (Balancer front =
        Balancer.haproxy(
            LocalProgram.require("haproxy"),
            SHARED.cluster(),
            UsersIT.SERVERS,
            folder.getRoot().toPath(),
            ClientAddressCases::withoutThirdServer)) {
      assertRealAddress(front.url());
    }
  }

  private static String withoutThirdServer(String configuration) {
    return configuration.replaceAll(".*host3:8080.*", "");
  }

  private static void assertRealAddress(String url) throws Exception {
    for (String claim : CLAIMS) {
      String user = UUID.randomUUID().toString();
      String form = "userName=" + user + "&password=wrong";
      String request =
          "POST /api/login HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
              + claim
              + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: "
              + form.length()
              + "\r\n\r\n"
              + form;
      InetAddress server = InetAddress.getByName("127.0.0.1");
      try (Socket socket =
          new Socket(server, URI.create(url).getPort(), InetAddress.getByName(CLIENT), 0)) {
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        socket.getInputStream().readAllBytes();
      }
      String line = SHARED.cluster().await(user, () -> lines(user), all -> !all.isEmpty()).get(0);
      assertEquals(
          line, CLIENT, new Gson().fromJson(line, JsonObject.class).get("client").getAsString());
    }
  }

  private static List<String> lines(String user) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int server = 1; server <= UsersIT.SERVERS; server++) {
      lines.addAll(AuditCases.file(SHARED.dir(), server));
    }
    lines.removeIf(line -> !line.contains(user));
    return lines;
  }
}
