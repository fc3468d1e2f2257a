// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertTrue;

import org.junit.Test;

/** What a save contains of the jobs of a note. */
public class JobListTest {

  /** The save may already have the paragraph, as RUNNING and without its result. */
  @Test
  public void aSaveLacksTheOutcomeOfAStepThatEndsDuringIt() {
    JobList list = new JobList("");
    RunCode run = list.addRun("r", new RunCode());
    JobList.Saved saved = list.toSave();

    run.end("p", Outcome.FINISHED, true);

    saved.omit((paragraph, code) -> true);
    assertTrue(saved.isEmpty());
  }
}
