// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.interpreters.applications.Application;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.words.Repeats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the applications of this cluster, and ends those that no entry names. Without an answer of
 * the resource manager, there seem to be none, so nothing is ended. Thread-safe; methods block.
 */
final class Applications {

  private static final Logger LOGGER = LoggerFactory.getLogger(Applications.class);
  private static final int LAST_LOOKS = 3;

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Repeats failures;

  /** The ids of the orphans of the last check. */
  private volatile Set<String> suspects = Set.of();

  Applications(Metadata metadata, LocalInterpreters local, LongSupplier nanoTicker) {
    this.metadata = metadata;
    this.local = local;
    this.failures = new Repeats(nanoTicker);
  }

  /**
   * Ends the applications that were orphans in the former check, too. So a process that was stopped
   * has time to end by itself, and to delete its files.
   */
  void endOrphans() {
    MetadataView view = metadata.local();
    if (view.version(Keys.APPLICATIONS_USED) == 0) {
      return;
    }
    List<Application> live = remains();
    // After the list: an application is submitted only after its claim is committed.
    Set<String> named = live.isEmpty() ? Set.of() : ApplicationRecords.tags(metadata.latest());
    Set<String> orphans = new HashSet<>();
    for (Application application : live) {
      if (application.tags().stream().noneMatch(named::contains)) {
        orphans.add(application.id());
        if (suspects.contains(application.id())) {
          kill(application, "no interpreter process of the cluster belongs to it");
        }
      }
    }
    suspects = orphans;
    List<Command> obsolete = ApplicationRecords.deleteObsolete(view);
    if (metadata.status().leading() && !obsolete.isEmpty()) {
      Blocking.await(metadata.commit(obsolete));
    }
  }

  /**
   * For the last server. Processes that were stopped get a moment to end by themselves.
   *
   * @param spared the tags of the processes that go on
   */
  void endAllBut(Set<String> spared) {
    if (metadata.local().version(Keys.APPLICATIONS_USED) == 0) {
      return;
    }
    for (int look = 0; ; look++) {
      List<Application> left = new ArrayList<>(remains());
      left.removeIf(it -> it.tags().stream().anyMatch(spared::contains));
      if (left.isEmpty() || look == LAST_LOOKS) {
        DaemonThreads.forEach(
            "cluster-process-stop", left, it -> kill(it, "all servers were stopped"));
        return;
      }
      Uninterruptibles.sleepUninterruptibly(1, TimeUnit.SECONDS);
    }
  }

  private List<Application> remains() {
    return ApplicationRecords.identity(metadata.local())
        .map(LaunchMark::tagOf)
        .map(tag -> find(manager -> manager.remains(tag)))
        .orElse(List.of());
  }

  /** Those of this cluster. */
  List<Application> live() {
    return ApplicationRecords.identity(metadata.local())
        .map(LaunchMark::tagOf)
        .map(this::live)
        .orElse(List.of());
  }

  List<Application> live(String tag) {
    return find(manager -> manager.live(tag));
  }

  List<Application> all(String tag) {
    return find(manager -> manager.all(tag));
  }

  /** See {@link ResourceManager#ended}. */
  Optional<Application> ended(Application seen) {
    return find(manager -> manager.ended(seen).map(List::of).orElse(List.of())).stream().findAny();
  }

  private List<Application> find(Query query) {
    Optional<ResourceManager> manager = local.resourceManager();
    try {
      return manager.isEmpty() ? List.of() : query.at(manager.get());
    } catch (IOException e) {
      warn("Applications not listed", e);
      return List.of();
    }
  }

  /** A failure is only logged: the next check for orphans tries again. */
  void kill(Application application, String reason) {
    try {
      local.resourceManager().orElseThrow().kill(application, "zeppelin-cluster: " + reason);
      LOGGER.info("Application killed id={}: {}", application.id(), reason);
    } catch (IOException e) {
      warn("Application not killed id=" + application.id(), e);
    }
  }

  private void warn(String event, IOException cause) {
    failures
        .admit(event)
        .ifPresent(more -> LOGGER.warn("{}: {}{}", event, cause.getMessage(), more));
  }

  private interface Query {
    List<Application> at(ResourceManager manager) throws IOException;
  }
}
