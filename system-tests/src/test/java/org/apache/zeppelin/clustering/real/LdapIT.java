// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Texts.assertHas;
import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.apache.zeppelin.clustering.real.Visitor.location;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.ports.FreePorts;

/** conf/shiro-ldap.ini with slapd and nginx. The servers have HTTPS and a context path. */
public class LdapIT extends DirectoryLogin {

  private static final String CONTEXT = "/team/zeppelin";
  private static final String BASE = "dc=example,dc=com";

  /** More than Zeppelin reads by default. */
  private static final int TEAMS_OF_JOE = 150;

  private String address;

  @Override
  String url(int server) {
    return "https://localhost:" + port(server) + CONTEXT;
  }

  @Override
  void beforeKill(int server) throws Exception {
    Visitor joe = new Visitor();
    HttpResponse<String> begin = joe.get(front + "/api/security/ticket");
    assertEquals(front + "/api/login", location(302, begin));
    HttpResponse<String> login = expect(200, logIn(joe, "joe"));
    assertNotEquals(server(begin), server(login));
    assertCookie(login, joe.cookie(COOKIE), "Secure", "HttpOnly");
    String roles = ticket(joe, front).get("roles").getAsString();
    assertEquals(roles, TEAMS_OF_JOE, roles.split(",", -1).length);
    // A condition in the search text must not show whether two entries of the directory meet it.
    for (String name : List.of("", "nobody")) {
      String search = front + "/api/security/userlist/%29%28cn%3D" + name;
      assertHas(expect(200, joe.get(search)).body(), "\"users\":[]");
    }
    assertHas(expect(200, joe.get(front + "/api/security/userlist/an")).body(), "ann");
    expect(403, new Visitor().form(front + "/api/login", "userName=ann&password=wrong"));
  }

  @Override
  void afterLogout(HttpResponse<String> logout) throws Exception {
    assertCookie(logout, "deleteMe", "Max-Age=0");
    // The command line has logged in too.
    assertAudited(
        List.of(
            "ann login ok",
            "ann login ok",
            "ann login refused",
            "ann logout ok",
            "bob login ok",
            "eve login ok",
            "joe login ok"),
        "of-ann",
        bob.cookie(COOKIE),
        ticket(bob, front).get("ticket").getAsString());
  }

  @Override
  void removeRolesOfMax() throws Exception {
    removeMember(
        address,
        "cn=root," + BASE,
        "uid=max,ou=people," + BASE,
        "cn=zeppelin-admins,ou=groups," + BASE,
        "cn=analysts,ou=groups," + BASE);
  }

  /** A browser keeps the last of several cookies with the same name and path. */
  private static void assertCookie(HttpResponse<String> answer, String value, String... flags) {
    String last =
        answer.headers().allValues("Set-Cookie").stream()
            .filter(cookie -> cookie.startsWith(COOKIE + "="))
            .reduce((first, second) -> second)
            .orElseThrow();
    List<String> parts = List.of(last.split("; "));
    assertTrue(last, parts.containsAll(List.of(COOKIE + "=" + value, "Path=" + CONTEXT)));
    assertTrue(last, parts.containsAll(List.of(flags)));
  }

  @Override
  void start() throws Exception {
    Balancer nginx =
        started(
            Balancer.nginx(
                program("nginx"), cluster, SERVERS, folder.newFolder().toPath(), this::withTls));
    front = nginx.url().replace("http:", "https:") + CONTEXT;
    address = slapd();
    String shiro =
        shiro(
            "shiro-ldap.ini",
            Map.of("ldaps://ldap.example.com:636", address, LOGIN_URL, WITH_CACHE));
    Path keys = key.resolveSibling("keys.p12");
    openssl(
        "pkcs12 -export -inkey "
            + key
            + (" -in " + certificate + " -out " + keys)
            + (" -passout pass:" + SECRET));
    List<String> settings =
        new ArrayList<>(
            List.of(
                "zeppelin.server.context.path=" + CONTEXT,
                "zeppelin.ssl=true",
                "zeppelin.ssl.keystore.path=" + keys,
                "zeppelin.ssl.keystore.type=PKCS12",
                "zeppelin.ssl.keystore.password=" + SECRET));
    for (int server = 1; server <= SERVERS; server++) {
      settings.add(server + ":zeppelin.server.ssl.port=" + port(server));
    }
    List<String> options = new ArrayList<>(List.of(SHORT_AGE));
    settings.forEach(setting -> options.addAll(List.of("--set", setting)));
    launch(SERVERS, shiro, options.toArray(new String[0]));
  }

  /** Changes the configuration of nginx as its comments say. */
  private String withTls(String text) {
    return text.replaceFirst("(listen 127[0-9.:]*);", "$1 ssl;")
        .replace("#ssl_", "ssl_")
        .replace("proxy_pass http:", "proxy_pass https:")
        .replace("#proxy_ssl_", "proxy_ssl_")
        .replace("zeppelin.example.com", "localhost")
        .replaceAll("/etc/ssl/zeppelin(-ca)?\\.pem", certificate.toString())
        .replace("/etc/ssl/zeppelin.key", key.toString());
  }

  /** Starts the directory server, and returns its address. */
  private String slapd() throws Exception {
    String slapd = program("slapd");
    Path home = folder.newFolder("slapd").toPath();
    Path conf =
        Files.write(
            home.resolve("slapd.conf"),
            List.of(
                "include /etc/ldap/schema/core.schema",
                "modulepath /usr/lib/ldap",
                "moduleload back_mdb",
                "database mdb",
                "directory " + home,
                "suffix " + BASE,
                "rootdn cn=root," + BASE,
                "rootpw " + SECRET,
                "access to attrs=userPassword by anonymous auth",
                "access to * by dn.exact=cn=zeppelin," + BASE + " read"));
    List<String> entries = new ArrayList<>();
    entries.add("dn: " + BASE + "\nobjectClass: dcObject\nobjectClass: organization\no: Example\n");
    entries.add(entry("cn=zeppelin", "person", "sn: zeppelin", "userPassword: " + SECRET));
    entries.add(entry("ou=people", "organizationalUnit"));
    entries.add(entry("ou=groups", "organizationalUnit"));
    for (String user : List.of("ann", "bob", "eve", "joe", "max", "kim", "lee")) {
      entries.add(
          entry(
              "uid=" + user + ",ou=people",
              "person",
              "objectClass: uidObject",
              "cn: " + user,
              "sn: " + user,
              "userPassword: of-" + user));
    }
    // The two groups that grant rights are the last of 1,000. slapd returns at most 500.
    for (int team = 0; team < 998; team++) {
      entries.add(
          entry(
              "cn=team" + team + ",ou=groups",
              "groupOfNames",
              member(team < TEAMS_OF_JOE ? "joe" : "other")));
    }
    entries.add(
        entry("cn=zeppelin-admins,ou=groups", "groupOfNames", member("ann"), member("max")));
    entries.add(
        entry(
            "cn=analysts,ou=groups",
            "groupOfNames",
            member("ann"),
            member("bob"),
            member("max"),
            member("kim"),
            member("lee")));
    Path ldif = Files.write(home.resolve("entries.ldif"), entries);
    cluster.execute(List.of(slapd, "-T", "add", "-f", conf.toString(), "-l", ldif.toString()));
    int port = FreePorts.one();
    String url = "ldap://127.0.0.1:" + port;
    directory =
        started(LocalProgram.start(home, port, slapd, "-d", "0", "-f", conf.toString(), "-h", url));
    return url;
  }

  private static String entry(String name, String type, String... attributes) {
    List<String> lines = new ArrayList<>(List.of("dn: " + name + "," + BASE));
    lines.add("objectClass: " + type);
    lines.addAll(List.of(attributes));
    return String.join("\n", lines) + "\n";
  }

  private static String member(String user) {
    return "member: uid=" + user + ",ou=people," + BASE;
  }
}
