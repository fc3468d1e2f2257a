// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.UserCases.assertHas;
import static org.apache.zeppelin.clustering.real.UsersIT.as;
import static org.apache.zeppelin.clustering.real.UsersIT.command;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** An administrator locks users out, whatever their names are. */
public class LockOutCases {

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static RealCluster ann;

  private final List<ProcessHandle> detached = new ArrayList<>();

  @BeforeClass
  public static void up() throws Exception {
    ann = as("ann");
    ann.sampleSetting("own", Map.of());
    ann.changeBinding(UsersIT.SERVERS, "own", "isolated", "shared");
  }

  private static void assertOut(String name) {
    assertHas(assertThrows(IOException.class, () -> as(name)).getMessage(), "is locked out");
  }

  /** Returns the status and the body of the answer. */
  private static String wrongPassword(String name) throws IOException, InterruptedException {
    String user = URLEncoder.encode(name, StandardCharsets.UTF_8);
    HttpResponse<String> answer = new Caller().requestLogin(ann.url(1), user, "wrong", 60);
    return answer.statusCode() + " " + answer.body();
  }

  private static void awaitLoggedOut(RealCluster user) throws Exception {
    for (int server = 1; server <= UsersIT.SERVERS; server++) {
      user.awaitCode(302, server, "GET", "/notebook", null);
    }
  }

  private static List<String> groups() throws IOException, InterruptedException {
    return ann.processes(1).stream()
        .map(process -> process.get("interpreterGroupId").getAsString())
        .collect(Collectors.toList());
  }

  @Test
  public void theLoginsOfEachNameEnd() throws Exception {
    for (String name : OddAccounts.NAMES) {
      RealCluster user = as(name);
      String query = "/-?name=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
      JsonObject ended = ann.delete(1, "/cluster/logins" + query).getAsJsonObject();
      // Other cases leave logins too.
      assertTrue(name, UsersIT.SERVERS <= ended.get("logins").getAsInt());
      awaitLoggedOut(user);
    }
    assertEquals(400, ann.call(1, "DELETE", "/cluster/logins/j%C3%BCrgen", null).statusCode());
  }

  @Test
  public void eachNameIsLockedOutAndLetIn() throws Exception {
    for (String name : OddAccounts.NAMES) {
      RealCluster user = as(name);
      Bearer token = Bearer.of(user);

      command("ann", 0, "lock-out", name);

      awaitLoggedOut(user);
      ann.await("the end", () -> token.status(ann.url(1), "/notebook"), status -> status == 401);
      assertOut(name);
      assertEquals(wrongPassword("nobody"), wrongPassword(name));
      assertEquals(name, command("ann", 0, "lock-out").strip());
      command("ann", 0, "lock-out", name, "--lift");
      as(name).get(1, "/notebook");
    }
    assertHas(
        AuditCases.file(SHARED.dir(), 2).toString(),
        "\"action\":\"user.lock\"",
        "\"action\":\"user.unlock\"",
        "\"target\":\"a;b\"");
    assertHas(
        AuditCases.file(SHARED.dir(), 1).toString(),
        "\"user\":\"a;b\",\"action\":\"login\",\"outcome\":\"refused\"");
  }

  @Test
  public void theCommandsReachTheProcessOfEachName() throws Exception {
    String group = "own-" + OddAccounts.ALL_IN_ONE;
    String pid = as(OddAccounts.ALL_IN_ONE).run(1, "%own pid").success();

    command(OddAccounts.ALL_IN_ONE, 0, "keep", group);
    String query = "/-?name=" + URLEncoder.encode(group, StandardCharsets.UTF_8);
    assertHas(
        ann.raw(1, "/cluster/node/" + ann.process(1, "own").get("server").getAsString() + query),
        "INTP_PROCESS_NAME");
    command("ann", 0, "logs", group);
    command("ann", 0, "restart", group);
    assertNotEquals(pid, ann.process(1, "own").get("pid").getAsString());
    command("ann", 0, "stop", group);
    assertFalse(groups().contains(group));
  }

  @Test
  public void nothingOfTheUserGoesOnUntilTheLockOutIsLifted() throws Exception {
    RealCluster lee = as("lee");
    RealCluster upper = as("LEE");
    RealCluster bob = as("bob");
    Path effects = folder.getRoot().toPath().resolve("effects");
    lee.put(1, "/credential", Map.of("entity", "db", "username", "lees-name", "password", "pw"));
    String team = lee.note(1, "team");
    lee.permit(1, team, List.of("lee", "bob"));
    String called = lee.paragraph(1, team, "%sample append " + effects + " called");
    lee.run(1, team, called).success();
    long own = Long.parseLong(lee.run(2, "%own pid").success());
    ann.sampleSetting("scoped", Map.of());
    ann.changeBinding(UsersIT.SERVERS, "scoped", "scoped", "shared");
    lee.run(1, "%scoped pid").success();
    String shared = bob.run(1, "%sample pid").success();
    String endless = "%sample sleep 600000\nappend " + effects + " late";
    String single = lee.paragraph(1, team, endless);
    lee.start(1, team, single);
    lee.awaitStatus(1, team, single, "RUNNING");
    String whole = lee.note(2, "whole", endless, "%sample append " + effects + " next");
    lee.permit(2, whole, List.of("lee", "bob"));
    lee.post(2, "/cluster/runs/" + whole, null);
    String nightly = lee.note(2, "nightly");
    lee.permit(2, nightly, List.of("lee", "bob"));
    lee.post(2, "/notebook/cron/" + nightly, Map.of("cron", "* * * * * ?"));
    awaitNewestRun(bob, nightly, "succeeded");

    command("bob", 4, "lock-out", "lee");
    assertHas(command("ann", 5, "lock-out", "Ann"), "yourself");
    assertHas(command("ann", 0, "lock-out", "Lee"), "LEE", nightly, "own-lee", "are kept");

    assertEquals(List.of("sample-shared_process"), groups());
    assertFalse(ProcessHandle.of(own).filter(it -> it.info().command().isPresent()).isPresent());
    awaitLoggedOut(lee);
    awaitLoggedOut(upper);
    assertOut("lee");
    assertOut("LEE");
    bob.awaitStatus(1, team, single, "ABORT");
    awaitNewestRun(bob, whole, "cancelled");
    awaitNewestRun(bob, nightly, "locked out");
    ann.awaitHealth(1, "1 schedule is paused");
    bob.runIn(1, team, "%sample call " + team + " " + called).success();
    assertHas(bob.awaitStatus(1, team, called, "ERROR").toString(), "lee is locked out");
    assertEquals(shared, bob.run(1, "%sample pid").success());
    assertEquals(List.of("called"), Files.readAllLines(effects));

    command("ann", 0, "lock-out", "LEE", "--lift");

    awaitNewestRun(bob, nightly, "succeeded");
    bob.delete(2, "/notebook/cron/" + nightly);
    assertEquals(302, lee.call(1, "GET", "/notebook", null).statusCode());
    assertHas(as("lee").raw(1, "/credential"), "lees-name");
    command("ann", 0, "lock-out", "LEE", "--delete-credentials");
    command("ann", 0, "lock-out", "lee", "--lift");
    assertFalse(as("lee").raw(1, "/credential").contains("lees-name"));
    command("ann", 5, "lock-out", "lee", "--lift");
  }

  @Test
  public void theProgramsOfTheUsersOwnProcessesEnd() throws Exception {
    ann.sampleSetting("free", Map.of("zeppelin.cluster.interpreter.confine", "false"));
    ann.changeBinding(UsersIT.SERVERS, "free", "isolated", "shared");
    ann.sampleSetting("alone", Map.of());
    ann.changeBinding(UsersIT.SERVERS, "alone", "scoped", "shared");
    RealCluster lee = as("lee");
    RealCluster bob = as("bob");
    try {
      List<ProcessHandle> spared = new ArrayList<>();
      spared.add(detach(bob, 1, "alone"));
      ProcessHandle earlier = detach(lee, 1, "own");
      for (String setting : List.of("alone", "own")) {
        ann.put(1, "/interpreter/setting/restart/" + setting, null);
      }
      spared.addAll(List.of(detach(lee, 1, "sample"), detach(bob, 1, "own")));
      List<ProcessHandle> ended =
          List.of(earlier, detach(lee, 2, "own"), detach(lee, 1, "free"), detach(lee, 2, "alone"));
      String launcher = ann.process(1, "free").get("server").getAsString();
      Map<String, String> other = Map.of("server", ann.id(3 - ann.numberOf(1, launcher)));
      ann.awaitCode(200, 1, "POST", "/cluster/processes/free-lee/move", other);
      assertTrue("a restart ends no such program", runs(earlier));

      command("ann", 0, "lock-out", "Lee");

      for (ProcessHandle program : ended) {
        ann.await("the end of program " + ended.indexOf(program), () -> !runs(program), it -> it);
      }
      spared.forEach(program -> assertTrue("program " + spared.indexOf(program), runs(program)));
    } finally {
      detached.forEach(ProcessHandle::destroyForcibly);
      ann.call(1, "DELETE", "/cluster/lockouts/lee", null);
      ann.put(1, "/interpreter/setting/restart/own", null);
    }
  }

  /** Starts a program that ignores SIGTERM, with another parent and a session of its own. */
  private ProcessHandle detach(RealCluster user, int server, String setting) throws Exception {
    String start = "trap '' TERM; setsid nohup sleep 600 </dev/null >/dev/null 2>&1 & echo $!";
    String pid = user.run(server, "%" + setting + " sh " + start).success().strip();
    ProcessHandle program = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    detached.add(program);
    return program;
  }

  /** False for a zombie too. */
  private static boolean runs(ProcessHandle program) {
    return program.info().command().isPresent();
  }

  private static void awaitNewestRun(RealCluster reader, String note, String text)
      throws Exception {
    reader.await(
        "a run with " + text,
        () -> reader.get(1, "/cluster/runs/" + note).getAsJsonObject().getAsJsonArray("history"),
        runs -> runs.size() > 0 && runs.get(0).toString().contains(text));
  }

  @Test
  public void theButtonsOfThePageWorkForEachName() throws Exception {
    String name = OddAccounts.ALL_IN_ONE;
    RealCluster user = as(name);
    user.put(1, "/credential", Map.of("entity", "db", "username", "odd-name", "password", "pw"));
    user.run(1, "%own pid").success();
    try (Chromium browser = Chromium.start(LocalProgram.require("chromedriver"), ann)) {
      browser.logIn(ann.url(1), "ann", UsersIT.PASSWORD);
      browser.open(ann.url(1) + "/api/cluster/console/");
      ann.awaitText("the process", browser::text, "own for " + name);
      String stop =
          "const row = [...document.querySelectorAll('tr')].find(it => it.innerText.includes('own for'));"
              + " const button = [...row.querySelectorAll('button')].find(it => it.textContent.startsWith('Stop'));"
              + " button?.click(); return String(Boolean(button))";
      ann.await("the button", () -> browser.run(stop), "true"::equals);
      press(browser, "Stop own");
      ann.await("the stop", LockOutCases::groups, all -> !all.contains("own-" + name));
      ann.await("the end of the question", browser::text, text -> !text.contains("Stop own"));

      press(browser, "Lock out a user");
      browser.run(
          "const form = document.querySelector('dialog form'); form.user.value = arguments[0];"
              + " form.deleteCredentials.click(); return ''",
          name);
      ann.awaitText("the list", browser::text, "Nobody is locked out");
      browser.picture("lock-out");
      press(browser, "Lock out");
      ann.awaitText("the report", browser::text, "Credentials: deleted");
      browser.picture("locked-out");
      assertOut(name);

      press(browser, "Close");
      press(browser, "Lock out a user");
      ann.awaitText("the list", browser::text, "Lift");
      browser.picture("lock-outs");
      press(browser, "Lift");
      press(browser, "Lift the lock-out");
      ann.awaitText("the list", browser::text, "Nobody is locked out");
    }
    assertFalse(as(name).raw(1, "/credential").contains("odd-name"));
  }

  private static void press(Chromium browser, String button) throws Exception {
    ann.await("button " + button, () -> browser.run(ConsoleCases.PRESS, button), "true"::equals);
  }
}
