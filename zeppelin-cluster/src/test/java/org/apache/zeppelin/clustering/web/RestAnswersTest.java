// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.List;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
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
    ClusterActions actions =
        new ClusterActions(null, null, null, null, null, null, processes, null, 1);
    RestAnswers answers =
        new RestAnswers(null, actions, null, null, null, null, null, new Rights("admin"), "");
    Answer answer = answers.answer("POST", "processes/md/stop", "", new byte[0], mock(Asker.class));
    assertEquals(503, answer.status());
    assertTrue(answer.json(), answer.json().contains("This server is still joining"));
  }

  /** The permissions of notes are known after the join. */
  @Test
  public void aUserWhoReadsWhileTheServerJoinsGetsTheReason() throws Exception {
    IllegalStateException joining = new IllegalStateException("This server is still joining");
    Asker ann = mock(Asker.class);
    when(ann.hasToLogIn()).thenReturn(true);
    when(ann.loggedIn()).thenReturn(true);
    ClusterApi api = mock(ClusterApi.class);
    when(api.answerUser("notes", ann)).thenThrow(joining);
    StatusApi status = mock(StatusApi.class);
    when(status.answer("status", "", ann, false)).thenThrow(joining);
    RestAnswers answers =
        new RestAnswers(api, null, null, status, null, null, null, new Rights("admin"), "");
    for (String path : List.of("notes", "status")) {
      Answer answer = answers.answer("GET", path, "", new byte[0], ann);
      assertEquals(path, 503, answer.status());
      assertTrue(answer.json(), answer.json().contains("This server is still joining"));
    }
  }
}
