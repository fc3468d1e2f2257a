// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.ports.FreePorts;

/** The suite for logins with MIT's KDC and kinit, and with curl for the browser's part. */
public class KerberosIT extends HadoopLogin {

  private static final String SIGNED = "hadoop.auth";
  private static final Pattern SET_COOKIE = Pattern.compile("hadoop\\.auth=(\"[^\"]+\")");

  private Path file(String name) {
    return dir.resolveSibling(name);
  }

  /** No program reads the settings or the tickets of this machine. */
  @Override
  Map<String, String> variables() {
    String settings = file("krb5.conf").toString();
    return Map.of(
        "KRB5_CONFIG", settings, "KRB5_KDC_PROFILE", settings, "KRB5CCNAME", ticketsOf("nobody"));
  }

  private String ticketsOf(String user) {
    return "FILE:" + file(user + ".tickets");
  }

  @Override
  void start() throws Exception {
    int port = FreePorts.one();
    String address = "127.0.0.1:" + port;
    Path settings =
        Files.write(
            file("krb5.conf"),
            List.of(
                "[libdefaults]",
                "default_realm = EXAMPLE.COM",
                "dns_lookup_kdc = false",
                "dns_lookup_realm = false",
                "dns_canonicalize_hostname = false",
                "qualify_shortname = \"\"",
                "udp_preference_limit = 1",
                "[realms]",
                "EXAMPLE.COM = {",
                "kdc = " + address,
                "kdc_listen = 127.0.0.1:" + unusedForUdp(),
                "kdc_tcp_listen = " + address,
                "database_name = " + file("principals"),
                "key_stash_file = " + file("stash"),
                "}",
                "[logging]",
                "default = STDERR"));
    cluster.execute(List.of(program("kdb5_util"), "create", "-s", "-P", SECRET));
    for (String name : List.of("HTTP/localhost", "ann", "bob", "eve")) {
      cluster.execute(List.of(program("kadmin.local"), "add_principal", "-randkey", name));
      newKey(name, name.replace("HTTP/localhost", "http"));
    }
    String profile = "KRB5_KDC_PROFILE=" + settings;
    Path home = folder.newFolder().toPath();
    started(
        LocalProgram.start(
            home, port, "env", "KRB5_CONFIG=" + settings, profile, program("krb5kdc"), "-n"));
    for (String user : List.of("ann", "bob", "eve")) {
      as(user, program("kinit"), "-k", "-t", file(user + ".keytab").toString(), user);
    }
    Files.writeString(file("http.secret"), SECRET);
    startBalancer();
    launchWithHadoop(
        shiroOfPage(
            "Kerberos",
            Map.of(
                "zeppelin.example.com",
                "localhost",
                "/var/lib/zeppelin-secrets",
                dir.getParent().toString())),
        "--env",
        "JAVA_TOOL_OPTIONS=-Djava.security.krb5.conf=" + settings);
  }

  /** The KDC insists on UDP, by which {@link FreePorts} reserves its ports. */
  private static int unusedForUdp() throws IOException {
    try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void newKey(String principal, String keytab) throws Exception {
    String path = file(keytab + ".keytab").toString();
    cluster.execute(List.of(program("kadmin.local"), "ktadd", "-k", path, principal));
  }

  private String as(String user, String... command) throws Exception {
    List<String> all = new ArrayList<>(List.of("env", "KRB5CCNAME=" + ticketsOf(user)));
    all.addAll(List.of(command));
    return cluster.execute(all);
  }

  /** One server checks the ticket, and the next one gets only its cookie. */
  @Override
  HttpResponse<String> logIn(Visitor visitor, String user) throws Exception {
    String url = front + "/api/security/ticket";
    String answer = as(user, program("curl"), "-si", "--noproxy", "*", "--negotiate", "-u:", url);
    Matcher cookie = SET_COOKIE.matcher(answer);
    assertTrue(answer, cookie.find());
    return visitor.with(SIGNED, cookie.group(1)).get(url);
  }

  @Override
  void logInCommand(ProcessBuilder command) {
    command.environment().put("KRB5CCNAME", ticketsOf("ann"));
  }

  @Override
  String wantedLogin() {
    return "requires a Kerberos ticket: run kinit";
  }

  @Override
  void atTheEnd() throws Exception {
    Path facts =
        Files.writeString(file("facts.json"), CommandLine.at(dir, 1, 0, "doctor", "--facts"));
    Files.writeString(file("http.secret"), "another secret");
    newKey("HTTP/localhost", "http");
    String report = CommandLine.at(dir, 2, 1, "doctor", "--compare", facts.toString());
    for (String setting : List.of("signatureSecretFile", "keytab")) {
      assertTrue(report, report.contains("kerberos." + setting + " in conf/shiro.ini differs"));
    }
  }
}
