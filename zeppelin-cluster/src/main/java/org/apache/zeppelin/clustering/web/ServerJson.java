// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import org.apache.zeppelin.clustering.servers.wire.NoteCopies;

/** A server in the answer to {@code GET /api/cluster/servers}. The fields are written as JSON. */
final class ServerJson {
  final String id;
  final String host;
  final int port;
  final String state;
  final String role;
  final boolean leader;
  final String startTime;
  final String heartbeat;
  final long cpuCapacity;
  final long cpuUsed;
  final long memoryCapacity;
  final long memoryUsed;
  final int processes;
  final String drain;
  final Remaining left;
  final Notes notes;

  /**
   * @param port of the web interface; 0 if the server has never joined
   * @param role voter, listener, or null for a server that was removed
   * @param startTime ISO-8601 in UTC, by the server's own clock; null if unknown
   * @param heartbeat ISO-8601 in UTC, by the leader's clock; null if unknown
   * @param cpuCapacity thousandths of a core
   * @param memoryCapacity bytes
   * @param drain how the drain treats interpreter processes, "stay" or "restart"; null if the
   *     server is not drained
   * @param left work that remains on the server; null if the server is not drained
   * @param notes on the disk of the server; null if the servers share a storage, or if unknown
   */
  ServerJson(
      String id,
      String host,
      int port,
      String state,
      String role,
      boolean leader,
      String startTime,
      String heartbeat,
      long cpuCapacity,
      long cpuUsed,
      long memoryCapacity,
      long memoryUsed,
      int processes,
      String drain,
      Remaining left,
      Notes notes) {
    this.id = id;
    this.host = host;
    this.port = port;
    this.state = state;
    this.role = role;
    this.leader = leader;
    this.startTime = startTime;
    this.heartbeat = heartbeat;
    this.cpuCapacity = cpuCapacity;
    this.cpuUsed = cpuUsed;
    this.memoryCapacity = memoryCapacity;
    this.memoryUsed = memoryUsed;
    this.processes = processes;
    this.drain = drain;
    this.left = left;
    this.notes = notes;
  }

  /** State of the notes on the disk of a server. */
  static final class Notes {
    final boolean complete;
    final int incompleteNotes;
    final int lostNotes;
    final int damagedSegments;

    /** Null if unknown. */
    final Integer notesToImport;

    Notes(NoteCopies copies) {
      this.complete = copies.isComplete();
      this.incompleteNotes = copies.getIncompleteNotes();
      this.lostNotes = copies.getLostNotes();
      this.damagedSegments = copies.getDamagedSegments();
      this.notesToImport = copies.isSetNotesToImport() ? copies.getNotesToImport() : null;
    }
  }

  /** Work that remains on a drained server. */
  static final class Remaining {
    final int notes;
    final int processes;
    final int runs;

    /**
     * @param notes number of notes that the server owns
     * @param processes number of processes that it manages
     * @param runs number of paragraphs that it runs
     */
    Remaining(int notes, int processes, int runs) {
      this.notes = notes;
      this.processes = processes;
      this.runs = runs;
    }
  }
}
