// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The files that sites have. {@link LoginsIT} has one without a section [main]. */
public class ShiroFilesIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void zeppelinsTemplateSharesLogins() throws Exception {
    Path template = Path.of(System.getProperty("cluster.zeppelin", ""), "conf/shiro.ini.template");
    assumeTrue("needs -Dcluster.zeppelin=DIR", Files.exists(template));
    assertShared(template, "user1", "password2");
  }

  @Test
  public void aFileThatNamesTheStoreSharesLogins() throws Exception {
    Path shiro = folder.newFile().toPath();
    Logins.writeWithStore(shiro);
    assertShared(shiro, "ann", "spring");
  }

  private void assertShared(Path shiro, String name, String password) throws Exception {
    try (RealCluster cluster =
        Launcher.USUAL.up(folder.newFolder().toPath(), 2, "--shiro", shiro.toString())) {
      Person user = Person.login(cluster, cluster.url(1), name, password);
      assertEquals(200, user.status(cluster.url(2)));
      assertEquals(user.ticket(), user.ticketAt(cluster.url(2)));
      user.logout(cluster.url(2));
      cluster.await(
          "the logout on the other server",
          () -> user.status(cluster.url(1)),
          status -> status == LoginServers.REDIRECTED_TO_LOGIN);
    }
  }
}
