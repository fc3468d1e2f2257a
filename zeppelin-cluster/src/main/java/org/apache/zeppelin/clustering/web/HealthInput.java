// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;

/** Everything on which the sentences of {@link Health} depend. Immutable. */
final class HealthInput {

  final String answering;
  final List<Server> servers;
  final boolean majority;
  final Optional<Duration> silence;

  /**
   * @param answering name of the server that answers
   * @param servers all members
   * @param majority false if the answering server reaches no majority
   * @param silence time since the answering server last reached the leader, if it ever did
   */
  HealthInput(
      String answering, List<Server> servers, boolean majority, Optional<Duration> silence) {
    this.answering = answering;
    this.servers = List.copyOf(servers);
    this.majority = majority;
    this.silence = silence;
  }

  /** One member. Immutable. */
  static final class Server {
    final String name;
    final boolean votes;
    final boolean answers;
    final Optional<Drain> drain;
    final Optional<NoteCopies> notes;

    /** Has the size and the free space of the disk with the metadata. */
    final Optional<ServerDetails> disk;

    /**
     * @param votes false for a member that only follows the log
     * @param notes the state of the notes on the disk of the server
     */
    Server(
        String name,
        boolean votes,
        boolean answers,
        Optional<Drain> drain,
        Optional<NoteCopies> notes,
        Optional<ServerDetails> disk) {
      this.name = name;
      this.votes = votes;
      this.answers = answers;
      this.drain = drain;
      this.notes = notes;
      this.disk = disk;
    }
  }

  /** What is left on a server that is being drained. Immutable. */
  static final class Drain {
    final int notes;
    final int processes;
    final int runs;
    final Duration rest;

    /**
     * @param runs number of paragraphs that the server runs
     * @param rest time until the server also gives away what is in use; negative after that
     */
    Drain(int notes, int processes, int runs, Duration rest) {
      this.notes = notes;
      this.processes = processes;
      this.runs = runs;
      this.rest = rest;
    }
  }
}
