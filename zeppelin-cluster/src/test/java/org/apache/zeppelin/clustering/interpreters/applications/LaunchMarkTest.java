// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.applications;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.junit.Test;

/** Tests which applications belong to a claim, and which stand in its way. */
public class LaunchMarkTest {

  private static final ClusterIdentity CLUSTER = ClusterIdentity.NEW.completed(42);
  private static final String LIFE = "3fa85f64c2d1";
  private static final LaunchMark MARK = new LaunchMark(CLUSTER, LIFE, "abc", 17);
  private static final LaunchMark EARLIER = new LaunchMark(CLUSTER, LIFE, "abc", 9);

  private static Application of(LaunchMark mark, State state) {
    return new Application(
        mark.tag(), Set.of("site", mark.clusterTag(), mark.tag()), state, "", "", "");
  }

  /** With other tags, a server would end the processes that a former release has launched. */
  @Test
  public void theTagsNeverChange() {
    assertEquals("zeppelin-cluster-800000000000002a", MARK.clusterTag());
    assertEquals("zeppelin-cluster-3fa85f64c2d1-17-ba7816bf8f01cfea", MARK.tag());
    assertEquals(
        "zeppelin-cluster-800000000000002a-17-ba7816bf8f01cfea",
        new LaunchMark(CLUSTER, "", "abc", 17).tag());
  }

  @Test
  public void aTagGivesBackItsLife() {
    LaunchMark bare = new LaunchMark(CLUSTER, "", "abc", 17);
    for (LaunchMark mark : List.of(MARK, bare)) {
      assertEquals(mark.tag(), bare.withLifeOf(mark.tag(), CLUSTER).orElseThrow().tag());
    }
    assertEquals(Optional.empty(), bare.withLifeOf(EARLIER.tag(), CLUSTER));
  }

  @Test
  public void onlyEarlierLaunchesOfTheGroupThatCanStillRegisterAreRivals() {
    List<Application> rivals =
        List.of(
            of(EARLIER, State.QUEUED),
            of(EARLIER, State.STARTING),
            of(new LaunchMark(CLUSTER, "", "abc", 9), State.QUEUED));
    assertEquals(rivals, MARK.rivals(rivals));
    assertEquals(
        List.of(),
        MARK.rivals(
            List.of(
                of(EARLIER, State.RUNNING),
                of(MARK, State.QUEUED),
                of(new LaunchMark(CLUSTER, LIFE, "abc", 100), State.QUEUED),
                of(new LaunchMark(CLUSTER, LIFE, "other", 9), State.QUEUED),
                of(
                    new LaunchMark(ClusterIdentity.NEW.completed(43), LIFE, "abc", 9),
                    State.QUEUED))));
  }

  @Test
  public void aRegistrationThatCanBeOfAnotherApplicationIsRefused() {
    Application own = of(MARK, State.STARTING);
    assertTrue(MARK.refusal(List.of(of(MARK, State.QUEUED))).isPresent());
    assertTrue(MARK.refusal(List.of(of(EARLIER, State.STARTING))).isPresent());
    assertTrue(MARK.refusal(List.of(own, of(EARLIER, State.STARTING))).isPresent());
    assertEquals(Optional.empty(), MARK.refusal(List.of(own, of(EARLIER, State.QUEUED))));
    assertEquals(Optional.empty(), MARK.refusal(List.of()));
  }

  @Test
  public void theNameOfAProcessContainsItsGroupAndItsLaunch() {
    assertEquals("abc." + MARK.tag(), MARK.processName());
    assertEquals("abc", LaunchMark.groupOf(MARK.processName()));
    String ofAUser = "spark-ann." + MARK.tag();
    assertEquals(ofAUser, LaunchMark.groupOf(ofAUser));
    assertEquals(
        ofAUser, LaunchMark.groupOf(new LaunchMark(CLUSTER, LIFE, ofAUser, 3).processName()));
  }
}
