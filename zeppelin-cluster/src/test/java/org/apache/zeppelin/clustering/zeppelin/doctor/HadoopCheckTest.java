// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import static org.apache.zeppelin.clustering.zeppelin.doctor.ChecksTest.expect;

import java.io.IOException;
import org.junit.Test;

/** Tests the check with classes that fail as Hadoop's class for users does. */
public class HadoopCheckTest {

  private final Findings findings = new Findings();

  /** Like Hadoop 3.3 on Java 25. */
  public static final class Outdated {
    private Outdated() {}

    public static Object getCurrentUser() {
      throw new UnsupportedOperationException("getSubject is not supported");
    }
  }

  /** Like a Hadoop that supports this Java, but cannot log in. */
  public static final class WithoutLogin {
    private WithoutLogin() {}

    public static Object getCurrentUser() throws IOException {
      throw new IOException("failure to login");
    }
  }

  @Test
  public void findsAHadoopThatFailsOnThisJava() {
    HadoopCheck.check(Outdated.class.getName(), 25, findings);
    expect(findings, "does not work on Java 25");
  }

  @Test
  public void doesNotCallHadoopOnAnOlderJava() {
    HadoopCheck.check(Outdated.class.getName(), 21, findings);
    expect(findings);
  }

  @Test
  public void doesNotBlameJavaForOtherFailures() {
    HadoopCheck.check(WithoutLogin.class.getName(), 25, findings);
    HadoopCheck.check("no.such.Hadoop", 25, findings);
    expect(findings);
  }
}
