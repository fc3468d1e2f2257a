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
import org.apache.zeppelin.clustering.zeppelin.notes.ZeppelinNotes;
import org.apache.zeppelin.clustering.zeppelin.runs.ZeppelinRuns;
import org.apache.zeppelin.socket.NotebookServer;

/** Gives the runs of whole notes the parts that are built after them. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberRuns implements ZeppelinRuns.Member {
  private final Gateways gateways;
  private final Supplier<ClusterMember> member;

  MemberRuns(Gateways gateways, Supplier<ClusterMember> member) {
    this.gateways = gateways;
    this.member = member;
  }

  @Override
  public OpenNotes openNotes() {
    return member.get().openNotes();
  }

  @Override
  public ZeppelinNotes localNotes() {
    return member.get().localNotes();
  }

  @Override
  public NoteSaver saver() {
    return member.get().saver();
  }

  @Override
  public Jobs paragraphJobs() {
    return gateways.runs.jobs();
  }

  @Override
  public Recovery recovery() {
    return member.get().recovery();
  }

  @Override
  public InterpreterCluster processes() {
    return member.get().processes();
  }

  @Override
  public Optional<NotebookServer> notebookServer() {
    return member.get().notebookServer();
  }

  @Override
  public boolean isStopping() {
    return member.get().interpreters().closer().isStopping();
  }

  @Override
  public List<Schedule> schedules() {
    return member.get().cron().schedules();
  }

  @Override
  public Optional<String> awaitedRun() {
    return gateways.rest.awaitedRun();
  }

  @Override
  public Optional<String> keepVersion(Run ended, UnaryOperator<byte[]> ofRun) throws IOException {
    return member.get().history().keepAfter(ended, ofRun);
  }

  @Override
  public void keepResults(Run starting) throws IOException {
    member.get().history().keepBefore(starting);
  }
}
