// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.transcript;

/** One operation of a random sequence. Immutable. */
final class Step {

  /** The position, from 1. The values that the step writes contain it, so that they are new. */
  final int number;

  final Operation operation;
  final String user;
  final String note;

  /** The server that receives the requests, from 0. */
  final int server;

  Step(int number, Operation operation, String user, String note, int server) {
    this.number = number;
    this.operation = operation;
    this.user = user;
    this.note = note;
    this.server = server;
  }

  @Override
  public String toString() {
    return number + ". server " + (server + 1) + ": " + String.format(operation.words, user, note);
  }
}
