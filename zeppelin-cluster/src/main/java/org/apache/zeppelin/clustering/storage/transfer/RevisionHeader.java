// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Keeps the id and the exact time of a revision in its commit in a backup. Git ignores unknown
 * headers, so a plain Zeppelin shows the message as the user wrote it.
 */
public final class RevisionHeader {

  private static final String START = "\nzeppelin-revision ";
  private static final String END_OF_HEADERS = "\n\n";
  private static final Pattern LINE = Pattern.compile(START + "([0-9a-f]{40}) ([0-9]{1,18})\n");

  private RevisionHeader() {}

  /** Returns the bytes of a commit with the header of this revision. */
  static byte[] add(byte[] commit, StoredRevision name) {
    StringBuilder text = new StringBuilder(new String(commit, ISO_8859_1));
    text.insert(text.indexOf(END_OF_HEADERS), START + name.getId() + " " + name.getTimeMillis());
    return text.toString().getBytes(ISO_8859_1);
  }

  /**
   * Returns the id, message and time of the revision. Without a valid header, id and time are those
   * of the commit.
   *
   * @param commit parsed with its body
   * @param message for a commit without a valid header
   */
  public static StoredRevision read(RevCommit commit, String message) {
    String text = new String(commit.getRawBuffer(), ISO_8859_1);
    Matcher line = LINE.matcher(text).region(0, text.indexOf(END_OF_HEADERS) + 1);
    boolean found = line.find();
    long commitMillis = TimeUnit.SECONDS.toMillis(commit.getCommitTime());
    return new StoredRevision()
        .setId(found ? line.group(1) : commit.name())
        .setMessage(found ? commit.getFullMessage() : message)
        .setTimeMillis(found ? Long.parseLong(line.group(2)) : commitMillis);
  }
}
