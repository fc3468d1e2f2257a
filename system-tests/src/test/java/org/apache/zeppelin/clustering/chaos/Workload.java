// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

/** A part of a trial that uses the servers as one user, and reports what it finds. */
abstract class Workload {

  final TestServers servers;
  final Api api;
  final Findings findings;

  Workload(TestServers servers, Api api, Findings findings) {
    this.servers = servers;
    this.api = api;
    this.findings = findings;
  }
}
