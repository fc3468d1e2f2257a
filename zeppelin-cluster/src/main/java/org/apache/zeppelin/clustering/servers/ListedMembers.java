// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the leader, makes the servers of a {@link MembersFile} the members. Each change passes the
 * checks of {@link MemberControl}, so a wrong or outdated file costs no majority and no note, and
 * removes no server that is in use. One thread calls {@link #run} every second.
 */
public final class ListedMembers implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(ListedMembers.class);

  private final MembersFile file;
  private final Metadata metadata;
  private final Members members;
  private final MemberControl control;
  private final Supplier<Optional<String>> departure;
  private final Consumer<String> exit;
  private List<String> reported = List.of();

  /**
   * @param departure why this server is no longer a member; empty while it is one
   * @param exit ends the JVM with this message
   */
  public ListedMembers(
      MembersFile file,
      Metadata metadata,
      Members members,
      MemberControl control,
      Supplier<Optional<String>> departure,
      Consumer<String> exit) {
    this.file = file;
    this.metadata = metadata;
    this.members = members;
    this.control = control;
    this.departure = departure;
    this.exit = exit;
  }

  @Override
  public void run() {
    List<String> problems = new ArrayList<>();
    attempt(() -> follow(file.read(members.present().all()), problems), problems);
    if (!problems.isEmpty() && !problems.equals(reported)) {
      LOG.warn("Members do not follow their file, retrying reasons={}", problems);
    }
    reported = problems;
  }

  private void follow(List<String> listed, List<String> problems) {
    Optional<String> left = departure.get();
    if (left.isPresent()) {
      // The leader has had another version of the file. Only a start can join the cluster.
      if (listed.contains(metadata.serverId())) {
        exit.accept(left.get() + ". " + Settings.MEMBERS_FILE + " lists it: start it again");
      }
    } else if (metadata.status().leading()) {
      List<String> absent = new ArrayList<>(listed);
      absent.removeAll(members.present().all());
      for (String server : members.waiting(absent)) {
        attempt(() -> control.add(server), problems);
      }
      for (String server : unlisted(members.present(), listed, metadata.serverId())) {
        attempt(() -> control.remove(server), problems);
      }
    }
  }

  /**
   * The members to remove. Listeners come first, because they would replace a removed voter. The
   * leader comes last, because its removal makes another server the leader.
   */
  private static List<String> unlisted(Membership present, List<String> listed, String leader) {
    List<String> unlisted = new ArrayList<>(present.all());
    unlisted.removeAll(listed);
    unlisted.sort(Comparator.comparing(present::votes).thenComparing(leader::equals));
    return unlisted;
  }

  private static void attempt(Runnable step, List<String> problems) {
    try {
      step.run();
    } catch (MetadataException | ServerChangeException e) {
      problems.add(e.getMessage());
    }
  }
}
