// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.util.Util;

/** Chooses the adapter for the installed release of Zeppelin. */
@TouchesZeppelin("know which release this is")
public final class Releases {

  private static final int OLDEST = 10;
  private static final int NEWEST = 13;

  private Releases() {}

  /** The version of the Zeppelin that runs in this JVM. */
  public static String presentVersion() {
    return Util.getVersion();
  }

  /** The adapter for the Zeppelin that runs in this JVM. */
  public static ZeppelinRelease present() {
    return of(presentVersion());
  }

  /**
   * Returns the adapter for a version of Zeppelin.
   *
   * @param version for example {@code 0.12.1} or {@code 0.13.0-SNAPSHOT}. Versions after the newest
   *     line use the adapter of that line; the check at the start then finds differences
   * @throws StartRefusedException when the version is older than the oldest line
   */
  public static ZeppelinRelease of(String version) {
    int minor = minor(version);
    if (minor < OLDEST) {
      throw new StartRefusedException(
          "Zeppelin "
              + version
              + " is older than 0.10.0, the first release that zeppelin-cluster works with: install"
              + " a newer Zeppelin");
    }
    switch (minor) {
      case OLDEST:
        return new Release010();
      case 11:
        return new Release011();
      case 12:
        return new Release012();
      default:
        return new Release013();
    }
  }

  /** The adapters of all release lines, oldest first. */
  public static List<ZeppelinRelease> all() {
    return List.of(new Release010(), new Release011(), new Release012(), new Release013());
  }

  /** The members that the module uses by reflection in a release: its own and the common ones. */
  public static List<NamedMember> namedMembers(ZeppelinRelease release) {
    List<NamedMember> members = new ArrayList<>(release.namedMembers());
    members.addAll(
        List.of(
            NoteConnections.TABLE,
            Websockets.ALL,
            Websockets.session(release),
            JobQueue.QUEUE,
            JobQueue.ABORTED,
            UnlistedGroups.NEW,
            GroupProcess.PROCESS,
            IndexWrites.ID,
            IndexWrites.DOCUMENT,
            IndexWrites.WRITER,
            SiteSettings.PROPERTIES,
            TicketEntries.NEW,
            ProcessServer.GROUP,
            ProcessServer.POOL,
            ProcessServer.MESSAGES,
            ProcessServer.PARTS,
            ProcessServer.JOBS,
            ProcessServer.JOB_CONTEXT,
            ProcessServer.JOB_INTERPRETER,
            ProcessServer.CALLS,
            ProcessServer.IDLE,
            ProcessServer.CONNECTIONS,
            ProcessServer.CLIENT));
    return members;
  }

  private static int minor(String version) {
    String[] parts = version.split("[.-]");
    try {
      int major = Integer.parseInt(parts[0]);
      return major > 0 ? NEWEST : Integer.parseInt(parts[1]);
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new StartRefusedException(
          "The release of this Zeppelin cannot be determined from '" + version + "'");
    }
  }
}
