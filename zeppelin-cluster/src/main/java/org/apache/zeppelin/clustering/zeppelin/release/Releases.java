// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.util.Util;

/** Identifies the installed Zeppelin, and lists the members that the module uses by name. */
@TouchesZeppelin("know which release this is")
public final class Releases {

  private Releases() {}

  /** The version of the Zeppelin that runs in this JVM. */
  public static String presentVersion() {
    return Util.getVersion();
  }

  /** The adapter for the Zeppelin that runs in this JVM. */
  public static ZeppelinRelease present() {
    return new ZeppelinRelease();
  }

  /** Returns the release line of a version, such as {@code 0.12} for {@code 0.12.1-vendor.3}. */
  public static String line(String version) {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }

  /** The classes of the module that only some builds of Zeppelin use. */
  public static List<NamedMember> adapterClasses() {
    return Adaptations.OWN_CLASSES;
  }

  /**
   * The members that the module uses by reflection in one build of Zeppelin, and the adapter
   * classes for this build.
   *
   * @param has whether the build has a member
   */
  public static List<NamedMember> namedMembers(Predicate<NamedMember> has) {
    List<NamedMember> members = new ArrayList<>();
    Adaptations.ALL.forEach(adaptation -> members.addAll(adaptation.chosen(has)));
    members.addAll(
        List.of(
            NoteConnections.TABLE,
            NoteConnections.SERIALIZE,
            NoteConnections.TO_WATCHERS,
            ShallowCopies.PARAGRAPHS,
            ShallowCopies.INFO,
            Websockets.ALL,
            ProcessServer.SCHEDULED,
            ProcessServer.ABORTED,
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
            ProcessServer.OUTPUT_LISTENERS,
            SharedParagraphs.Members.VARIABLES,
            SharedParagraphs.Members.APPLICATIONS,
            ProcessServer.JOBS,
            ProcessServer.JOB_CONTEXT,
            ProcessServer.JOB_INTERPRETER,
            ProcessServer.PROGRESS,
            ProcessServer.CONTEXT_PROGRESS,
            ProcessServer.NAME,
            ProcessServer.EVENT_HOST,
            ProcessServer.EVENT_PORT,
            ProcessServer.CALLS,
            ProcessServer.IDLE,
            ProcessServer.CONNECTIONS,
            ProcessServer.OPENER,
            ProcessServer.CONNECTOR,
            ProcessServer.CLIENT));
    return members;
  }
}
