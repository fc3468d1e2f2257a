// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.body;
import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.directory.BasicAttributes;
import javax.naming.directory.DirContext;
import javax.naming.ldap.LdapContext;
import org.apache.shiro.realm.ldap.JndiLdapContextFactory;

/**
 * Adds to the suite what a directory server can do: remove a role, answer late, hang and end. The
 * directory also has max with both roles, and the analysts kim and lee.
 */
public abstract class DirectoryLogin extends CompanyLogin {

  static final String[] SHORT_AGE = {"--set", "zeppelin.cluster.login.roles.max.age.ms=1000"};

  /** Replaces a line of each example. Zeppelin's template suggests this cache. */
  static final String LOGIN_URL = "shiro.loginUrl = /api/login";

  static final String WITH_CACHE =
      LOGIN_URL
          + "\ncacheManager = org.apache.shiro.cache.MemoryConstrainedCacheManager"
          + "\nsecurityManager.cacheManager = $cacheManager";

  private static final String NO_ROLES = "Cannot read the roles of user lee";
  private static final String OF_ADMINS = "/api/interpreter/setting";

  LocalProgram directory;

  /** Removes max from both groups. */
  abstract void removeRolesOfMax() throws Exception;

  @Override
  void atTheEnd() throws Exception {
    String near = url(running.get(0));
    String owner = url(running.get(1));
    note = noteForAnalysts(running.get(1));
    // The owner of the note has not read the roles of these two.
    Visitor kim = new Visitor();
    Visitor lee = new Visitor();
    expect(200, logIn(kim, "kim", near));
    JsonObject ticket = body(logIn(lee, "lee", near)).getAsJsonObject();
    check(this::assertARemovedRoleEnds);
    check(() -> assertALateAnswerCounts(kim, near));

    signal("STOP");
    try {
      check(() -> assertTheWebsocketNamesTheDirectory(near, ticket));
    } finally {
      signal("KILL");
    }
    String path = "/api/notebook/" + note;
    for (String url :
        List.of(near + path, owner + path, owner + "/api/notebook", owner + OF_ADMINS)) {
      check(() -> assertFails(NO_ROLES, lee.get(url)));
    }
    check(() -> assertTheWebsocketNamesTheDirectory(owner, ticket));
    check(() -> assertFails("Cannot check the password", logIn(new Visitor(), "eve")));
    // The last roles count for a while.
    expect(200, kim.get(near + path));
    expect(200, ann.get(owner + OF_ADMINS));
    soon(
        "a report of health",
        () -> expect(200, ann.get(owner + "/api/cluster/status")).body(),
        status -> status.contains("Reading roles fails"));
  }

  private void assertARemovedRoleEnds() throws Exception {
    Visitor max = new Visitor();
    expect(200, logIn(max, "max"));
    for (String url : urls()) {
      expect(200, max.get(url + OF_ADMINS));
      expect(200, max.get(url + "/api/notebook/" + note));
    }
    removeRolesOfMax();
    for (String url : urls()) {
      soon("the loss of admin", () -> max.get(url + OF_ADMINS), it -> it.statusCode() == 401);
      soon(
          "the loss of analysts",
          () -> max.get(url + "/api/notebook/" + note),
          it -> it.statusCode() == 403);
    }
  }

  private void assertALateAnswerCounts(Visitor user, String url) throws Exception {
    signal("STOP");
    Process resuming =
        new ProcessBuilder("bash", "-c", "sleep 3; kill -CONT " + directory.pid()).start();
    try {
      expect(200, user.get(url + "/api/notebook/" + note));
    } finally {
      resuming.waitFor();
    }
  }

  private void assertTheWebsocketNamesTheDirectory(String url, JsonObject ticket) throws Exception {
    try (Browser page = Browser.of(cluster, url, "lee", ticket.get("ticket").getAsString())) {
      page.say("GET_NOTE", Map.of("id", note));
      String heard =
          soon(
              "an error",
              () -> page.messages().toString(),
              all -> all.matches("(?s).*(ERROR|AUTH)_INFO.*"));
      assertTrue(heard, heard.contains(NO_ROLES));
    }
  }

  private static void assertFails(String message, HttpResponse<String> answer) {
    String body = expect(500, answer).body();
    assertTrue(answer + body, body.startsWith("{") && body.contains(message));
  }

  private void signal(String name) throws IOException, InterruptedException {
    cluster.execute(List.of("bash", "-c", "kill -" + name + " " + directory.pid()));
  }

  /** Removes a member from groups, as an administrator of the directory. */
  static void removeMember(String url, String administrator, String member, String... groups)
      throws NamingException {
    JndiLdapContextFactory connections = new JndiLdapContextFactory();
    connections.setUrl(url);
    LdapContext context = connections.getLdapContext((Object) administrator, SECRET);
    try {
      for (String group : groups) {
        context.modifyAttributes(
            group, DirContext.REMOVE_ATTRIBUTE, new BasicAttributes("member", member));
      }
    } finally {
      context.close();
    }
  }
}
