// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Adds to the suite what the realms need that use Hadoop's jars and trust a signed cookie. */
public abstract class HadoopLogin extends CompanyLogin {

  private static final String GROUPS =
      "<configuration><property><name>hadoop.user.group.static.mapping.overrides</name>"
          + "<value>ann=admin,analysts;bob=analysts;eve=</value></property></configuration>";

  @Override
  boolean trustsCookies() {
    return true;
  }

  /** Starts the servers with Hadoop's shaded client in their lib. */
  void launchWithHadoop(String shiro, String... more) throws Exception {
    Path hadoop = Balancer.conf("../dev/hadoop").toRealPath();
    Path client = hadoop.resolve("target/client");
    if (!Files.isDirectory(client) || client.toFile().list().length < 2) {
      cluster.execute(
          List.of("mvn", "-B", "-q", "-f", hadoop + "/pom.xml", "dependency:copy@client"));
    }
    Path home = linkedZeppelin("");
    link(client, "", home.resolve("lib"));
    addToConf("core-site.xml", GROUPS.getBytes(StandardCharsets.UTF_8));
    List<String> options = new ArrayList<>(List.of(more));
    options.addAll(List.of("--zeppelin", home.toString()));
    launch(SERVERS, shiro, options.toArray(new String[0]));
  }
}
