// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import static org.junit.Assert.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** The lines of HTTP requests, for each way through Shiro and the REST API. */
public class CallAuditTest {

  private final RecordedAudit audit = new RecordedAudit();

  private CallAudit begin(String method, String path) {
    return new CallAudit(audit.log(), method, path, Map.of(), "anonymous");
  }

  private CallAudit passed(String method, String path, String body) throws IOException {
    CallAudit call = begin(method, path);
    call.passed(path, "ann", body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    return call;
  }

  private void assertLines(String... lines) {
    assertEquals(List.of(lines), audit.take());
  }

  @Test
  public void aCallHasOneLineWithThePathThatItsNoteHad() throws IOException {
    CallAudit call = passed("DELETE", "/notebook/%4E;JSESSIONID=secret?code=secret", "");
    audit.paths.clear();
    call.answered(200, false);
    call.answered(500, false);
    assertLines("ann note.remove ok DELETE notebook/N N /a 200");
  }

  @Test
  public void theAnswerDecidesTheOutcome() throws IOException {
    for (int status : List.of(200, 403, 404, 409)) {
      passed("POST", "notebook/job/N", "").answered(status, false);
    }
    passed("POST", "notebook/job/N", "").answered(500, true);
    passed("GET", "cluster/servers/s/log", "").answered(500, true);
    assertLines(
        "ann note.run accepted POST notebook/job/N N /a 200",
        "ann note.run refused POST notebook/job/N N /a 403",
        "ann note.run failed POST notebook/job/N N /a 404",
        "ann note.run refused POST notebook/job/N N /a 409",
        "ann note.run unknown POST notebook/job/N N /a 500",
        "ann log.read failed GET cluster/servers/s/log 500");
  }

  @Test
  public void aRunOfANoteMayStartAfterAnInternalError() throws IOException {
    passed("POST", "notebook/job/N", "").answered(500, false);
    passed("POST", "notebook/job/N/P", "").answered(500, false);
    assertLines(
        "ann note.run unknown POST notebook/job/N N /a 500",
        "ann paragraph.run failed POST notebook/job/N/P P N /a 500");
  }

  @Test
  public void hidingTheRunsOfANoteThatExistsIsARefusal() throws IOException {
    for (String path : List.of("cluster/runs/N", "cluster/runs/missing", "cluster/runs/N/7")) {
      passed("GET", path, "").answered(404, false);
    }
    passed("POST", "cluster/runs/N", "").answered(404, false);
    passed("POST", "cluster/runs/missing", "").answered(404, false);
    passed("DELETE", "cluster/runs/N", "").answered(404, false);
    passed("DELETE", "cluster/runs/N/7", "").answered(404, false);
    assertLines(
        "ann request refused GET cluster/runs/N N /a 404",
        "ann note.run refused POST cluster/runs/N N /a 404",
        "ann note.run failed POST cluster/runs/missing 404",
        "ann cluster.change failed DELETE cluster/runs/N N /a 404",
        "ann note.cancel failed DELETE cluster/runs/N/7 N /a 404");
  }

  @Test
  public void onlyAnImportNamesItsNoteInTheBody() throws IOException {
    passed("POST", "cluster/import", "{'id':'N','path':'/b','text':'secret','dryRun':false}")
        .answered(200, false);
    passed("POST", "cluster/later/N", "{'id':'other'}").answered(200, false);
    assertLines(
        "ann cluster.change ok POST cluster/import N /b false 200",
        "ann cluster.change ok POST cluster/later/N N /a 200");
  }

  @Test
  public void readsAndEditsAreLoggedOnlyIfRefused() throws IOException {
    for (int status : List.of(200, 404, 403)) {
      passed("GET", "notebook/N", "").answered(status, false);
      passed("PUT", "notebook/N/paragraph/P", "{'text':'secret'}").answered(status, false);
    }
    assertLines(
        "ann request refused GET notebook/N N /a 403",
        "ann request refused PUT notebook/N/paragraph/P N /a 403");
  }

  @Test
  public void onlyTheNamedFieldsOfABodyAreLogged() throws IOException {
    for (String body :
        List.of(
            "{'entity':'db','username':'secret','password':'secret'}",
            "{'entity':{'password':'secret'}}",
            "{'entity':['db',{'password':'secret'},null]}",
            "['secret']",
            "{'entity':'\\uXYZ",
            "[".repeat(100_000),
            "")) {
      passed("PUT", "credential", body).answered(200, false);
    }
    String bare = "ann credential.set ok PUT credential 200";
    assertLines(
        "ann credential.set ok PUT credential db 200",
        bare,
        "ann credential.set ok PUT credential [db] 200",
        bare,
        bare,
        bare,
        bare);
  }

  @Test
  public void aChangeOfTheClusterNamesItsNote() throws IOException {
    passed("DELETE", "cluster/runs/N/7", "").answered(200, false);
    passed("POST", "cluster/runs/N", "").answered(200, false);
    passed("POST", "cluster/later/N", "{'text':'secret'}").answered(200, false);
    assertLines(
        "ann note.cancel ok DELETE cluster/runs/N/7 N /a 200",
        "ann note.run accepted POST cluster/runs/N N /a 200",
        "ann cluster.change ok POST cluster/later/N N /a 200");
  }

  @Test
  public void theOwnerLogsACallThatWaitsForItsRun() throws IOException {
    for (String path : List.of("notebook/run/N/P", "notebook/job/N?blocking=true")) {
      begin("POST", path).admitted((note, paragraph) -> note.equals("N") && paragraph == null);
      for (int status : List.of(200, 404, 500)) {
        passed("POST", path, "").answered(status, false);
      }
    }
    begin("POST", "notebook/job/N").admitted((note, paragraph) -> true);
    assertLines(
        "anonymous paragraph.run failed POST notebook/run/N/P P N /a",
        "anonymous note.run accepted POST notebook/job/N N /a");

    passed("POST", "notebook/run/N/P?sessionId=S", "").answered(403, false);
    assertLines("ann paragraph.run refused POST notebook/run/N/P P N S /a 403");
  }

  @Test
  public void aLoginWhoseSessionIsNotStoredHasFailed() throws IOException {
    CallAudit call = passed("POST", "login", "");
    call.loggedIn("ann");
    call.answered(503, true);
    assertLines("ann login failed POST login");
  }

  @Test
  public void shirosAnswerIsARefusalUnlessALoginExplainsIt() {
    begin("GET", "notebook").answered(302, false);
    begin("GET", "callback?code=secret").answered(500, false);
    assertLines(
        "anonymous request refused GET notebook 302", "anonymous request failed GET callback 500");

    CallAudit callback = begin("GET", "callback?code=secret");
    callback.loggedIn("ann");
    callback.answered(302, false);
    CallAudit wrong = begin("GET", "notebook");
    wrong.loginRefused("ann", "Wrong");
    wrong.answered(401, false);
    assertLines("ann login ok GET callback", "ann login refused GET notebook Wrong");

    CallAudit withoutRole = begin("DELETE", "credential");
    withoutRole.loggedIn("bob");
    withoutRole.answered(401, false);
    assertLines(
        "bob login ok DELETE credential", "bob credential.remove refused DELETE credential 401");
  }

  @Test
  public void aTokenInTheWrongPlaceIsNotLogged() throws IOException {
    String token = "zct_" + "0f".repeat(32);
    passed("DELETE", "cluster/tokens/" + token, "").answered(404, false);
    begin("POST", "login").loginRefused(token, "Unknown");
    assertLines(
        "ann token.revoke failed DELETE cluster/tokens/zct_... zct_... 404",
        "zct_... login refused POST login Unknown");
  }

  @Test
  public void theIdOfATokenConnectsItsLines() throws IOException {
    CallAudit creation = passed("POST", "cluster/tokens", "{'name':'ci','days':7}");
    creation.tokenCreated("T");
    creation.answered(200, false);
    CallAudit use = begin("GET", "admin");
    use.tokenAccepted("ann", "T");
    use.answered(401, false);
    passed("DELETE", "cluster/tokens/T", "").answered(200, false);
    CallAudit late = begin("GET", "admin");
    late.tokenRefused();
    late.answered(401, false);
    assertLines(
        "ann token.create ok POST cluster/tokens ci 7 T 200",
        "ann token.use ok GET admin T",
        "ann request refused GET admin 401",
        "ann token.revoke ok DELETE cluster/tokens/T T 200",
        "token.use refused GET admin");
  }

  @Test
  public void purgesAndRestoresNameTheirNote() throws IOException {
    passed("DELETE", "cluster/history/N/all", "").answered(200, false);
    passed("DELETE", "cluster/removed/R", "").answered(200, false);
    passed("POST", "cluster/removed/R/restore", "").answered(200, false);
    assertLines(
        "ann history.purge ok DELETE cluster/history/N/all all N /a 200",
        "ann note.purge ok DELETE cluster/removed/R R 200",
        "ann note.restore ok POST cluster/removed/R/restore R 200");
  }

  @Test
  public void aRestoredFolderHasALineForEachNote() throws IOException {
    CallAudit call = passed("POST", "cluster/removed/restore", "{'folder':'/'}");
    call.noteRestored("N", true);
    call.noteRestored("R", false);
    call.answered(500, true);
    assertLines(
        "ann note.restore ok POST cluster/removed/restore N /a",
        "ann note.restore unknown POST cluster/removed/restore R",
        "ann folder.restore unknown POST cluster/removed/restore / 500");
  }
}
