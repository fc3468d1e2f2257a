// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds differences between two servers that prevent a cluster, or surprise its users. */
final class FactComparison {

  private final Facts here;
  private final Facts other;
  private final Findings findings;

  private FactComparison(Facts here, Facts other, Findings findings) {
    this.here = here;
    this.other = other;
    this.findings = findings;
  }

  static void compare(Facts here, Facts other, Findings findings) {
    new FactComparison(here, other, findings).all();
  }

  private void all() {
    if (here.server.equals(other.server)) {
      findings.problem(
          "Both servers are " + here.server + " in their settings",
          "Set zeppelin.cluster.server to a different entry of zeppelin.cluster.addr on each");
    }
    releases(here.zeppelin, other.server, other.zeppelin, findings);
    here.addresses.forEach(this::address);
    here.settings.forEach(this::setting);
    interpreters(here.interpreters, other.interpreters, other.server, findings);
    interpreters(other.interpreters, here.interpreters, here.server, findings);
    if (Collections.disjoint(List.of(here.trust.split("\\|")), List.of(other.trust.split("\\|")))) {
      findings.problem(
          "This server and " + other.server + " have different secrets or certificate authorities",
          "Copy the file in zeppelin.cluster.secret.file or zeppelin.cluster.tls.authority from one"
              + " to the other, and use the same zeppelin.cluster.name");
    }
    if (!here.users.equals(other.users)) {
      findings.problem(
          "conf/shiro.ini differs from that of " + other.server,
          "Use the same file on all servers, and restart them");
    }
    if (!here.notes.isEmpty() && !other.notes.isEmpty() && !here.notes.equals(other.notes)) {
      findings.problem(
          "The directory of the notes is not the same as that of " + other.server,
          "Mount the same directory on both and set zeppelin.notebook.dir to it, or set"
              + " zeppelin.cluster.notes.remote.copy=false on all servers");
    }
  }

  private void address(String host, String address) {
    String there = other.addresses.getOrDefault(host, address);
    if (!there.equals(address)) {
      findings.problem(
          host + " is " + address + " on this server, but " + there + " on " + other.server,
          "Correct DNS or /etc/hosts, so that all servers resolve the name alike");
    }
  }

  private void setting(String name, String value) {
    Map<String, String> theirs = other.settings;
    if (name.startsWith(LoginFiles.FACT)) {
      if (!theirs.getOrDefault(name, value).equals(value)) {
        findings.problem(
            name + " in conf/shiro.ini differs from that of " + other.server,
            "Copy the file from one server to the others, and restart them");
      }
      return;
    }
    if (!theirs.getOrDefault(name, value).equals(value)) {
      findings.problem(
          name
              + " is "
              + shown(value)
              + " on this server, but "
              + shown(theirs.get(name))
              + " on "
              + other.server,
          "Set the same value on all servers");
    }
  }

  private static String shown(String value) {
    return value.isEmpty() ? "not set" : value;
  }

  static void releases(String own, String server, String ofServer, Findings findings) {
    if (!own.equals(ofServer)) {
      findings.problem(
          "This server has Zeppelin " + own + ", and " + server + " has " + ofServer,
          "Install the same release on all servers");
    }
  }

  static void interpreters(
      Set<String> present, Set<String> elsewhere, String server, Findings findings) {
    Set<String> missing = new TreeSet<>(present);
    missing.removeAll(elsewhere);
    if (!missing.isEmpty()) {
      findings.problem(
          "Interpreters missing on " + server + ": " + String.join(", ", missing),
          "Copy their directories from the other server");
    }
  }
}
