// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.runs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.runs.RunCoordinator;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.junit.Before;
import org.junit.Test;
import org.mockito.MockedConstruction;

/**
 * The owner of a note has saved a page's "Run all", and was lost before it could commit the run.
 */
public class PromisedRunTest {
  private final ClusterServices services = mock(ClusterServices.class, RETURNS_DEEP_STUBS);
  private final ZeppelinRuns.Member member = mock(ZeppelinRuns.Member.class, RETURNS_DEEP_STUBS);
  private final Note note = new Note();
  private final Run.Builder run = Run.builder("run", note.getId());
  private ZeppelinRuns runs;
  private RunCoordinator coordinator;
  private JobList list;

  @Before
  public void inherit() {
    Paragraph paragraph = new Paragraph("p", note, null);
    note.addParagraph(paragraph);
    JobList former = new JobList("origin");
    RunCode code = former.addRun("run", new RunCode());
    code.add("p", Jobs.codeOf(paragraph, "started"));
    code.request("ann", List.of("p"));
    paragraph.setText("half-ty");
    list = new JobList(former.toSave());
    when(member.paragraphJobs().listOf(note)).thenReturn(list);
    when(services.config()).thenReturn(Config.DEFAULTS);
    try (MockedConstruction<RunCoordinator> made = mockConstruction(RunCoordinator.class)) {
      runs =
          new ZeppelinRuns(
              services,
              null,
              null,
              new RunRights(null, null, user -> new HashSet<>()),
              null,
              member);
      coordinator = made.constructed().get(0);
    }
    when(coordinator.newRun("run", note.getId(), Run.Trigger.BROWSER, "ann")).thenReturn(run);
  }

  @Test
  public void theNextOwnerStartsItOnceAndKeepsTheStartedCode() throws IOException {
    runs.startPromised(note);
    runs.startPromised(note);
    verify(coordinator).runInBackground(any(), any());
    assertEquals("started", list.runs().get("run").of("p").orElseThrow().text());
  }

  @Test
  public void aRunThatWasCommittedAfterAllDoesNotStartAgain() throws IOException {
    when(coordinator.find(note.getId(), "run"))
        .thenReturn(Optional.of(run.outcome(Run.Outcome.SUCCEEDED).build()));
    runs.startPromised(note);
    verify(coordinator, never()).runInBackground(any(), any());
    assertTrue(list.runs().isEmpty());
  }
}
