// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.metadata.records.Run;
import org.apache.zeppelin.clustering.notes.forwarding.OpenNotes;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.runs.Schedule;
import org.apache.zeppelin.clustering.zeppelin.jobs.Jobs;
import org.apache.zeppelin.clustering.zeppelin.notes.Recovery;
import org.apache.zeppelin.clustering.zeppelin.notes.RestGateway;
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.socket.NotebookServer;

/** Connects the runs of whole notes with the other parts of this server. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberRuns implements ZeppelinRuns.Member {
  private final RestGateway rest;
  private final MemberNotes notes;
  private final MemberInterpreters interpreters;
  private final MemberHistory history;
  private final Jobs jobs;
  private final Supplier<Recovery> recovery;
  private final Supplier<List<Schedule>> schedules;

  MemberRuns(
      RestGateway rest,
      MemberNotes notes,
      MemberInterpreters interpreters,
      MemberHistory history,
      Jobs jobs,
      Supplier<Recovery> recovery,
      Supplier<List<Schedule>> schedules) {
    this.rest = rest;
    this.notes = notes;
    this.interpreters = interpreters;
    this.history = history;
    this.jobs = jobs;
    this.recovery = recovery;
    this.schedules = schedules;
  }

  @Override
  public OpenNotes openNotes() {
    return notes.open;
  }

  @Override
  public ZeppelinNotes localNotes() {
    return notes.local;
  }

  @Override
  public NoteSaver saver() {
    return notes.saver;
  }

  @Override
  public Jobs paragraphJobs() {
    return jobs;
  }

  @Override
  public Recovery recovery() {
    return recovery.get();
  }

  @Override
  public InterpreterCluster processes() {
    return interpreters.cluster();
  }

  @Override
  public Optional<NotebookServer> notebookServer() {
    return notes.pages.server();
  }

  @Override
  public boolean isStopping() {
    return interpreters.closer().isStopping();
  }

  @Override
  public List<Schedule> schedules() {
    return schedules.get();
  }

  @Override
  public Optional<String> awaitedRun() {
    return rest.awaitedRun();
  }

  @Override
  public Optional<String> keepVersion(Run ended, UnaryOperator<byte[]> ofRun) throws IOException {
    return history.keepAfter(ended, ofRun);
  }

  @Override
  public void keepResults(Run starting) throws IOException {
    history.keepBefore(starting);
  }
}
