// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.mock;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.junit.Test;

public class RestAnswersTest {

  @Test
  public void anActionWhileTheServerJoinsIsAnsweredWithTheReason() {
    ProcessActions processes =
        new ProcessActions(
            () -> {
              throw new IllegalStateException("This server is still joining");
            },
            null,
            null,
            1);
    RestAnswers answers =
        new RestAnswers(
            null,
            null,
            processes,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            new Rights(() -> Set.of("admin")),
            "");
    Answer answer = answers.answer("POST", "processes/md/stop", "", new byte[0], mock(Asker.class));
    assertEquals(503, answer.status());
    assertTrue(answer.json(), answer.json().contains("This server is still joining"));
  }

  /** The permissions of notes are known after the join. */
  @Test
  public void aUserWhoReadsWhileTheServerJoinsGetsTheReason() throws Exception {
    RestAnswers answers =
        handlers(Optional.of(new IllegalStateException("This server is still joining")));
    Asker ann = RightsTest.asker(true, true);
    for (String path : List.of("notes", "status")) {
      Answer answer = answers.answer("GET", path, "", new byte[0], ann);
      assertEquals(path, 503, answer.status());
      assertTrue(answer.json(), answer.json().contains("This server is still joining"));
    }
  }

  private static final List<String> OF_USERS =
      List.of(
          "GET status",
          "GET notes",
          "GET processes",
          "POST processes/a/b/keep",
          "GET runs",
          "GET runs/N",
          "POST runs/N",
          "GET runs/N/r",
          "DELETE runs/N/r",
          "GET tokens",
          "POST tokens",
          "DELETE tokens/t");
  private static final List<String> OF_ADMINS =
      List.of(
          "GET events",
          "GET nodes",
          "GET node/a:1/all",
          "GET servers",
          "GET servers/",
          "POST servers",
          "DELETE servers/a:1",
          "POST servers/a:1/drain",
          "DELETE servers/a:1/drain",
          "GET servers/a:1/log",
          "POST leader",
          "GET processes/a/b/log",
          "POST processes/a/keep/stop",
          "POST processes/a/restart",
          "POST processes/a/move",
          "GET homes",
          "POST homes",
          "POST homes/release",
          "DELETE homes",
          "DELETE logins/a/b",
          "DELETE schedules/N",
          "DELETE credentials/unreadable",
          "POST notice",
          "DELETE notice",
          "GET backup",
          "POST backup",
          "POST restore",
          "POST take-over",
          "DELETE rehearsal",
          "POST import");
  private static final String BODY = "{'address':'a:1','server':'a:1'}";

  /** Handlers that succeed, or throw the failure. */
  private static RestAnswers handlers(Optional<RuntimeException> failure) {
    org.mockito.stubbing.Answer<Object> answer =
        call -> {
          if (failure.isPresent()) {
            throw failure.get();
          }
          return call.getMethod().getReturnType() == Outcome.class
              ? Outcome.DONE
              : call.getMethod().getReturnType() == String.class
                  ? "a:1"
                  : RETURNS_DEFAULTS.answer(call);
        };
    return new RestAnswers(
        mock(ClusterApi.class, answer),
        mock(ClusterActions.class, answer),
        mock(ProcessActions.class, answer),
        mock(Notices.class, answer),
        mock(LogRequests.class, answer),
        mock(StatusApi.class, answer),
        mock(RunRequests.class, answer),
        mock(TokenRequests.class, answer),
        mock(HomeRequests.class, answer),
        mock(OutsideRequests.class, answer),
        mock(HistoryRequests.class, answer),
        new Rights(() -> Set.of("admin")),
        "");
  }

  /**
   * @param role empty for a caller without a login
   */
  private static int status(RestAnswers answers, String role, String request, String body) {
    Asker asker = RightsTest.asker(true, !role.isEmpty(), role);
    String[] words = request.split(" ", 2);
    return answers
        .answer(words[0], words[1], "", body.getBytes(StandardCharsets.UTF_8), asker)
        .status();
  }

  @Test
  public void theServicePortGetsOnlyTheStatusTheEventsAndLogs() {
    RestAnswers answers = handlers(Optional.empty());
    for (String path : List.of("status", "events", "servers/a:1/log", "processes/a/b/log")) {
      assertTrue(path, answers.inspect(path, "").contains("\"OK\""));
    }
    for (String path : List.of("tokens", "runs", "history/N", "removed", "lockouts")) {
      assertTrue(path, answers.inspect(path, "").contains("FORBIDDEN"));
    }
  }

  @Test
  public void theServicePortOnlyDrainsBacksUpAndAddsServers() {
    RestAnswers answers = handlers(Optional.empty());
    byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
    assertEquals(200, answers.administer("POST", "backup", body).status());
    assertEquals(200, answers.administer("DELETE", "servers/a:1/drain", body).status());
    assertEquals(403, answers.administer("DELETE", "servers/a:1", body).status());
    for (String path : List.of("tokens", "restore", "lockouts", "servers/a:1/lead")) {
      assertEquals(path, 403, answers.administer("POST", path, body).status());
    }
  }

  private static Stream<String> all() {
    return Stream.concat(OF_USERS.stream(), OF_ADMINS.stream());
  }

  /** The classic interface asks at each load, also before the login. */
  @Test
  public void everybodyMayAskForTheAddressButOnlyAdministratorsGetIt() {
    RestAnswers answers = handlers(Optional.empty());
    Map.of(
            RightsTest.asker(true, false, "admin"), "",
            RightsTest.asker(true, true, "clerk"), "",
            RightsTest.asker(true, true, "admin"), "a:1",
            RightsTest.asker(false, false), "a:1")
        .forEach(
            (asker, address) -> {
              Answer answer = answers.answer("GET", "address", "", new byte[0], asker);
              assertEquals(answer.json(), 200, answer.status());
              assertTrue(
                  answer.json(), answer.json().contains("\"clusterAddr\":\"" + address + '"'));
            });
  }

  @Test
  public void eachRouteHasItsRight() {
    RestAnswers answers = handlers(Optional.empty());
    all()
        .forEach(
            request -> {
              assertEquals(request, 401, status(answers, "", request, BODY));
              assertEquals(
                  request,
                  OF_USERS.contains(request) ? 200 : 403,
                  status(answers, "clerk", request, BODY));
              assertEquals(request, 200, status(answers, "admin", request, BODY));
            });
    for (String unknown :
        List.of(
            "POST processes/keep",
            "POST processes//stop",
            "POST processes/a/dance",
            "DELETE processes/a/keep",
            "POST servers/a/keep",
            "GET servers//log",
            "GET notes/n/log",
            "DELETE status")) {
      assertEquals(unknown, 403, status(answers, "clerk", unknown, ""));
      assertEquals(unknown, 404, status(answers, "admin", unknown, ""));
    }
    assertEquals(405, status(answers, "admin", "PUT servers", ""));
  }

  @Test
  public void anErrorHasTheSameStatusOnEachRoute() {
    Map.of(
            400,
            new IllegalArgumentException("bad"),
            409,
            new ServerChangeException("not now"),
            503,
            new MetadataException("no majority"))
        .forEach(
            (expected, failure) -> {
              RestAnswers answers = handlers(Optional.of(failure));
              all()
                  .forEach(
                      request ->
                          assertEquals(
                              request, (int) expected, status(answers, "admin", request, BODY)));
            });
  }

  @Test
  public void deepJsonAndLongPathsAreRefused() {
    RestAnswers answers = handlers(Optional.empty());
    String deep = "{'text':" + "[".repeat(100_000) + "]".repeat(100_000) + "}";
    for (String path : List.of("notice", "homes", "tokens", "backup", "leader")) {
      assertEquals(path, 400, status(answers, "admin", "POST " + path, deep));
    }
    for (String request : List.of("GET processes/@/log", "GET runs/@", "DELETE tokens/@")) {
      assertEquals(
          request, 400, status(answers, "admin", request.replace("@", "x".repeat(2_000)), ""));
    }
  }

  @Test
  public void theFilesOfTheConsoleNeedNoLogin() {
    RestAnswers answers = handlers(Optional.empty());
    assertEquals(200, status(answers, "", "GET console/", ""));
    assertEquals(401, status(answers, "", "POST console/", ""));
    assertEquals(401, status(answers, "", "GET console/other.js", ""));
  }
}
