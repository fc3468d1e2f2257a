// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import java.util.Map;
import java.util.Set;
import org.junit.Test;

public class FactComparisonTest {

  private static final Facts HERE =
      new Facts(
          "host1:6000",
          "0.12.1",
          Map.of("host1", "10.0.0.1"),
          Map.of("zeppelin.cluster.name", "a"),
          Set.of("md", "sh"),
          "1234",
          "5678",
          "id-1",
          "");

  private static Facts other(String address, String name, Set<String> interpreters) {
    return new Facts(
        "host2:6000",
        "0.12.1",
        Map.of("host1", address),
        Map.of("zeppelin.cluster.name", name),
        interpreters,
        "1234",
        "5678",
        "id-1",
        "");
  }

  private static void expect(Facts other, String... parts) {
    Findings findings = new Findings();
    FactComparison.compare(HERE, other, findings);
    ChecksTest.expect(findings, parts);
  }

  @Test
  public void equalServersHaveNoProblem() {
    expect(other("10.0.0.1", "a", Set.of("md", "sh")));
  }

  @Test
  public void oneCommonFormOfASecretIsEnoughButAuthoritiesMustBeEqual() {
    expect(trusting("0000|1234"));
    expect(trusting("0000|1111"), "different secrets");
    expect(trusting("0000 1234"), "different secrets");
  }

  private static Facts trusting(String trust) {
    return new Facts(
        "host2:6000", "0.12.1", Map.of(), Map.of(), HERE.interpreters, trust, "5678", "id-1", "");
  }

  @Test
  public void findsDifferentAddressesSettingsAndInterpreters() {
    expect(
        other("127.0.1.1", "", Set.of("md", "spark")),
        "host1 is 10.0.0.1 on this server, but 127.0.1.1 on host2:6000",
        "zeppelin.cluster.name is a on this server, but not set on host2:6000",
        "missing on host2:6000: sh",
        "missing on host1:6000: spark");
  }

  @Test
  public void findsDifferentReleasesSecretsUsersAndDirectories() {
    expect(
        new Facts(
            "host1:6000",
            "0.10.0",
            HERE.addresses,
            HERE.settings,
            HERE.interpreters,
            "1235",
            "",
            "id-2",
            ""),
        "Both servers are host1:6000",
        "has 0.10.0",
        "different secrets",
        "shiro.ini differs",
        "directory of the notes is not the same");
  }

  @Test
  public void unknownDirectoryIsNotCompared() {
    expect(
        new Facts(
            "host2:6000",
            HERE.zeppelin,
            HERE.addresses,
            HERE.settings,
            HERE.interpreters,
            HERE.trust,
            HERE.users,
            "",
            ""));
  }
}
