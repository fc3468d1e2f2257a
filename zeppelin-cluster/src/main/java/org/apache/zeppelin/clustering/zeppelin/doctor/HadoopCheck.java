// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

/**
 * Reports a Hadoop on the class path that does not work on this Java. It tries the call instead of
 * comparing versions, because vendors port the fix to older releases.
 */
final class HadoopCheck {

  /** From this Java on, {@code Subject.getSubject} throws, which older Hadoops call. */
  private static final int FIRST_AFFECTED_JAVA = 23;

  private HadoopCheck() {}

  static void check(Findings findings) {
    check("org.apache.hadoop.security.UserGroupInformation", Runtime.version().feature(), findings);
  }

  static void check(String userClass, int java, Findings findings) {
    if (java < FIRST_AFFECTED_JAVA) {
      return;
    }
    try {
      Class.forName(userClass).getMethod("getCurrentUser").invoke(null);
    } catch (ReflectiveOperationException | LinkageError e) {
      // Most servers have no Hadoop, and a failed login has other causes than Java.
      if (e.getCause() instanceof UnsupportedOperationException) {
        findings.problem(
            "The Hadoop on Zeppelin's class path does not work on Java " + java,
            "Set JAVA_HOME in zeppelin-env.sh to an older Java, such as 17, or use a release of"
                + " Hadoop that supports this one");
      }
    }
  }
}
