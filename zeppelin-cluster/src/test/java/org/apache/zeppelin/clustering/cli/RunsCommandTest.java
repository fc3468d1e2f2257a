// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.cli.client.ExitStatus;
import org.apache.zeppelin.clustering.cli.client.FakeServer;
import org.apache.zeppelin.clustering.cli.client.Json;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Runs the command {@code runs} with servers that have fixed answers. */
public class RunsCommandTest extends Terminal {

  private static final String RUN = "GET runs/A/r1";
  private static final String FAILURE =
      run("failed", ",\"failedParagraph\":\"p\",\"error\":\"no \\u001b[2J\\u009b \\n\\u00e4\"");

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private static String run(String outcome, String more) {
    return "{\"id\":\"r1\",\"noteId\":\"A\",\"done\":1,\"paragraphs\":3,\"outcome\":\""
        + outcome
        + "\""
        + more
        + "}";
  }

  private int runs(String... arguments) {
    out.getBuffer().setLength(0);
    List<String> all = new ArrayList<>(List.of("runs", "--url", server.url()));
    all.addAll(List.of(arguments));
    return execute(new FakeTicker(), all.toArray(new String[0]));
  }

  private void assertPrinted(String... parts) {
    String text = out.toString();
    for (String part : parts) {
      assertTrue(text, text.contains(part));
    }
    assertFalse(
        text, text.lines().anyMatch(line -> line.chars().anyMatch(Character::isISOControl)));
  }

  @Test
  public void listsShowTextsOfUsersAsText() {
    String note =
        "{\"id\":\"A\",\"path\":\"/a\\u001b[31m\",\"cron\":\"0 0 2 * * ?\",\"running\":[],"
            + "\"outcomes\":[\"skipped\",\"failed\",\"succeeded\"],\"failure\":"
            + FAILURE
            + ",\"history\":["
            + FAILURE
            + "]}";
    String list =
        "{\"counts\":{\"all\":1,\"failed\":1,\"running\":0,\"scheduled\":1},\"notes\":["
            + note
            + "]}";
    server.on("GET runs?only=failed", list).on("GET runs/A", note);
    assertEquals(0, runs("--only", "failed"));
    assertPrinted(" .FS ", "failed at paragraph 2 of 3: no", "1 note: 1 failed, 0 running, 1 sch");
    assertEquals(0, runs("A"));
    assertPrinted("/a [31m, schedule 0 0 2 * * ?", "failed at paragraph 2 of 3: no");
    assertEquals(0, runs("--only", "failed", "--json"));
    assertPrinted(Json.parse(list).toString());
  }

  @Test
  public void theExitStatusOfWaitIsTheOutcome() {
    server
        .on("GET runs?path=/a%20%26b", "{\"notes\":[{\"id\":\"A\"}]}")
        .on("POST runs/A", run("running", ""))
        .on(RUN, run("running", ""))
        .on(RUN, run("succeeded", ""))
        .on(RUN, FAILURE)
        .on(RUN, run("cancelled", ""));
    assertEquals(0, runs("/a &b", "--start", "--wait", "--json"));
    assertEquals(run("succeeded", ""), out.toString().strip());
    assertTrue(err.toString(), err.toString().contains("running at paragraph 2 of 3"));
    assertEquals(ExitStatus.RUN_FAILED, runs("A", "--start", "--wait"));
    assertPrinted("Run r1 of note A: failed at paragraph 2 of 3: no");
    assertEquals(ExitStatus.RUN_FAILED, runs("A", "--start", "--wait"));
    assertEquals(0, runs("A", "--start"));
  }

  @Test
  public void aWarningAboutParametersChangesNeitherStandardOutputNorTheExitStatus() {
    String early = ",\"parameterWarning\":\"No form dya\\u001b\"";
    server
        .on("POST runs/A", run("running", early))
        .on(RUN, run("succeeded", early))
        .on(RUN, run("succeeded", ",\"parameterWarning\":\"No form late\""));
    assertEquals(0, runs("A", "--start", "--param", "dya=1"));
    assertEquals("Run r1 of note A: running at paragraph 2 of 3", out.toString().strip());
    assertEquals(List.of("Warning: No form dya ."), takeWarnings());

    assertEquals(0, runs("A", "--start", "--wait", "--param", "dya=1"));
    assertEquals("Run r1 of note A: succeeded", out.toString().strip());
    assertEquals(List.of("Warning: No form dya ."), takeWarnings());

    assertEquals(0, runs("A", "--start", "--wait", "--param", "dya=1"));
    assertEquals(List.of("Warning: No form dya .", "Warning: No form late."), takeWarnings());
  }

  private List<String> takeWarnings() {
    String text = err.toString();
    err.getBuffer().setLength(0);
    return text.lines().filter(line -> line.startsWith("Warning")).collect(Collectors.toList());
  }

  @Test
  public void waitTakesTheLastRunIfNoneIsRunningButCancelDoesNot() {
    server.on("GET runs/A", "{\"running\":[],\"history\":[" + FAILURE + "]}");
    assertEquals(ExitStatus.RUN_FAILED, runs("A", "--wait"));
    assertEquals(ExitStatus.REFUSED, runs("A", "--cancel"));
    assertEquals(List.of("GET runs/A", "GET runs/A"), server.requests());
  }

  @Test
  public void aRunThatWentOnAfterAnErrorDoesNotBlameItsLastParagraph() {
    server.on(RUN, FAILURE.replace("\"done\":1", "\"done\":3"));
    assertEquals(0, runs("A", "r1"));
    assertPrinted("failed after an error in p: no");
  }

  @Test
  public void cancelEndsTheRunningRun() {
    server
        .on("GET runs/A", "{\"running\":[" + run("running", "") + "]}")
        .on("DELETE runs/A/r1", run("running", ""));
    assertEquals(0, runs("A", "--cancel"));
    assertPrinted("Run r1 of note A is being cancelled");
  }

  @Test
  public void waitOutlastsALostServerAndALostMajority() {
    server
        .on("POST runs/A", run("running", ""))
        .raw(RUN, 0, "")
        .raw(RUN, 0, "")
        .raw(RUN, 502, "<html>")
        .on(RUN, 500, "SERVICE_UNAVAILABLE", "No majority", "null")
        .on(RUN, run("succeeded", ",\"continued\":true"));
    assertEquals(err.toString(), 0, runs("A", "--start", "--wait"));
    assertPrinted("succeeded, continued on another server");
    assertEquals(1, server.requests().stream().filter(one -> one.startsWith("POST")).count());
  }

  @Test
  public void waitFollowsARunThatStartsAgain() {
    server
        .on("POST runs/A", run("running", ""))
        .on(RUN, run("failed", ",\"nextAttempt\":\"r2\""))
        .on("GET runs/A/r2", run("running", ",\"attempt\":2").replace("r1", "r2"))
        .on("GET runs/A/r2", run("succeeded", ",\"attempt\":2").replace("r1", "r2"));
    assertEquals(err.toString(), 0, runs("A", "--start", "--wait"));
    assertPrinted("Run r2 of note A: succeeded, attempt 2");
  }

  @Test
  public void anAdministratorWaitsAtServersThatHeHasNotNamed() throws Exception {
    try (FakeServer other = new FakeServer().on(RUN, run("succeeded", ""))) {
      server
          .on("POST runs/A", run("running", ",\"server\":\"host1:6000\""))
          .on("GET servers", "[{\"host\":\"127.0.0.1\",\"port\":" + other.port() + "}]")
          .raw(RUN, 0, "");
      assertEquals(err.toString(), 0, runs("A", "--start", "--wait", "--timeout", "2"));
    }
  }

  /** A server that has just started, or has no majority, cannot check a login. */
  @Test
  public void waitOutlastsALoginThatCannotBeChecked() throws Exception {
    Path login = TestFiles.writePrivate(folder.newFile().toPath(), "ann:spring");
    server
        .on("POST runs/A", run("running", ""))
        .raw(RUN, 302, "")
        .raw("POST login", 503, "<html>")
        .on(RUN, run("succeeded", ""));
    int status = runs("A", "--start", "--wait", "--login", login.toString());
    assertEquals(err.toString(), 0, status);
  }

  @Test
  public void waitEndsAtItsLimitAndWhenTheRunIsGone() {
    server.on(RUN, run("running", ""));
    assertEquals(ExitStatus.PROBLEM, runs("A", "r1", "--wait", "--timeout", "1"));
    assertTrue(err.toString(), err.toString().contains("'zeppelin-cluster runs A r1 --wait'"));
    server.on(RUN, 404, "NOT_FOUND", "There is no note A", "null");
    assertEquals(ExitStatus.REFUSED, runs("A", "r1", "--wait"));
  }

  @Test
  public void wrongArgumentsSendNothing() {
    assertEquals(ExitStatus.USAGE, runs("--wait"));
    assertEquals(ExitStatus.USAGE, runs("", "--wait"));
    assertEquals(ExitStatus.USAGE, runs("A", "", "--wait"));
    assertEquals(ExitStatus.USAGE, runs("A", "--start", "--cancel"));
    assertEquals(ExitStatus.USAGE, runs("A", "r1", "--start"));
    assertEquals(ExitStatus.USAGE, runs("A", "--only", "failed"));
    assertEquals(List.of(), server.requests());
  }

  @Test
  public void aStartSendsItsParameters() {
    server.on("POST runs/A", run("running", ""));
    assertEquals(ExitStatus.USAGE, runs("A", "--param", "a=1"));
    assertEquals(ExitStatus.USAGE, runs("A", "--start", "--param", "a"));
    assertEquals(ExitStatus.USAGE, runs("A", "--start", "--param", "=1"));
    assertEquals(List.of(), server.requests());

    assertEquals(
        0, runs("A", "--start", "--param", "a=x=1,y", "--param", "b=", "--param", "c = 1"));
    String sent = "POST runs/A {\"params\":{\"a\":\"x=1,y\",\"b\":\"\",\"c\":\"1\"}}";
    assertTrue(server.requests().toString(), server.requests().contains(sent));
  }

  @Test
  public void listsShowWhyARunWaits() {
    String note = "{\"id\":\"A\",\"waiting\":" + run("waiting", ",\"error\":\"no slot\"") + "}";
    server.on("GET runs", "{\"notes\":[" + note + "]}").on("GET runs/A", note);
    assertEquals(0, runs());
    assertPrinted("waiting: no slot");
    assertEquals(0, runs("A"));
    assertPrinted("waiting: no slot");
  }

  @Test
  public void aWarningIsShownAndKeepsTheExitStatus() {
    server.on(RUN, run("succeeded", ",\"warning\":\"away\""));
    assertEquals(0, runs("A", "r1", "--wait"));
    assertPrinted("succeeded (away)");
  }

  @Test
  public void aPathNeedsNoSlashAtItsEnds() {
    server
        .on("GET runs?path=/team/Sales", "{\"notes\":[{\"id\":\"A\"}]}")
        .on("POST runs/A", run("running", ""));
    for (String path : List.of("team/Sales", "/team/Sales/", "//team//Sales")) {
      assertEquals(path + ": " + err, 0, runs(path, "--start"));
    }
  }

  @Test
  public void aRepetitionNamesItsRun() {
    server
        .on("GET runs/A", "{\"running\":[],\"history\":[" + FAILURE + "]}")
        .on("POST runs/A", run("running", ""));
    assertEquals(ExitStatus.USAGE, runs("--repeat"));
    assertEquals(ExitStatus.USAGE, runs("A", "--repeat", "--start"));
    assertEquals(ExitStatus.USAGE, runs("A", "--repeat", "--cancel"));

    assertEquals(0, runs("A", "--repeat", "--param", "key=k"));

    String sent = "POST runs/A {\"params\":{\"key\":\"k\"},\"repeat\":\"r1\"}";
    assertTrue(server.requests().toString(), server.requests().contains(sent));
  }
}
