// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.After;
import org.junit.Test;

/** Reads the directives back from the JVM of the test, which ignores a file that it rejects. */
public class CompilerDirectivesTest {

  private static String run(String command) throws JMException {
    ObjectName jcmd = new ObjectName("com.sun.management:type=DiagnosticCommand");
    return (String) ManagementFactory.getPlatformMBeanServer().invoke(jcmd, command, null, null);
  }

  private static boolean excludes() throws JMException {
    String directives = run("compilerDirectivesPrint");
    return directives.contains("bytebuddy*.*") && directives.contains("Exclude:true");
  }

  @After
  public void clear() throws JMException {
    run("compilerDirectivesClear");
  }

  @Test
  public void theJvmAcceptsTheDirectives() throws JMException {
    CompilerDirectives.add(List.of("-Xmx1g", "-XX:+UseG1GC", "-XX:ErrorFile=/Compilations/error"));
    assertTrue(excludes());
  }

  @Test
  public void theOptionsOfTheAdministratorWin() throws JMException {
    for (String option :
        List.of(
            "-XX:-TieredCompilation", "-XX:TieredStopAtLevel=1", "-XX:CompilerDirectivesFile=a")) {
      CompilerDirectives.add(List.of("-Xmx1g", option));
      assertFalse(option, excludes());
    }
  }
}
