// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.applications;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.Application.State;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;

/**
 * The tags that tie an application to one claim of one cluster: {@code zeppelin-cluster-IDENTITY}
 * and {@code zeppelin-cluster-IDENTITY-EPOCH-GROUP}. The group is a hash, because YARN limits the
 * length and the characters of a tag. All releases must create the same tags, or a server would end
 * the processes of another one. Immutable.
 */
public final class LaunchMark {

  private static final int HASH_CHARS = 16;
  private static final String IN_NAME = ".zeppelin-cluster-";

  private final String cluster;
  private final long epoch;
  private final String interpreterGroupId;
  private final String group;

  public LaunchMark(ClusterIdentity identity, String interpreterGroupId, long epoch) {
    this.cluster = tagOf(identity);
    this.epoch = epoch;
    this.interpreterGroupId = interpreterGroupId;
    this.group = hash(interpreterGroupId);
  }

  private static String hash(String interpreterGroupId) {
    return Hashing.sha256()
        .hashString(interpreterGroupId, StandardCharsets.UTF_8)
        .toString()
        .substring(0, HASH_CHARS);
  }

  /** The tag of all launches of a cluster. */
  public static String tagOf(ClusterIdentity identity) {
    return "zeppelin-cluster-" + identity;
  }

  public String clusterTag() {
    return cluster;
  }

  /** The tag of this launch alone. */
  public String tag() {
    return cluster + "-" + epoch + "-" + group;
  }

  public List<String> tags() {
    return List.of(cluster, tag());
  }

  /**
   * What the process gets in place of its group. It registers with this name, which tells it from
   * the process of another launch. After a takeover, its events also have this name.
   */
  public String processName() {
    return interpreterGroupId + "." + tag();
  }

  /** The group in a {@link #processName}. Returns any other text, and null, unchanged. */
  public static String groupOf(String name) {
    int end = name == null ? -1 : name.lastIndexOf(IN_NAME);
    return end > 0 && name.endsWith("-" + hash(name.substring(0, end)))
        ? name.substring(0, end)
        : name;
  }

  /** The application of this launch. Flink has one for each session: then the most advanced. */
  public Optional<Application> own(List<Application> applications) {
    return applications.stream()
        .filter(each -> each.tags().contains(tag()))
        .max(Comparator.comparing(Application::state));
  }

  /** The applications of the group's earlier claims whose processes could still register. */
  public List<Application> rivals(List<Application> applications) {
    return applications.stream()
        .filter(each -> each.state() == State.QUEUED || each.state() == State.STARTING)
        .filter(each -> each.tags().stream().anyMatch(this::isEarlier))
        .collect(Collectors.toList());
  }

  private boolean isEarlier(String tag) {
    List<String> parts = List.of(tag.split("-", -1));
    Long other = parts.size() < 2 ? null : Longs.tryParse(parts.get(parts.size() - 2));
    return other != null && other < epoch && tag.equals(cluster + "-" + other + "-" + group);
  }

  /**
   * Why a process that registers now may not be the one of this launch; empty if nothing suggests
   * that. For a process that has no {@link #processName}. The application of this launch can be
   * missing, because the server may lack the right to see it.
   */
  public Optional<String> refusal(List<Application> live) {
    return own(live)
        .filter(own -> own.state() == State.QUEUED)
        .map(own -> "the present start is application " + own.id() + ", which has no container")
        .or(
            () ->
                rivals(live).stream()
                    .filter(rival -> rival.state() == State.STARTING)
                    .map(rival -> "application " + rival.id() + " of an earlier start still runs")
                    .findFirst());
  }
}
