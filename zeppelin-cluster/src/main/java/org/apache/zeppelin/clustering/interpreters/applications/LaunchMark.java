// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.applications;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;

/**
 * The tags that tie an application to one claim of one lineage of a cluster: {@code
 * zeppelin-cluster-IDENTITY} and {@code zeppelin-cluster-LIFE-EPOCH-GROUP}. A claim before format
 * 12 has the identity in place of the life; the label of a pod has no room for both. The group is a
 * hash, because YARN limits the length and the characters of a tag. All releases must create the
 * same tags for a claim. Immutable.
 */
public final class LaunchMark {

  private static final int HASH_CHARS = 16;
  private static final String PREFIX = "zeppelin-cluster-";
  private static final String IN_NAME = "." + PREFIX;
  private static final Pattern CLUSTER_TAG = Pattern.compile(PREFIX + "[0-9a-f]{16}");
  private static final Pattern TAG =
      Pattern.compile(PREFIX + "([0-9a-f]+)-([0-9]{1,18})-([0-9a-f]+)");

  private final String cluster;
  private final String life;
  private final long epoch;
  private final String interpreterGroupId;
  private final String group;

  /**
   * @param life the token of the life that has committed the claim; empty in an old log
   */
  public LaunchMark(ClusterIdentity identity, String life, String interpreterGroupId, long epoch) {
    this.cluster = tagOf(identity);
    this.life = life;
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
    return PREFIX + identity;
  }

  /** True for the tag of any cluster or launch. An object can also have tags of the site. */
  public static boolean isTag(String text) {
    return CLUSTER_TAG.matcher(text).matches() || TAG.matcher(text).matches();
  }

  public String clusterTag() {
    return cluster;
  }

  /** The tag of this launch alone. */
  public String tag() {
    return (hasLife() ? PREFIX + life : cluster) + "-" + epoch + "-" + group;
  }

  /** False for a launch that can be one of release 0.4.0. */
  public boolean hasLife() {
    return !life.isEmpty();
  }

  /** This mark with the life of the tag; empty if the tag has another epoch or group. */
  public Optional<LaunchMark> withLifeOf(String tag, ClusterIdentity identity) {
    Matcher parts = TAG.matcher(tag);
    return parts.matches() && tag.endsWith("-" + epoch + "-" + group)
        ? Optional.of(tag.startsWith(cluster) ? "" : parts.group(1))
            .map(token -> new LaunchMark(identity, token, interpreterGroupId, epoch))
        : Optional.empty();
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

  /**
   * The applications of the group's earlier claims whose processes could still register. They can
   * be of another lineage.
   */
  public List<Application> rivals(List<Application> applications) {
    return applications.stream()
        .filter(each -> each.state() == State.QUEUED || each.state() == State.STARTING)
        .filter(each -> each.tags().contains(cluster))
        .filter(each -> each.tags().stream().anyMatch(this::isEarlier))
        .collect(Collectors.toList());
  }

  private boolean isEarlier(String tag) {
    Matcher parts = TAG.matcher(tag);
    return parts.matches()
        && Long.parseLong(parts.group(2)) < epoch
        && parts.group(3).equals(group);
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
