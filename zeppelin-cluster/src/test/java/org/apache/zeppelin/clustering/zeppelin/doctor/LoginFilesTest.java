// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The keys of Kerberos and Knox. KerberosIT compares real keytabs. */
public class LoginFilesTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private LoginFiles of(String... main) throws IOException {
    return new LoginFiles(
        Files.writeString(folder.newFile().toPath(), "[main]\n" + String.join("\n", main)));
  }

  @Test
  public void aChecksumFollowsTheContentOfTheFile() throws IOException {
    Path pem = Files.writeString(folder.newFile().toPath(), "one");
    LoginFiles files =
        of("sso = org.apache.zeppelin.realm.jwt.KnoxJwtRealm", "sso.publicKeyPath = " + pem);
    String fact = LoginFiles.FACT + "sso.publicKeyPath";
    String first = files.checksums().get(fact);
    Files.writeString(pem, "two");
    assertNotEquals(first, files.checksums().get(fact));
    Findings findings = new Findings();
    files.check(findings);
    assertEquals(List.of(), findings.problems());
  }

  @Test
  public void aSecretThatEachServerWouldInventIsAProblem() throws IOException {
    Findings findings = new Findings();
    of(
            "krb = org.apache.zeppelin.realm.kerberos.KerberosRealm",
            "krb.signatureSecretFile = " + folder.getRoot() + "/absent",
            "krb.signatureSecretProvider = random")
        .check(findings);
    String problems = findings.problems().toString();
    assertTrue(
        problems, problems.contains("krb.signatureSecretFile in conf/shiro.ini cannot be read"));
    assertTrue(problems, problems.contains("krb.signatureSecretProvider is random"));
  }
}
