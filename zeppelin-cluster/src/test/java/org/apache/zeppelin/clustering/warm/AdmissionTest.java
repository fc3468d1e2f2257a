// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.junit.Test;

/** Lets a hundred users open their notes at once, on random machines and beside real starts. */
public class AdmissionTest {

  private static final long MEGABYTE = 1 << 20;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final double FRACTION = 0.25;

  private final Admission admission = new Admission(FRACTION, 0.9);

  /** A machine with the warm processes that were started on it. */
  private static final class Host {
    final String name;
    final long capacity;
    long real;
    long cpu;
    long warm;
    int busySeconds;

    Host(String name, long capacity) {
      this.name = name;
      this.capacity = capacity;
    }

    Admission.Machine machine() {
      Load load = new Load(1_000, cpu, capacity, real + warm);
      return new Admission.Machine(name, load, warm, busySeconds > 0);
    }
  }

  private static Wish wish(String user, long megabytes, long version) {
    Map<String, String> properties = Map.of("spark.driver.memory", megabytes + "m");
    GroupRequest request =
        new GroupRequest("s-" + user, "s", "s", user, "note", properties, Set.of(), version);
    return new Wish(request, "session", Set.of(), List.of(), List.of(), 0);
  }

  @Test
  public void aCrowdOverloadsNoMachineAndYieldsToRealStarts() {
    for (int seed = 0; seed < 50; seed++) {
      crowd("seed " + seed, new Random(seed));
    }
  }

  @Test
  public void aWarmUpBeginsOnlyIfItFindsAProcessorBelowTheThreshold() {
    assertTrue(admits(admission, 8_000, 6_100));
    assertFalse(admits(admission, 8_000, 6_300));
    assertFalse(admits(admission, 2_000, 1_000));
    assertTrue("a small container", admits(admission, 500, 50));
    assertTrue("a low threshold", admits(new Admission(FRACTION, 0.4), 2_000, 100));
    assertTrue("no threshold", admits(new Admission(FRACTION, 1), 2_000, 2_000));
  }

  private static boolean admits(Admission admission, long cpuCapacity, long cpuUsed) {
    Load load = new Load(cpuCapacity, cpuUsed, MEGABYTE, 0);
    return !admission
        .hosts(1, List.of(new Admission.Machine("h", load, 0, false)), 0, false)
        .isEmpty();
  }

  private void crowd(String seed, Random random) {
    Map<String, Host> hosts = new TreeMap<>();
    for (int host = random.nextInt(5); host >= 0; host--) {
      hosts.put("h" + host, new Host("h" + host, (8 + random.nextInt(56)) * 1_024 * MEGABYTE));
    }
    Wishes wishes = new Wishes();
    for (int user = 0; user < 100; user++) {
      wishes.add(wish("u" + user, 256 << random.nextInt(4), 1), 0, 1_000 * SECOND);
    }
    // The last seconds are quiet.
    for (int second = 0; second < 600; second++) {
      boolean quiet = second >= 200;
      int realStarts = quiet ? 0 : Math.max(0, random.nextInt(6) - 3);
      boolean waits = realStarts > 0 && random.nextBoolean();
      for (Host host : hosts.values()) {
        host.busySeconds--;
        host.cpu = quiet ? 0 : random.nextInt(1_000);
        host.real = quiet ? 0 : (long) (random.nextDouble() * (host.capacity - host.warm));
      }
      for (Wish wish : wishes.due(second * SECOND).stream().limit(6).collect(Collectors.toList())) {
        List<Admission.Machine> machines =
            hosts.values().stream().map(Host::machine).collect(Collectors.toList());
        Optional<String> name =
            admission.hosts(wish.bytes(), machines, realStarts, waits).stream()
                .sorted()
                .findFirst();
        if (name.isPresent()) {
          Host host = hosts.get(name.get());
          assertFalse(seed, waits || host.busySeconds > 0 || host.cpu > 450);
          host.warm += wish.bytes();
          host.busySeconds = 1 + random.nextInt(3);
          wishes.remove(wish);
          assertTrue(seed, host.warm <= FRACTION * host.capacity);
          assertTrue(seed, host.warm + host.real <= Admission.MOST_MEMORY * host.capacity);
          assertTrue(
              seed, hosts.values().stream().filter(h -> h.busySeconds <= 0).count() >= realStarts);
        }
      }
    }
    for (Wish left : wishes.due(600 * SECOND)) {
      assertTrue(
          seed + ": room is left",
          hosts.values().stream().allMatch(h -> h.warm + left.bytes() > FRACTION * h.capacity));
    }
  }

  @Test
  public void aSettingThatHasFailedPausesLongerEachTimeUntilItIsChanged() {
    Wishes wishes = new Wishes();
    long pause = Wishes.FIRST_PAUSE_NANOS;
    wishes.failed(wish("ann", 1, 1), 0);
    assertEquals(0, dueAfterAWish(wishes, pause - 1, 1));
    assertEquals(1, dueAfterAWish(wishes, pause, 1));
    wishes.failed(wish("ann", 1, 1), pause);
    assertEquals(0, dueAfterAWish(wishes, 3 * pause - 1, 1));
    assertEquals(1, dueAfterAWish(wishes, 3 * pause - 1, 2));
  }

  private static int dueAfterAWish(Wishes wishes, long now, long version) {
    wishes.add(wish("bob", 1, version), now, now + SECOND);
    return wishes.due(now).size();
  }

  @Test
  public void wishesAreBoundedAndARefusedOneLetsOthersPass() {
    Wishes wishes = new Wishes();
    for (int user = 0; user < 2 * Wishes.MOST; user++) {
      wishes.add(wish("u" + user, 1, 1), 0, 10 * SECOND);
    }
    assertEquals(Wishes.MOST, wishes.size());
    wishes.refused(wishes.due(0).get(0), 0);
    assertEquals("s-u1", wishes.due(0).get(0).group());
    assertEquals("s-u0", wishes.due(SECOND).get(0).group());
    assertEquals(List.of(), wishes.due(10 * SECOND));
  }
}
